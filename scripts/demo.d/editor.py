"""An editor of the demo, whose programs run on loopback with a home directory of their own."""

import json
import os
import shlex
import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import processes

TIMEOUT_SECONDS = 60 * int(os.environ.get("PATIENCE") or 1)
SETTINGS = """\
interface = ["lo"]
discovery = "off"
port = 0
board-port = 0
no-notify = true
"""
INHERITED_VARIABLES = ("PATH", "LD_LIBRARY_PATH", "LANG", "LC_ALL", "TZ", "DISPLAY", "XDG_DATA_DIRS")


class DemoError(Exception):
    """A step of the demo failed."""


def wait_until(expectation: str, condition: Callable[[], object]) -> None:
    """Polls a condition. A DemoError in it counts as false, and explains a timeout."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    last_error = ""
    while time.monotonic() < deadline:
        try:
            if condition():
                return
        except DemoError as error:
            last_error = f" ({error})"
        time.sleep(0.2)
    raise DemoError(f"waited {TIMEOUT_SECONDS} s until {expectation}{last_error}")


def private_environment(directory: Path) -> dict[str, str]:
    """An environment in which a program can open a window, but does not find the user's settings."""
    environment = {name: os.environ[name] for name in INHERITED_VARIABLES if name in os.environ}
    environment |= dict.fromkeys(("HOME", "TMPDIR", "XDG_RUNTIME_DIR"), str(directory))
    environment["DBUS_SESSION_BUS_ADDRESS"] = "disabled:"
    environment["XAUTHORITY"] = os.environ.get("XAUTHORITY") or os.path.expanduser("~/.Xauthority")
    if display := os.environ.get("WAYLAND_DISPLAY"):
        environment["WAYLAND_DISPLAY"] = os.path.join(os.environ.get("XDG_RUNTIME_DIR", ""), display)
    return environment


class Editor:
    def __init__(self, name: str, device: str, programs: Path, scratch: Path) -> None:
        self.name = name
        self.directory = scratch / name.lower()
        self.home = self.directory / "byline"
        self._names = ("--name", name, "--device", device)
        self._programs = programs
        self._environment = private_environment(self.directory) | {"BYLINE_HOME": str(self.home)}
        for directory in (self.directory, self.home):
            directory.mkdir(mode=0o700)

    def command_line(self, *arguments: str) -> str:
        """The line that runs `byline` as this editor from any shell."""
        return shlex.join([str(self._programs / "byline"), *arguments, "--home", str(self.home)])

    def run(self, *arguments: str, text: str = "") -> str:
        """Runs `byline` with a text on its standard input, and returns its output."""
        result = subprocess.run(
            [self._programs / "byline", *arguments], env=self._environment, cwd=self.directory, input=text,
            capture_output=True, text=True, timeout=TIMEOUT_SECONDS,
        )
        if result.returncode != 0:
            output = (result.stderr + result.stdout).strip()
            raise DemoError(f"{self.name}'s `byline {shlex.join(arguments)}` failed: {output}")
        return result.stdout

    def query(self, *arguments: str) -> Any:
        """Runs `byline`, and returns its JSON."""
        return json.loads(self.run(*arguments, "--json"))

    def create_newsroom(self, name: str) -> None:
        self._configure(peers=[])
        self.run("init", name, *self._names)
        self._start_daemon()

    def join(self, members: list["Editor"]) -> None:
        """Joins with an invite of the first member, and connects to all of them."""
        self._configure(peers=[f"127.0.0.1:{member.query('status')['port']}" for member in members])
        self.run("join", "-", *self._names, text=members[0].query("invite")["code"])
        self._start_daemon()

    def watch(self, folder: Path, mode: str) -> subprocess.Popen[bytes]:
        """Adds a folder, and returns its watcher once that has listed the files."""
        self.run("folder", "add", str(folder), mode)
        watcher = self._start("byline", "folder", "watch")
        wait_until(
            f"{self.name}'s watcher has listed {folder}",
            lambda: self.query("folder", "list")["folders"][0].get("fileCount"),
        )
        return watcher

    def _configure(self, peers: list[str]) -> None:
        settings = self.home / "config.toml"
        settings.touch(mode=0o600)
        settings.write_text(f"{SETTINGS}peer = {json.dumps(peers)}\n")

    def _start_daemon(self) -> None:
        self._start("bylined")
        wait_until(f"{self.name}'s daemon answers", lambda: self.query("status"))

    def _start(self, program: str, *arguments: str) -> subprocess.Popen[bytes]:
        with (self.directory / f"{program}.log").open("ab") as log:
            return subprocess.Popen(
                [self._programs / program, *arguments], env=self._environment, cwd=self.directory,
                stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True,
                preexec_fn=processes.end_with_parent,
            )
