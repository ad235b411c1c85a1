"""Counts the instructions of a daemon and a command with callgrind. They repeat on a busy machine.

Callgrind writes a part of its profile whenever a thread sends, or goes to sleep. The parts from one
sleep to the next are one turn of a loop, and the functions in them show what that turn has done.
"""

import argparse
import importlib
import os
import re
import statistics
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

# This module has no type annotations.
newsroom: Any = importlib.import_module("newsroom")

RECORD = Path(newsroom.ROOT, "Sources/Documentation/contributor/Speed.md")
TOLERANCE = 1.1
CLAIMS = 21
IDLE_S = 20
SLEEP, DATAGRAM, STREAM = "epoll_wait", "sendto", "writev"
REQUEST, SIGNATURE, CHECK = "llhttp_execute", "ED25519_sign", "ED25519_verify"


@dataclass
class Part:
    trigger: str
    instructions: int
    marks: set[str]
    written: float


Turn = list[Part]


def read_turns(directory: Path) -> list[Turn]:
    threads: dict[str, list[Turn]] = {}
    numbered = [(match, path) for path in directory.iterdir()
                if (match := re.fullmatch(r"part\.(\d+)-(\d+)", path.name))]
    for match, path in sorted(numbered, key=lambda pair: int(pair[0][1])):
        text = path.read_text()
        trigger = re.search(r"Trigger: --dump-before=(\w+)", text)
        total = re.search(r"^totals: (\d+)", text, re.MULTILINE)
        if not trigger or not total:
            continue
        turns = threads.setdefault(match[2], [[]])
        marks = {mark for mark in (REQUEST, SIGNATURE, CHECK) if mark in text}
        turns[-1].append(Part(trigger[1], int(total[1]), marks, path.stat().st_mtime))
        if trigger[1] == SLEEP:
            turns.append([])
    return [turn for turns in threads.values() for turn in turns if turn]


def count(turns: list[Turn], period: tuple[float, float], marks: set[str], until: str) -> int:
    """Returns the median of the turns in a period that have done exactly `marks` when they reach `until`."""
    counts = []
    for turn in turns:
        end = next((place for place, part in enumerate(turn) if part.trigger == until), None)
        if end is None or not period[0] <= turn[0].written <= period[1]:
            continue
        parts = turn[:end + 1]
        if set().union(*(part.marks for part in parts)) == marks:
            counts.append(sum(part.instructions for part in parts))
    if not counts:
        sys.exit(f"bench: no turn of the loop reaches {until} after {sorted(marks)}; "
                 "are the programs stripped?")
    return int(statistics.median(counts))


def claim(daemon: Any) -> tuple[float, float]:
    start = time.time()
    for number in range(CLAIMS):
        daemon.ask(f"/v1/locks/article-{daemon.number}-{number}/claim", {"title": "The budget"})
        time.sleep(0.7)
    return start, time.time()


def stripped(name: str, directory: Path) -> Path:
    """Valgrind 3.19 gives up on Swift's DWARF 5. The symbols alone name the functions."""
    built = Path(os.environ["BYLINE_BIN"], name)
    subprocess.run(["objcopy", "--strip-debug", built, directory / name], check=True)
    return directory / name


def count_who(daemon: Any, directory: Path) -> int:
    profile = directory / "who"
    subprocess.run(
        ["valgrind", "--quiet", "--tool=callgrind", f"--callgrind-out-file={profile}",
         stripped("byline", directory), "who", "--home", Path(daemon.socket).parent],
        stdout=subprocess.DEVNULL, check=True)
    return int(re.findall(r"^totals: (\d+)", profile.read_text(), re.MULTILINE)[0])


def measure(directory: Path) -> dict[str, int]:
    counted, colleague = newsroom.found(2)
    counted.process.terminate()
    counted.process.wait()
    program = stripped("bylined", directory)
    counted.process = newsroom.begin(
        1, "valgrind", "--tool=callgrind", "--separate-threads=yes", "--compress-strings=no",
        "--dump-line=no", f"--callgrind-out-file={directory}/part",
        *(f"--dump-before={function}" for function in (SLEEP, DATAGRAM, STREAM)), str(program))
    newsroom.wait("the daemon runs under callgrind", lambda: counted.present() == 2, limit=300, pause=2)
    time.sleep(IDLE_S / 2)
    idle = (time.time(), time.time() + IDLE_S)
    time.sleep(IDLE_S)
    own = claim(counted)
    with importlib.import_module("idle").watch(counted):
        time.sleep(2)
        others = claim(colleague)
    who = count_who(colleague, directory)
    counted.process.terminate()
    counted.process.wait()
    turns = read_turns(directory)
    return {
        "From a request to its datagram": count(turns, own, {REQUEST, SIGNATURE}, DATAGRAM),
        "From a datagram to its event": count(turns, others, {CHECK}, STREAM),
        "A colleague's beacon": count(turns, idle, {CHECK}, SLEEP),
        "The whole of `byline who`": who,
    }


def recorded(name: str) -> int | None:
    """Returns the count in the manual's table, which is in thousands."""
    row = re.search(rf"^\| {name} \| ([\d,]+) \|", RECORD.read_text(), re.MULTILINE)
    return 1000 * int(row[1].replace(",", "")) if row else None


def bench(chosen: argparse.Namespace) -> None:
    newsroom.lab("up", "2")
    try:
        with tempfile.TemporaryDirectory() as directory:
            counts = measure(Path(directory))
    finally:
        newsroom.lab("down")
    risen = []
    for name, instructions in counts.items():
        before = recorded(name)
        change = f", {instructions / before - 1:+.0%} against {RECORD.name}" if before else ""
        print(f"{name:34}{instructions // 1000:7,} thousand instructions{change}")
        if before and instructions > TOLERANCE * before:
            risen.append(name.lower())
    if risen:
        sys.exit(f"bench: over 10 % more instructions: {'; '.join(risen)}. Find the cause, or record the new "
                 f"counts in {os.path.relpath(RECORD, newsroom.ROOT)}")
