"""One editor's machine on loopback: a home, a daemon, and the command line."""

import http.client
import json
import os
import socket
import subprocess
import time
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from typing import Any, TypeVar

from facts import SurfaceError

Value = TypeVar("Value")

WAIT_SECONDS = 30


def eventually(what: str, probe: Callable[[], Value | None]) -> Value:
    """The first true value that `probe` returns."""
    deadline = time.monotonic() + WAIT_SECONDS
    while not (value := probe()):
        if time.monotonic() > deadline:
            raise SurfaceError(f"waited {WAIT_SECONDS} s in vain for {what}; check that it still exists")
        time.sleep(0.05)
    return value


class Editor:
    """Uses the default home under XDG directories of its own. `stack` ends its processes."""

    def __init__(self, programs: Path, folder: Path, stack: ExitStack) -> None:
        self.programs = programs
        self.folder = folder
        self.stack = stack
        self.home = folder / "state/byline"
        self.sockets = {"home": self.home / "byline.sock", "runtime": folder / "run/byline/byline.sock"}
        (folder / "run").mkdir(mode=0o700, parents=True)
        self.environment = {
            "PATH": f"{programs}:{os.environ['PATH']}",
            "HOME": str(folder),
            "XDG_STATE_HOME": str(folder / "state"),
            "XDG_RUNTIME_DIR": str(folder / "run"),
        }

    def run(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [str(self.programs / "byline"), *arguments],
            env=self.environment,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=2 * WAIT_SECONDS,
        )

    def json(self, *arguments: str) -> Any:
        return json.loads(self.run(*arguments, "--json").stdout or "null")

    def launch(self, log: str, program: str, *arguments: str) -> subprocess.Popen[bytes]:
        with (self.folder / log).open("w") as output:
            process = subprocess.Popen(
                [str(self.programs / program), *arguments],
                env=self.environment,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.DEVNULL,
            )
        self.stack.callback(process.wait)
        self.stack.callback(process.kill)
        return process

    def start(self, *options: str) -> subprocess.Popen[bytes]:
        """Starts the daemon and a watcher of its events."""
        local = ["--interface", "lo", "--discovery", "off", "--port", "0", "--board-port", "0"]
        daemon = self.launch("daemon.log", "bylined", *local, "--no-notify", *options)
        eventually("the daemon to answer", lambda: self.run("status").returncode == 0)
        self.launch("events.jsonl", "byline", "watch", "--json")
        self.event("snapshot")
        return daemon

    def event(self, name: str) -> Any:
        """Waits for the watcher's first event of this name."""

        def first() -> Any:
            whole_lines = (self.folder / "events.jsonl").read_text().split("\n")[:-1]
            return next((event for event in map(json.loads, whole_lines) if event["event"] == name), None)

        return eventually(f"the event {name}", first)

    def request(self, method: str, path: str, body: object = None) -> http.client.HTTPResponse:
        """Sends a request to the daemon's socket."""
        connection = http.client.HTTPConnection("localhost")
        connection.sock = self.stack.enter_context(socket.socket(socket.AF_UNIX))
        connection.sock.settimeout(WAIT_SECONDS)
        connection.sock.connect(str(next(file for file in self.sockets.values() if file.exists())))
        connection.request(method, path, None if body is None else json.dumps(body))
        return connection.getresponse()
