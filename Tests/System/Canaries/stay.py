"""`scripts/demo --stay`, and the windows of its two editors."""

import json
import os
import re
import shlex
import subprocess
import tempfile
from pathlib import Path

import kit
from kit import eventually, start

DEMO = kit.ROOT / "scripts/demo"


class Demo:
    """A demo whose user has her own home, newsroom and settings in one directory."""

    def __init__(self, scratch, has_node=True):
        self.directory, logs = (Path(tempfile.mkdtemp(dir=scratch)) for _ in range(2))
        self.output = logs / "output"
        places = ("HOME", "TMPDIR", "BYLINE_HOME", "XDG_CONFIG_HOME", "XDG_STATE_HOME", "XDG_RUNTIME_DIR")
        environment = os.environ | dict.fromkeys(places, str(self.directory))
        environment |= {"BYLINE_NO_BOARD": "true", "PATIENCE": "3", "NONINTERACTIVE": "1"}
        if not has_node:
            (logs / "node").symlink_to("/bin/false")
            environment["PATH"] = f"{logs}:{environment['PATH']}"
        with self.output.open("a") as output:
            self.process = start(
                [DEMO, "--stay"], env=environment, stdin=subprocess.PIPE, stdout=output, bufsize=0)

    def printed(self, pattern):
        """What the demo prints for Ada and for Grace."""

        def probe():
            assert self.process.poll() is None, "the demo has ended"
            found = re.findall(pattern, self.output.read_text())
            return len(found) == 2 and dict(zip(("Ada", "Grace"), found, strict=True))

        return eventually(f"the demo prints {pattern}", probe)

    def press_enter(self):
        """Forgets what the demo has printed so far."""
        self.output.write_text("")
        self.process.stdin.write(b"\n")

    def byline(self, editor, *arguments):
        """Runs the printed command line, with other arguments in the place of `who`."""
        program, _, *options = shlex.split(self.printed(r".* who --home .*\n")[editor])
        command = [program, *arguments, *options, "--json"]
        return json.loads(subprocess.check_output(command, timeout=kit.patience_seconds))


class Windows:
    """The windows of one browser, by editor."""

    def __init__(self, page, links, await_page):
        self.page, self.windows = page, {}
        for editor, link in links.items():
            page.new_tab(link, closes_last=False)
            await_page(editor)
            self.windows[editor] = page.target, page.session

    def __getitem__(self, editor):
        self.page.target, self.page.session = self.windows[editor]
        self.page.call("Page.bringToFront")
        return self.page
