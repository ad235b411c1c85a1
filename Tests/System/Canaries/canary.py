"""The base of the canaries, which run the programs in BYLINE_BIN on loopback, without privileges.

To run one, set BYLINE_BIN=$PWD/.build/release:

    /usr/bin/python3 -B -m unittest discover -s Tests/System/Canaries -k vim

Importing this module makes scripts/kit.py and the lab's modules in Tests/System/support
importable.
"""

import contextlib
import ctypes
import json
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import harness
import kit
import page as browser
from kit import eventually
from page import Page

# Only a hang may fail a wait. The longest one, for an orphan, usually takes 15 seconds.
harness.PATIENCE_SECONDS = browser.PATIENCE_SECONDS = kit.patience_seconds = 300
PR_SET_CHILD_SUBREAPER = 36


def needs(*paths):
    """Skips a test whose tools are missing. With CI=true it runs, and so fails."""
    missing = [path for path in paths if not os.path.exists(path)]
    reason = f"needs {' and '.join(missing)}, which scripts/bootstrap --tests installs"
    return unittest.skipIf(missing and os.environ.get("CI") != "true", reason)


def needs_node():
    """Like `needs`, for Node 18 or later."""
    version = subprocess.check_output(["node", "--version"], text=True) if shutil.which("node") else "v0"
    is_too_old = int(version[1:].split(".")[0]) < 18
    return unittest.skipIf(is_too_old and os.environ.get("CI") != "true", "needs Node 18 or later")


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


def sees_listener(port):
    def accepts():
        with socket.socket() as client:
            return client.connect_ex(("127.0.0.1", port)) == 0

    eventually(f"port {port} accepts connections", accepts)


def end_children():
    while kit.children:
        with contextlib.suppress(BrokenPipeError), kit.children.pop() as child:
            child.kill()
    while orphans := subprocess.run(["pgrep", "-P", str(os.getpid())], capture_output=True).stdout.split():
        for pid in map(int, orphans):
            os.kill(pid, signal.SIGKILL)
            os.waitpid(pid, 0)


@contextlib.contextmanager
def ending_descendants():
    """Adopts the processes that detach themselves, so that they too end with the test."""
    prctl = ctypes.CDLL(None).prctl
    prctl(PR_SET_CHILD_SUBREAPER, 1)
    handler = signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        yield
    finally:
        end_children()
        signal.signal(signal.SIGTERM, handler)
        prctl(PR_SET_CHILD_SUBREAPER, 0)


class LoopbackMachine(harness.Machine):
    def __init__(self, number, scratch, settings):
        super().__init__(number, str(scratch / str(number) / "state"), scratch, is_in_lab=False)
        self.environment |= settings

    def start(self, *arguments, **options):
        with open(self.scratch / "byline.log", "a") as log:
            return super().start(*arguments, **options | {"stdout": log, "stderr": log})

    def stop_daemon(self):
        assert super().stop_daemon() in (None, 0)


class LoopbackPage(Page):
    options = (
        Page.options + " --host-resolver-rules='MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE *.localhost'"
    )

    def click_at(self, point):
        super().click_at(point)
        # The board ignores a click on a button that has just come under the pointer.
        self.rest()

    def check(self, name):
        """Leaves accessibility and wording to the lab."""
        assert not self.errors, (name, self.errors)


class Canary(unittest.TestCase):
    def run(self, result):
        # A socket's path has at most 107 bytes, and Vim saves differently below /tmp.
        with tempfile.TemporaryDirectory(prefix="byline-", dir="/var/tmp") as scratch, ending_descendants():
            self.scratch, self.machines, self.pages = pathlib.Path(scratch), [], []
            earlier_problems = len(result.failures + result.errors)
            super().run(result)
            if len(result.failures + result.errors) > earlier_problems:
                self.keep_evidence()

    def keep_evidence(self):
        if not (directory := os.environ.get("BYLINE_FAILURES")):
            return
        os.makedirs(directory, exist_ok=True)
        for log in self.scratch.glob("*/*.log"):
            shutil.copy(log, f"{directory}/{self.id()}-{log.parent.name}-{log.name}")
        for number, page in enumerate(self.pages, 1):
            # The browser may have crashed.
            with contextlib.suppress(AssertionError, OSError, KeyError):
                page.photograph(f"{self.id()}-{number}", "BYLINE_FAILURES")

    def machine(self, **settings):
        self.machines.append(LoopbackMachine(len(self.machines) + 1, self.scratch, settings))
        return self.machines[-1]

    def newsroom(self, *editors, **settings):
        """Returns a machine for each editor, once their daemons have met."""
        machines = [self.machine(**settings) for _ in editors]
        for machine, editor in zip(machines, editors, strict=True):
            machine.editor = editor
        kit.newsroom(*machines)
        return machines

    def browse(self, url, preferences=None):
        """Opens a link in a new browser."""
        machine = self.machine()
        if preferences:
            (profile := machine.scratch / "browser/Default").mkdir(parents=True)
            (profile / "Preferences").write_text(json.dumps(preferences))
        self.pages.append(LoopbackPage(url, machine.launcher(), machine.scratch / "browser"))
        return self.pages[-1]
