"""Runs Byline's real programs, on loopback or in scripts/lab, for the scripts and the Python tests."""

import contextlib
import http.client
import json
import os
import shlex
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, TypeVar

Value = TypeVar("Value")
Word = str | Path

ROOT = Path(__file__).resolve().parents[1]
LAB = ROOT / "scripts/lab"
PORT = 7947
LOG_LINES = 30
# These keep a daemon off the network, the usual ports and the desktop.
LOOPBACK_SETTINGS = {
    "BYLINE_INTERFACE": "lo",
    "BYLINE_DISCOVERY": "off",
    "BYLINE_PORT": "0",
    "BYLINE_BOARD_PORT": "0",
    "BYLINE_NO_NOTIFY": "true",
    "DBUS_SYSTEM_BUS_ADDRESS": "unix:path=/nonexistent",
    "DBUS_SESSION_BUS_ADDRESS": "unix:path=/nonexistent",
}

# How long a wait may take. A caller may set it.
patience_seconds = 60
children: list[subprocess.Popen[Any]] = []


class Failure(AssertionError):
    """A wrong result or bad input, with a message for the user."""


class NotYet(Failure):
    """Raised by a probe of `eventually` instead of a false result. It explains a timeout."""


def eventually(what: str, probe: Callable[[], Value | None], seconds: float | None = None) -> Value:
    """Returns the first true result of the probe."""
    seconds = seconds or patience_seconds
    began = time.monotonic()
    while True:
        waited = time.monotonic() - began
        is_last, reason = waited >= seconds, ""
        try:
            if result := probe():
                return result
        except NotYet as obstacle:
            reason = f": {obstacle}"
        if is_last:
            raise Failure(f"not within {seconds} s: {what}{reason}")
        # Many probes start programs, and compete with the daemons for the processor.
        time.sleep(min(max(waited / 10, 0.05), 0.5))


def command_seconds() -> int:
    """How long a program may take to end. Some commands wait by themselves, so it is a minute at least."""
    return max(60, patience_seconds)


def start(command: Sequence[Word], **options: Any) -> subprocess.Popen[Any]:
    """Starts a process that `end_children` ends."""
    children.append(subprocess.Popen(command, **options))
    return children[-1]


def end_children() -> None:
    while children:
        child = children.pop()
        child.kill()
        child.wait()


def only_with(environment: Mapping[str, str]) -> list[Word]:
    """Returns the command that runs another with no other variables."""
    return ["env", "-i", *(f"{name}={value}" for name, value in environment.items())]


class Machine:
    """An editor's machine: a host of the lab if it has that number, and otherwise a home on loopback.

    Its logs lie beside its home.
    """

    def __init__(self, editor: str, programs: Path, home: Path, host: int | None = None) -> None:
        self.editor, self.programs, self.home, self.host = editor, programs, home, host
        self.device = f"host{host}" if host else "desk"
        self.folder = home.parent
        self.folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        self.daemon: subprocess.Popen[Any] | None = None
        if host:
            self.environment = dict(os.environ)
        else:
            self.environment = dict.fromkeys(("HOME", "TMPDIR", "XDG_RUNTIME_DIR"), str(self.folder))
            self.environment |= {"BYLINE_HOME": str(home), "PATH": f"{programs}:{os.environ['PATH']}"}
            self.environment |= LOOPBACK_SETTINGS

    def __str__(self) -> str:
        return f"{self.editor} ({self.device})"

    def launcher(self) -> list[Word]:
        """Returns the command that runs another on this machine."""
        if self.host:
            return ["env", f"BYLINE_BIN={self.programs}", LAB, "exec", str(self.host)]
        return only_with(self.environment)

    def command(self, *arguments: object) -> list[Word]:
        """Returns the command that runs `byline`, given this machine's environment."""
        return [*(self.launcher() if self.host else []), "byline", *map(str, arguments)]

    def run(self, *arguments: object, **options: Any) -> subprocess.CompletedProcess[str]:
        """Runs `byline` to its end, whatever its exit status."""
        return run(self.command(*arguments), env=self.environment, cwd=self.folder, **options)

    def output(self, *arguments: object, status: int = 0, **options: Any) -> str:
        """Runs `byline`, requires the exit status, and returns its output."""
        return output_of(self.run(*arguments, **options), status, f"{self}: ")

    def byline(self, *arguments: object, **options: Any) -> Any:
        """The same with --json; returns the decoded output."""
        return json.loads(self.output(*arguments, "--json", **options))

    def execute(self, *command: Word) -> str:
        """Runs any program, requires success, and returns its output."""
        return output_of(run([*self.launcher(), *command]), 0, f"{self}: ")

    def spawn(self, log: str, *command: Word, **options: Any) -> subprocess.Popen[Any]:
        """Starts any program, which writes to the log of this name."""
        with (self.home.parent / f"{log}.log").open("ab") as file:
            streams = {"stdin": subprocess.DEVNULL, "stdout": file, "stderr": file}
            return start([*self.launcher(), *command], **streams | options)

    def start_daemon(self, environment: Mapping[str, str] | None = None, options: Sequence[str] = ()) -> None:
        variables = [f"{name}={value}" for name, value in dict(environment or {}).items()]
        self.daemon = self.spawn("bylined", "env", *variables, "bylined", *options)
        eventually(f"the daemon of {self} answers", lambda: self.run("status").returncode == 0)

    def stop_daemon(self) -> int | None:
        """Asks the daemon to stop, and returns its exit status."""
        if not self.daemon:
            return None
        self.daemon.terminate()
        return self.daemon.wait(command_seconds())

    def socket_path(self) -> Path:
        return self.home / "byline.sock"

    def request(self, method: str, path: str, body: object = None) -> http.client.HTTPResponse:
        """Sends a request to the daemon's socket. The connection ends with the response."""
        connection = http.client.HTTPConnection("localhost")
        with socket.socket(socket.AF_UNIX) as connection.sock:
            connection.sock.settimeout(patience_seconds)
            connection.sock.connect(str(self.socket_path()))
            connection.request(method, path, None if body is None else json.dumps(body))
            return connection.getresponse()

    def address(self) -> str:
        return f"10.77.0.{self.host}:{PORT}" if self.host else f"127.0.0.1:{self.byline('status')['port']}"

    def found(self, policy: str = "advisory") -> None:
        self.byline("init", "The Daily Example", *self._names(), "--policy", policy)

    def join(self, admin: "Machine") -> None:
        """Joins with a new invite of an admin, whose daemon runs."""
        peer = ["--peer", admin.address()] if self.host else []
        if self.environment.get("BYLINE_DISCOVERY") == "off":
            self.environment.setdefault("BYLINE_PEER", admin.address())
        self.byline("join", "-", *self._names(), *peer, input=admin.byline("invite")["code"])

    def _names(self) -> list[str]:
        return ["--name", self.editor, "--device", self.device]


