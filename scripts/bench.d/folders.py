"""What the folder watcher costs in a small and a large folder, and how soon it claims a document."""

import argparse
import contextlib
import importlib
import itertools
import os
import random
import subprocess
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from processor import processor_seconds

# This module has no type annotations.
newsroom: Any = importlib.import_module("newsroom")

FILES_PER_DIRECTORY = 25
IDLE_SECONDS = 20
# The most documents that a watcher follows.
READ_FILES = 200
# The largest text whose words it compares.
COMPARED_BYTES = 2**20
# Longer than the watcher waits for a save, and than the time in which a read is taken for an indexer's.
SETTLING_SECONDS = 4
# The watcher follows reads only where it can tell local writes, as in a copy that Syncthing carries.
MODES = {
    "inotify": ["--share", "--no-poll"],
    "fanotify": ["--copy", "--no-poll", "--write-ignores"],
    "polling": ["--share", "--poll"],
}


def fill(root: Path, count: int) -> None:
    for number in range(count):
        group = number // FILES_PER_DIRECTORY
        directory = root / f"desk-{group // 50}" / f"week-{group}"
        directory.mkdir(parents=True, exist_ok=True)
        (directory / f"story-{number}.md").write_text(f"Story {number}\n")


def read_documents(root: Path) -> None:
    """Reads slowly, because the watcher ignores a burst of reads."""
    for file in itertools.islice(root.rglob("*.md"), READ_FILES):
        file.read_bytes()
        time.sleep(0.25)


def peak_mib(pid: int) -> float:
    lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    return next(int(line.split()[1]) for line in lines if line.startswith("VmHWM")) / 1024


@contextlib.contextmanager
def open_in_vim(colleague: Any, files: list[Path]) -> Iterator[float]:
    """Gives the milliseconds from Vim's first marker until the colleague sees a lock for every file."""
    vim = subprocess.Popen(
        [newsroom.LAB, "exec", "1", "vim", "--not-a-term", "-u", "NONE", "-N", "-i", "NONE",
         "-c", "set hidden | silent argdo edit", *files],
        stdin=subprocess.PIPE,
        stdout=subprocess.DEVNULL,
    )
    try:
        # The more locks there are, the more each question takes from the measured programs.
        pause = 0.002 if len(files) == 1 else 0.01
        newsroom.wait("the colleague sees the locks", lambda: colleague.locks() == len(files), pause=pause)
        yield 1000 * (time.time() - files[0].with_name(f".{files[0].name}.swp").stat().st_mtime)
    finally:
        vim.communicate(b":qall!\n")
        newsroom.wait("the locks end", lambda: colleague.locks() == 0, pause=0.02)


def open_and_close(colleague: Any, file: Path) -> float:
    with open_in_vim(colleague, [file]) as milliseconds:
        return milliseconds


def measure(daemons: list[Any], root: Path, count: int, mode: str, claims: int) -> str:
    follows_reads = mode == "fanotify"
    if follows_reads:
        (root / ".stfolder").mkdir()
    newsroom.on(1, "byline", "folder", "add", str(root), *MODES[mode])
    start = time.monotonic()
    watcher = newsroom.begin(1, "byline", "folder", "watch")
    try:
        newsroom.wait(
            "the watcher is ready",
            lambda: [(one["path"], one["fileCount"]) for one in daemons[0].ask("/v1/folders")["folders"]]
            == [(str(root), count)],
            pause=0.01,
        )
        ready = time.monotonic() - start
        if follows_reads:
            read_documents(root)
        time.sleep(5)
        before = processor_seconds(watcher.pid)
        time.sleep(IDLE_SECONDS)
        idle = 100 * (processor_seconds(watcher.pid) - before) / IDLE_SECONDS
        directory = root / "desk-0" / "week-0"
        times = [open_and_close(daemons[1], directory / f"story-{n % 25}.md") for n in range(claims)]
        lock = f"{newsroom.percentile(times, 0.5):.0f} / {max(times):.0f}"
        return f"{ready:<9.2f}{peak_mib(watcher.pid):<6.0f}{idle:<8.2f}{lock}"
    finally:
        watcher.terminate()
        watcher.wait()
        newsroom.on(1, "byline", "folder", "remove", str(root))


def judge_overwrite(daemon: Any, root: Path) -> float:
    """The watcher's processor time in milliseconds for a save that only its words show to be an overwrite."""
    (root / ".stfolder").mkdir(parents=True)
    words = random.Random(1).choices([f"w{number}" for number in range(20_000)], k=COMPARED_BYTES // 5)
    text = " ".join(words)[: COMPARED_BYTES - 100]
    file, download = root / "book.md", root / ".syncthing.book.md.tmp"
    file.write_text(text)
    newsroom.on(1, "byline", "folder", "add", str(root), *MODES["fanotify"])
    watcher = newsroom.begin(1, "byline", "folder", "watch")
    try:
        time.sleep(SETTLING_SECONDS)
        file.read_bytes()
        time.sleep(SETTLING_SECONDS)
        download.write_text(f"A colleague has added this first sentence. {text}")
        download.rename(file)
        time.sleep(1)
        file.read_bytes()
        time.sleep(SETTLING_SECONDS)
        before = processor_seconds(watcher.pid)
        file.write_text(f"{text} The old window has another ending.")
        newsroom.wait("the overwrite is reported", lambda: daemon.ask("/v1/folders")["alerts"], pause=0.1)
        return 1000 * (processor_seconds(watcher.pid) - before)
    finally:
        watcher.terminate()
        watcher.wait()
        newsroom.on(1, "byline", "folder", "remove", str(root))


def bench(chosen: argparse.Namespace) -> None:
    claims = max(1, chosen.claims // 10)
    print(f"{FILES_PER_DIRECTORY} files a directory, in the page cache; {claims} documents opened")
    print("files   changes  ready s  MiB   idle %  lock seen, ms: median / slowest")
    daemons = []
    try:
        newsroom.lab("up", "2")
        daemons = newsroom.found(2)
        for mode in MODES:
            for count in (5_000, 50_000):
                with tempfile.TemporaryDirectory(prefix="byline-bench-", dir="/var/tmp") as scratch:
                    root = Path(os.path.realpath(scratch)) / "Articles"
                    fill(root, count)
                    print(f"{count:<8}{mode:9}{measure(daemons, root, count, mode, claims)}", flush=True)
        with tempfile.TemporaryDirectory(prefix="byline-bench-", dir="/var/tmp") as scratch:
            spent = judge_overwrite(daemons[0], Path(os.path.realpath(scratch)) / "Articles")
            print(f"judging and keeping an overwrite of 1 MiB: {spent:.0f} ms of processor time")
    finally:
        for daemon in daemons:
            daemon.process.terminate()
            daemon.process.wait()
        newsroom.lab("down")
