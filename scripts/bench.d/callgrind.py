"""Runs the programs under callgrind, and reads its profiles."""

import importlib
import os
import re
import subprocess
from pathlib import Path
from typing import Any

# This module has no type annotations.
newsroom: Any = importlib.import_module("newsroom")

# The ending of the profiles that `--keep` keeps.
SUFFIX = ".callgrind"


def command(program: str, profile: Path, *options: str) -> list[str]:
    """Returns the command that runs a copy of the program, which it puts beside the profile.

    Valgrind 3.19 gives up on Swift's DWARF 5. The symbols alone name the functions.
    """
    copy = profile.with_name(program)
    subprocess.run(["objcopy", "--strip-debug", Path(os.environ["BYLINE_BIN"], program), copy], check=True)
    return ["valgrind", "--quiet", "--tool=callgrind", f"--callgrind-out-file={profile}", *options, str(copy)]


def restart(daemon: Any, profile: Path, *options: str) -> None:
    """Restarts a daemon under callgrind, and waits until it sees its colleagues again."""
    members = daemon.present()
    daemon.process.terminate()
    daemon.process.wait()
    log = profile.with_name("bylined.log")
    daemon.process = newsroom.begin(daemon.number, *command("bylined", profile, *options), log=log)

    def is_back() -> bool:
        if daemon.process.poll() is not None:
            raise SystemExit(f"bench: the daemon has ended under callgrind:\n{log.read_text()[:2000]}")
        return bool(daemon.present() == members)

    newsroom.wait("the daemon runs under callgrind", is_back, limit=300, pause=2)


def control(daemon: Any, action: str) -> None:
    """`zero` discards what a daemon has counted. `dump` writes it to the next numbered profile first."""
    subprocess.run(["vgdb", f"--pid={daemon.process.pid}", action], capture_output=True, check=True)


def total(profile: str) -> int:
    """Returns the instructions in a profile's text."""
    return int(re.findall(r"^totals: (\d+)", profile, re.MULTILINE)[0])
