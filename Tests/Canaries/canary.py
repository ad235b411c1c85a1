"""The base of the canaries, which run the programs in BYLINE_BIN on loopback, without privileges.

To run one: BYLINE_BIN=$PWD/.build/release /usr/bin/python3 -B -m unittest discover -s Tests/Canaries -k vim

Importing this module makes the lab's modules in Tests/LabTests/integrations importable.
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

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "LabTests/integrations"))

import harness
from harness import eventually
from page import Page

harness.PATIENCE_SECONDS = 90
PR_SET_CHILD_SUBREAPER = 36
# These keep a daemon off the network, the usual ports and the desktop.
SETTINGS = {
    "BYLINE_INTERFACE": "lo",
    "BYLINE_DISCOVERY": "off",
    "BYLINE_PORT": "0",
    "BYLINE_BOARD_PORT": "0",
    "BYLINE_NO_NOTIFY": "true",
    "DBUS_SYSTEM_BUS_ADDRESS": "unix:path=/nonexistent",
    "DBUS_SESSION_BUS_ADDRESS": "unix:path=/nonexistent",
}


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


def only_with(environment):
    """Returns the command that runs another with no other variables."""
    return ["env", "-i", *(f"{name}={value}" for name, value in environment.items())]


def meet(*machines):
    def have_met():
        statuses = [machine.byline("status") for machine in machines]
        are_connected = all(one["peers"] == len(machines) - 1 and not one["cutOff"] for one in statuses)
        return are_connected and len({one["stateDigest"] for one in statuses}) == 1

    eventually("all are connected, and have the same state", have_met)


def end_children():
    while harness.children:
        with contextlib.suppress(BrokenPipeError), harness.children.pop() as child:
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
        super().__init__(number, str(scratch / str(number) / "state"), scratch)
        self.environment |= {"XDG_RUNTIME_DIR": str(self.scratch), "TMPDIR": str(self.scratch)}
        self.environment |= SETTINGS | settings

    def launcher(self):
        return only_with(self.environment)

    def start(self, *arguments, **options):
        with open(self.scratch / "byline.log", "a") as log:
            return super().start(*arguments, **options | {"stdout": log, "stderr": log})

    def stop_daemon(self):
        if self.daemon:
            self.daemon.terminate()
            assert self.daemon.wait(harness.PATIENCE_SECONDS) == 0

    def address(self):
        return f"127.0.0.1:{self.byline('status')['port']}"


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
        founder, *others = machines = [self.machine(**settings) for _ in editors]
        founder.byline("init", "The Daily Example", "--name", editors[0])
        founder.start_daemon()
        for machine, editor in zip(others, editors[1:], strict=True):
            if machine.environment["BYLINE_DISCOVERY"] == "off":
                machine.environment["BYLINE_PEER"] = founder.address()
            machine.byline("join", founder.byline("invite")["code"], "--name", editor)
            machine.start_daemon()
        meet(*machines)
        return machines

    def browse(self, url, preferences=None):
        """Opens a link in a new browser."""
        machine = self.machine()
        if preferences:
            (profile := machine.scratch / "browser/Default").mkdir(parents=True)
            (profile / "Preferences").write_text(json.dumps(preferences))
        self.pages.append(LoopbackPage(url, machine.launcher(), machine.scratch / "browser"))
        return self.pages[-1]
