"""What the scenarios of scripts/release/freeze share."""

import os
import subprocess
import sys
import tarfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from kit import Failure, Machine, NotYet, eventually, have_met, lab_hosts


@contextmanager
def editors(count: int) -> Iterator[list[Machine]]:
    """Builds a lab of Editor 1, Editor 2 and so on. A failed step ends the program."""
    names = [f"Editor {number}" for number in range(1, count + 1)]
    os.environ["BYLINE_NO_NOTIFY"] = "true"
    try:
        with lab_hosts(dict.fromkeys(names, Path(os.environ["BYLINE_BIN"]))) as hosts:
            yield hosts
    except (Failure, subprocess.TimeoutExpired) as error:
        sys.exit(f"freeze: {error}; fix the cause and run scripts/release/freeze again")


def show(host: Machine) -> dict[str, Any]:
    """The output of the commands that shown.json records, by command."""
    commands = ["members", "locks", "history", "notices --keep", "status", "who"]
    return {command: host.byline(*command.split()) for command in commands}


def settle(hosts: list[Machine]) -> None:
    """Waits until these hosts, which are all the members, have the same state, and nothing is under way."""

    def is_settled() -> bool:
        for host in hosts:
            if (status := host.byline("status"))["pending"]:
                raise NotYet(f"{host} has a pending claim")
        if status["policy"] == "quorum" and not all(one["votes"] for one in hosts[0].byline("members")):
            raise NotYet("a member does not vote")
        for lock in hosts[0].byline("locks"):
            if not lock["established"]:
                raise NotYet(f"a lock is not established: {lock}")
        return True

    eventually(f"{len(hosts)} daemons agree", lambda: have_met(*hosts) and is_settled())


def pack(archive: Path, contents: dict[str, Path]) -> None:
    """Writes files and directories into a .tar.xz under the given names, without sockets and lock files."""

    def portable(entry: tarfile.TarInfo) -> tarfile.TarInfo | None:
        entry.uid = entry.gid = 0
        entry.uname = entry.gname = "root"
        return None if os.path.basename(entry.name) == "daemon.lock" else entry

    with tarfile.open(archive, "x:xz") as tar:
        for name, path in contents.items():
            tar.add(path, name, filter=portable)
