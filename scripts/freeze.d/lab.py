"""Runs real daemons in scripts/lab, for the scenarios that scripts/freeze records."""

import json
import os
import subprocess
import sys
import tarfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

LAB = str(Path(__file__).resolve().parents[1] / "lab")
PORT = 7947
TIMEOUT_SECONDS = 60


class ScenarioError(Exception):
    """A step of a scenario failed."""


def run(*command: str) -> str:
    """Runs a command to its end and returns its output."""
    try:
        result = subprocess.run(
            command, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=TIMEOUT_SECONDS
        )
    except subprocess.TimeoutExpired as error:
        raise ScenarioError(f"`{' '.join(command)}` did not end in {TIMEOUT_SECONDS} s") from error
    if result.returncode != 0:
        output = (result.stderr + result.stdout).strip()
        raise ScenarioError(f"`{' '.join(command)}` exited with {result.returncode}: {output}")
    return result.stdout


def wait_until(expectation: str, condition: Callable[[], bool]) -> None:
    """Polls a condition. A ScenarioError in it counts as false, and explains a timeout."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    last_error = ""
    while time.monotonic() < deadline:
        try:
            if condition():
                return
        except ScenarioError as error:
            last_error = f" ({error})"
        time.sleep(0.2)
    raise ScenarioError(f"waited {TIMEOUT_SECONDS} s until {expectation}{last_error}")


class Host:
    """One host of the lab, with its editor's daemon."""

    def __init__(self, number: int) -> None:
        self.number = number
        self.editor = f"Editor {number}"
        self.device = f"host{number}"
        self.address = f"10.77.0.{number}"
        self.home = Path(self.run("printenv", "BYLINE_HOME").strip())
        self.log = self.home.parent / "programs.log"
        self._daemon: subprocess.Popen[bytes] | None = None

    def run(self, *command: str) -> str:
        """Runs a command on this host."""
        return run(LAB, "exec", str(self.number), *command)

    def spawn(self, *command: str) -> subprocess.Popen[bytes]:
        """Starts a command on this host. It ends with the lab at the latest."""
        with self.log.open("ab") as log:
            return subprocess.Popen(
                [LAB, "exec", str(self.number), *command], stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )

    def byline(self, *arguments: str) -> Any:
        """Runs the CLI and returns its JSON."""
        return json.loads(self.run("byline", *arguments, "--json"))

    def found(self, policy: str) -> None:
        """Founds the newsroom."""
        self.byline("init", "Bar", "--name", self.editor, "--device", self.device, "--policy", policy)

    def join(self, admin: "Host") -> None:
        """Joins with a new invite of an admin, whose daemon runs."""
        code = admin.run("byline", "invite").split()[-1]
        peer = f"{admin.address}:{PORT}"
        self.byline("join", code, "--name", self.editor, "--device", self.device, "--peer", peer)

    def start(self) -> None:
        """Starts the daemon and waits until it answers."""
        self._daemon = self.spawn("bylined", "--no-notify")
        wait_until(f"the daemon of {self.device} answers", lambda: bool(self.byline("status")))

    def stop(self, signal: int) -> None:
        """Ends the daemon with a signal."""
        if self._daemon is not None:
            self._daemon.send_signal(signal)
            self._daemon.wait(TIMEOUT_SECONDS)
            self._daemon = None

    def show(self) -> dict[str, Any]:
        """The output of the commands that shown.json records, by command."""
        commands = ["members", "locks", "history", "notices --keep", "status", "who"]
        return {command: self.byline(*command.split()) for command in commands}


def settle(hosts: list[Host]) -> None:
    """Waits until these hosts, which are all the members, hear each other and have the same state."""

    def is_settled() -> bool:
        statuses = [host.byline("status") for host in hosts]
        if len({status["stateDigest"] for status in statuses}) > 1:
            raise ScenarioError("their state digests differ")
        for host, status in zip(hosts, statuses, strict=True):
            if status["peers"] != len(hosts) - 1 or status["pending"]:
                raise ScenarioError(f"{host.device} lacks a peer or has a pending claim: {status}")
        if statuses[0]["policy"] == "quorum" and not all(m["votes"] for m in hosts[0].byline("members")):
            raise ScenarioError("a member does not vote")
        for lock in hosts[0].byline("locks"):
            if not lock["established"]:
                raise ScenarioError(f"a lock is not established: {lock}")
        return True

    wait_until(f"{len(hosts)} daemons agree", is_settled)


@contextmanager
def lab(count: int) -> Iterator[list[Host]]:
    """Builds a lab and takes it down afterwards. A failed step ends the program with the hosts' logs."""
    hosts: list[Host] = []
    try:
        run(LAB, "up", str(count))
        hosts = [Host(number) for number in range(1, count + 1)]
        yield hosts
    except ScenarioError as error:
        for host in hosts:
            if host.log.exists():
                print(f"---- {host.device}\n{host.log.read_text()[-2000:]}", file=sys.stderr)
        sys.exit(f"freeze: {error}; fix the cause and run scripts/freeze again")
    finally:
        run(LAB, "down")


def pack(archive: Path, contents: dict[str, Path]) -> None:
    """Writes files and directories into a .tar.xz under the given names, without sockets and lock files."""

    def portable(entry: tarfile.TarInfo) -> tarfile.TarInfo | None:
        entry.uid = entry.gid = 0
        entry.uname = entry.gname = "root"
        return None if os.path.basename(entry.name) == "daemon.lock" else entry

    with tarfile.open(archive, "x:xz") as tar:
        for name, path in contents.items():
            tar.add(path, name, filter=portable)
