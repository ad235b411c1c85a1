"""The commands of the README and of the integrator's first page, as they are written."""

import itertools
import re
import subprocess

from canary import Canary, kit
from harness import PROGRAMS
from kit import ROOT, eventually, start

END = "end of the line"


def blocks():
    """Returns the lines of the section's commands, and those of their output."""
    section = (ROOT / "README.md").read_text().split("## On the command line")[1]
    return [block.splitlines()[1:] for block in section.split("```")[1:4:2]]


class ByHand(Canary):
    def test_the_lines_work_when_pasted_at_once_and_the_log_shows_the_protocol(self):
        clone = self.scratch / "a clone"
        (clone / ".build/plain").mkdir(parents=True)
        (clone / ".build/plain/release").symlink_to(PROGRAMS)
        # The settings keep the daemons on loopback, where only mDNS lets Grace join.
        environment = self.machine(BYLINE_DISCOVERY="embedded").environment | {
            "PATH": "/usr/bin:/bin", "TMPDIR": str(self.scratch), "COLUMNS": "200"}
        del environment["BYLINE_HOME"]
        # The README's loops have no time limit of their own.
        self.shell = start(
            ["timeout", str(PATIENCE_SECONDS), "bash", "--norc"], cwd=clone, env=environment, text=True,
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        (*commands, stop), output = blocks()
        printed = self.type("\n".join(commands))
        self.expect(printed, output)
        self.assertEqual(len(re.findall("(?m)^byline: ", printed)), 1, printed)

        self.type("byline emit cms/flagged '{}' --home grace")
        self.type("byline take front-page --yes --now --home ada")
        for line in (
            r"article=front-page author=Ada lamport=\d+ .* sent a take-over",
            r"author=Grace lamport=\d+ signature=verified via=(multicast|TCP) .* received a release",
            r"author=Grace lamport=\d+ type=cms/flagged .* dispatched an action",
        ):
            eventually(f"the log has {line}", lambda line=line: re.search(line, self.type("cat ada.log")))
        self.assertNotRegex(self.type("cat ada.log"), "PrivateKey|sl-service")
        second = self.type("byline invite --home ada | byline join - --name Linus --home grace")
        self.assertIn("choose a new home with --home", second)
        self.assertRegex(self.type("byline daemon stop --home ada"), r"started by hand.*`kill \d+`")
        self.assertEqual(self.type(f"{stop}; wait"), "")

    def type(self, command):
        print(f"{command}\necho {END}", file=self.shell.stdin, flush=True)
        return "".join(itertools.takewhile(lambda line: line != END + "\n", self.shell.stdout))

    def expect(self, printed, lines):
        """Three dots stand for any text, and blanks for any number of them."""
        for line in lines:
            pattern = ".*".join(" +".join(map(re.escape, part.split())) for part in line.split("..."))
            self.assertRegex(printed, f"(?m)^{pattern}")


class CompleteIntegration(Canary):
    def test_the_script_releases_its_article_after_a_failed_save_or_check_too(self):
        script = (ROOT / "Sources/Documentation/integrator/README.md").read_text().split("```sh\n")[1]
        (ada,) = self.newsroom("Ada")
        (save := ada.folder / "save").touch(0o755)
        # In the last round, revision 41 is outdated.
        for saving, status in (("exit 9", 9), ("exit 0", 0), ("exit 9", 3)):
            save.write_text(f"#!/bin/sh\n{saving}\n")
            result = kit.run(["sh", "-c", script.split("```")[0]], env=ada.environment, cwd=ada.folder)
            self.assertEqual((result.returncode, ada.byline("locks")), (status, []), result)