def run(command: Sequence[Word], **options: Any) -> subprocess.CompletedProcess[str]:
    if "input" not in options:
        options.setdefault("stdin", subprocess.DEVNULL)
    options.setdefault("timeout", command_seconds())
    return subprocess.run(command, text=True, capture_output=True, **options)


def output_of(result: subprocess.CompletedProcess[str], status: int = 0, prefix: str = "") -> str:
    if result.returncode != status:
        command, said = shlex.join(map(str, result.args)), (result.stderr + result.stdout).strip()
        raise Failure(f"{prefix}`{command}` exited with {result.returncode}, not {status}: {said}")
    return result.stdout


def have_met(*machines: Machine) -> bool:
    """A probe: these machines, which are all that run, hear each other and have the same state."""
    statuses = [machine.byline("status") for machine in machines]
    for machine, status in zip(machines, statuses, strict=True):
        if status["peers"] != len(machines) - 1 or status["cutOff"]:
            raise NotYet(f"{machine} has {status['peers']} peers, and is {status['connectivity']}")
    if len({status["stateDigest"] for status in statuses}) > 1:
        raise NotYet("their state digests differ")
    return True


def meet(*machines: Machine) -> None:
    eventually("all are connected, and have the same state", lambda: have_met(*machines))


def newsroom(founder: Machine, *others: Machine, policy: str = "advisory") -> None:
    """Makes these machines one newsroom, and waits until their daemons have met."""
    founder.found(policy)
    founder.start_daemon()
    for machine in others:
        machine.join(founder)
        machine.start_daemon()
    meet(founder, *others)


def print_logs(machines: Sequence[Machine]) -> None:
    for machine in machines:
        for log in sorted(machine.home.parent.glob("*.log")):
            lines = log.read_text(errors="replace").splitlines()[-LOG_LINES:]
            print(f"---- {log.name} of {machine}", *lines, sep="\n", file=sys.stderr)


def lab(*words: object) -> str:
    """Runs scripts/lab."""
    return output_of(run([LAB, *map(str, words)]))


@contextlib.contextmanager
def lab_hosts(programs: Mapping[str, Path]) -> Iterator[list[Machine]]:
    """Builds a lab with a host for each editor, who runs those programs. A failure prints the hosts' logs."""
    hosts: list[Machine] = []
    try:
        lab("up", len(programs))
        for host, editor in enumerate(programs, start=1):
            home = Path(lab("exec", host, "printenv", "BYLINE_HOME").strip())
            hosts.append(Machine(editor, programs[editor], home, host))
        yield hosts
    except (Failure, subprocess.TimeoutExpired):
        print_logs(hosts)
        raise
    finally:
        end_children()
        lab("down")
