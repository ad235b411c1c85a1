"""What the history costs a daemon with an old journal, and whether the answers are complete."""

import argparse
import datetime
import functools
import importlib
import os
import statistics
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import urlencode

import journal
from processor import processor_seconds

# This module has no type annotations.
newsroom: Any = importlib.import_module("newsroom")

# The journal keeps 250,000 changes, and 25,000 of one member. A tenure has three.
SIZES = (20_000, 83_000)
EDITORS = 10
# An answer without a page has at most this many tenures.
ANSWER_LIMIT = 1000
# The most that Sources/Web/board/loading.js asks for. Keep the two alike.
BOARD_QUERY = {"limit": "300"}
# How many tenures are added to a new and to a busy article.
EDITS = 50
RUNS = 3
REST_S = 3
# A daemon that uses a smaller share of a core is at rest.
REST_SHARE = 0.02


class Step(NamedTuple):
    name: str
    # Reads from a daemon, and returns the number of tenures.
    read: Callable[[Any], int]
    expected: int


def query(parameters: dict[str, str], daemon: Any) -> int:
    answer = daemon.ask(f"/v1/history?{urlencode(parameters)}".rstrip("?"))
    if "tenures" not in answer:
        print(f"  the next step was refused: {answer}")
    return len(answer.get("tenures", []))


def export(daemon: Any) -> int:
    return len(newsroom.on(daemon.number, "byline", "history", "--csv").splitlines()) - 1


def timestamp(milliseconds: int) -> str:
    return datetime.datetime.fromtimestamp(milliseconds / 1000, datetime.timezone.utc).isoformat()


