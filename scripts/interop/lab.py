"""Hosts of scripts/lab, each with its own version of Byline."""

import json
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
LAB = ROOT / "scripts" / "lab"
# Generous, because unoptimised daemons may share a busy machine.
TIMEOUT_SECONDS = 60
LOG_LINES = 30


class Failure(Exception):
    """A wrong result or bad input, with a message for the user."""


@dataclass(frozen=True)
class Version:
    name: str
    programs: Path


@dataclass(frozen=True)
class Host:
    number: int
    editor: str
    version: Version
    log: Path

    def __str__(self) -> str:
        return f"{self.editor} ({self.version.name})"

    @property
    def address(self) -> str:
        return f"10.77.0.{self.number}:7947"

    def byline(self, *arguments: str, status: int = 0) -> str:
        """Runs the CLI, requires the exit status, and returns its output."""
        command = f"{self}: `byline {' '.join(arguments)}`"
        try:
            result = subprocess.run(
                self._command("byline", *arguments), env=self._environment(), stdin=subprocess.DEVNULL,
                capture_output=True, text=True, timeout=TIMEOUT_SECONDS)
        except subprocess.TimeoutExpired:
            raise Failure(f"{command} did not end within {TIMEOUT_SECONDS} s") from None
        if result.returncode != status:
            output = (result.stdout + result.stderr).strip()
            raise Failure(f"{command} exited with {result.returncode}, not {status}: {output}")
        return result.stdout

    def json(self, *arguments: str, status: int = 0) -> Any:
        """The same with --json; returns the decoded output."""
        return json.loads(self.byline(*arguments, "--json", status=status))

    def start(self) -> None:
        """Starts the daemon, which runs until the lab is taken down, and waits until it answers."""
        with self.log.open("ab") as log:
            subprocess.run(self._command("setsid", "--fork", "bylined"), env=self._environment(),
                           stdin=subprocess.DEVNULL, stdout=log, stderr=log, check=True)
        expect(f"the daemon of {self} answers", lambda: "stateDigest" in self.json("status"), True)

    def _command(self, *words: str) -> list[str]:
        return [str(LAB), "exec", str(self.number), *words]

    def _environment(self) -> dict[str, str]:
        return os.environ | {"BYLINE_BIN": str(self.version.programs)}


def expect(what: str, probe: Callable[[], object], expected: object) -> None:
    """Waits until `probe` returns the expected value."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while True:
        try:
            found = probe()
        except Failure as failure:
            found = str(failure)
        if found == expected:
            return
        if time.monotonic() > deadline:
            raise Failure(f"not within {TIMEOUT_SECONDS} s: {what}: expected {expected!r}, found {found!r}")
        time.sleep(0.2)


@contextmanager
def separated(host: Host, others: list[Host]) -> Iterator[None]:
    """Drops all packets between the host and the others."""
    try:
        for other in others:
            subprocess.run([LAB, "pair-block", str(host.number), str(other.number)], check=True)
        yield
    finally:
        subprocess.run([LAB, "heal"], check=True)


@contextmanager
def lab(editors: dict[str, Version]) -> Iterator[list[Host]]:
    """Yields one host for each editor. Prints the end of each daemon's log after a failure."""
    with tempfile.TemporaryDirectory() as logs:
        hosts = [Host(number, editor, version, Path(logs, editor))
                 for number, (editor, version) in enumerate(editors.items(), start=1)]
        if subprocess.run([LAB, "up", str(len(hosts))]).returncode != 0:
            raise Failure("the lab did not start: see the error above")
        try:
            yield hosts
        except Failure:
            for host in hosts:
                if host.log.exists():
                    lines = host.log.read_text(errors="replace").splitlines()[-LOG_LINES:]
                    print(f"---- log of {host}", *lines, sep="\n", file=sys.stderr)
            raise
        finally:
            subprocess.run([LAB, "down"], check=True)
