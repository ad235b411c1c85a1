"""Counts the instructions of a daemon and a command with callgrind. They repeat on a busy machine.

Callgrind writes a part of its profile whenever a thread sends, or goes to sleep. The parts from one
sleep to the next are one turn of a loop, and the functions in them show what that turn has done.
"""

import argparse
import functools
import importlib
import os
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import callgrind
import whole_claim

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


def count_who(daemon: Any, directory: Path) -> int:
    profile = directory / f"who{callgrind.SUFFIX}"
    subprocess.run([*callgrind.command("byline", profile), "who", "--home", Path(daemon.socket).parent],
                   stdout=subprocess.DEVNULL, check=True)
    return callgrind.total(profile.read_text())


def measure_paths(directory: Path) -> dict[str, int]:
    counted, colleague = newsroom.found(2)
    callgrind.restart(
        counted, directory / "part", "--separate-threads=yes", "--compress-strings=no", "--dump-line=no",
        *(f"--dump-before={function}" for function in (SLEEP, DATAGRAM, STREAM)))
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
    row = re.search(rf"^\| {re.escape(name)} \| ([\d,]+) \|", RECORD.read_text(), re.MULTILINE)
    return 1000 * int(row[1].replace(",", "")) if row else None


def in_new_lab(measure: Callable[[Path], dict[str, int]], keep: str | None) -> dict[str, int]:
    """Gives `measure` a scratch directory, and copies its profiles to `keep`."""
    with tempfile.TemporaryDirectory() as directory:
        newsroom.lab("up", "2")
        try:
            return measure(Path(directory))
        finally:
            newsroom.lab("down")
            if keep:
                for profile in Path(directory).glob(f"*{callgrind.SUFFIX}"):
                    shutil.copy(profile, keep)


def bench(chosen: argparse.Namespace) -> None:
    if chosen.keep:
        os.makedirs(chosen.keep, exist_ok=True)
    counts = {} if "paths" in chosen.without else in_new_lab(measure_paths, chosen.keep)
    for policy in ("advisory", "quorum"):
        if policy not in chosen.without:
            counts |= in_new_lab(functools.partial(whole_claim.measure, policy=policy), chosen.keep)
    risen = []
    for name, instructions in counts.items():
        before = recorded(name)
        change = f", {instructions / before - 1:+.0%} against {RECORD.name}" if before else ", not recorded"
        print(f"{name:60}{instructions // 1000:7,} thousand instructions{change}")
        if before and instructions > TOLERANCE * before:
            risen.append(name.lower())
    if risen:
        sys.exit(f"bench: over 10 % more instructions: {'; '.join(risen)}. Find the cause, or record the new "
                 f"counts in {os.path.relpath(RECORD, newsroom.ROOT)}")