def steps(tenures: list[journal.Tenure]) -> list[Step]:
    def step(name: str, matches: Callable[[journal.Tenure], bool], **parameters: str) -> Step:
        limit = int(parameters.get("limit", ANSWER_LIMIT))
        return Step(name, functools.partial(query, parameters), min(limit, sum(map(matches, tenures))))

    first, last = tenures[0], tenures[-1]
    at, since = tenures[len(tenures) // 50].since_ms + 1000, last.since_ms - journal.DAY_MS
    return [
        step("the board's opening", lambda _: True, **BOARD_QUERY),
        step("an article", lambda one: one.article == first.article, article=first.article),
        step("an editor", lambda one: one.member == first.member, editor=first.member.hex()),
        step("a busy desk", lambda one: one.desk == last.desk, desk=last.desk),
        step("an old desk", lambda one: one.desk == first.desk, desk=first.desk),
        step("--at an old time", lambda one: 0 <= at - one.since_ms < journal.TENURE_MS, at=timestamp(at)),
        step("--since 1d", lambda one: one.since_ms + journal.TENURE_MS >= since, since=timestamp(since)),
        Step("an export as CSV", export, len(tenures)),
    ]


def stop(daemon: Any) -> None:
    daemon.process.terminate()
    daemon.process.wait()


def wait_for_rest(daemon: Any) -> None:
    def is_at_rest() -> bool:
        before = processor_seconds(daemon.process.pid)
        time.sleep(REST_S)
        return processor_seconds(daemon.process.pid) - before < REST_S * REST_SHARE

    newsroom.wait("the daemon answers", daemon.present)
    newsroom.wait("the daemon is at rest", is_at_rest, limit=900)


def memory_mib(daemon: Any, field: str = "VmRSS") -> float:
    lines = Path(f"/proc/{daemon.process.pid}/status").read_text().splitlines()
    return next(int(line.split()[1]) / 1024 for line in lines if line.startswith(field))


def measure(step: Step, daemon: Any) -> tuple[float, float, float]:
    """Returns the step's time, its processor time, and the peak growth in MiB."""
    # This resets the peak, VmHWM.
    Path(f"/proc/{daemon.process.pid}/clear_refs").write_text("5")
    memory, processor, start = memory_mib(daemon), processor_seconds(daemon.process.pid), time.monotonic()
    found = step.read(daemon)
    seconds, spent = time.monotonic() - start, processor_seconds(daemon.process.pid) - processor
    if found != step.expected:
        print(f"  {step.name}: WRONG: {found:,} tenures, not {step.expected:,}")
    return seconds, spent, memory_mib(daemon, "VmHWM") - memory


def show(step: Step, runs: list[tuple[float, float, float]]) -> None:
    seconds, spent, growth = map(statistics.median, zip(*runs, strict=True))
    print(f"  {step.name:21}{1000 * seconds:7.0f} ms, {1000 * spent:6.0f} ms of processor time, "
          f"{growth:+6.1f} MiB, {step.expected:,} tenures", flush=True)


def prepare(count: int, plan: Callable[..., list[journal.Tenure]] = journal.plan) -> list[journal.Tenure]:
    """Creates a newsroom whose other editors are away, and fills its founder's journal."""
    (daemon,) = newsroom.found(1)
    home = Path(daemon.socket).parent
    for number in range(2, EDITORS + 1):
        newsroom.on(2, "byline", "join", "-", "--name", f"Editor {number}", "--peer", "10.77.0.1:7947",
                    "--home", f"{home}-{number}", said=daemon.ask("/v1/invites", {})["code"])
    identifier = bytes.fromhex(daemon.ask("/v1/status")["newsroom"])
    members = [bytes.fromhex(one["member"]) for one in daemon.ask("/v1/presence")]
    wait_for_rest(daemon)
    print(f"{count:,} tenures; without them, the daemon has {memory_mib(daemon):.0f} MiB", flush=True)
    stop(daemon)
    tenures = plan(count, members, int(1000 * time.time()))
    journal.fill(home, identifier, tenures)
    return tenures


def bench_size(count: int) -> None:
    reads = steps(prepare(count))
    daemon = newsroom.Daemon(1)
    seconds = newsroom.wait("the daemon answers", daemon.present)
    wait_for_rest(daemon)
    spent = processor_seconds(daemon.process.pid)
    print(f"  first start: answers after {seconds:.1f} s, rests after {spent:.1f} s "
          f"of processor time, with {memory_mib(daemon):.0f} MiB", flush=True)
    for step in reads:
        runs = []
        for _ in range(RUNS):
            # Memory that an earlier run has left to the allocator would hide this one's.
            stop(daemon)
            daemon = newsroom.Daemon(1)
            wait_for_rest(daemon)
            rested = memory_mib(daemon)
            runs.append(measure(step, daemon))
        show(step, runs)
    time.sleep(60)
    later = memory_mib(daemon)
    print(f"  a minute after the export: {later:.0f} MiB, {later - rested:+.1f} MiB", flush=True)
    stop(daemon)


def edit(article: str, daemon: Any) -> int:
    """Adds tenures to an article, each with a query for one row. Returns how many of those had it."""
    found = 0
    for _ in range(EDITS):
        token = daemon.ask(f"/v1/locks/{article}/claim", {})["lock"]["token"]
        daemon.ask(f"/v1/locks/{article}/release", {})
        (tenure,) = daemon.ask(f"/v1/history?article={article}&limit=1")["tenures"]
        found += tenure["token"] == token and tenure["end"]["way"] == "released"
    return found


def bench_busy_article(count: int) -> None:
    print("one article has all tenures")
    tenures = prepare(count, functools.partial(journal.plan_busy, "front-page"))
    daemon = newsroom.Daemon(1)
    wait_for_rest(daemon)
    # A daemon that had seen those claims would have a clock above their stamps.
    daemon.ask("/v1/locks/other/claim", {"above": (len(tenures) + 1) * len(journal.CHANGES)})
    articles = {"warming up": "other", "a new article": "new", "the busy article": "front-page"}
    for name, article in articles.items():
        step = Step(name, functools.partial(edit, article), EDITS)
        show(step, [measure(step, daemon)])
    stop(daemon)


def bench(chosen: argparse.Namespace) -> None:
    if chosen.tenures is not None and not 1 <= chosen.tenures <= max(SIZES):
        raise SystemExit(f"bench: --tenures must be from 1 to {max(SIZES)}, which fill the journal")
    print(f"{EDITORS} editors, {os.cpu_count()} CPUs; medians of {RUNS} reads, each from a restarted daemon")
    sizes = [chosen.tenures] if chosen.tenures else SIZES
    for run, count in [*((bench_size, size) for size in sizes), (bench_busy_article, sizes[0])]:
        try:
            newsroom.lab("up", "2")
            run(count)
        finally:
            newsroom.lab("down")
