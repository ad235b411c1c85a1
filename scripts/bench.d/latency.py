"""How soon a colleague learns of a claim, beside Redis and Zenoh in the same run."""

import argparse
import importlib
import os
import statistics
import time
from typing import Any

from processor import processor_seconds

# These modules have no type annotations.
contestants: Any = importlib.import_module("contestants")
newsroom: Any = importlib.import_module("newsroom")
race: Any = importlib.import_module("race")

PAUSE_S = 0.03


def pin(processes: list[Any]) -> None:
    """Gives each process a core of its own, if there are enough."""
    cores = sorted(os.sched_getaffinity(0))
    if len(processes) > len(cores):
        return
    for process, core in zip(processes, cores, strict=False):
        for task in os.listdir(f"/proc/{process.pid}/task"):
            os.sched_setaffinity(int(task), {core})


def run_claims(runner: Any, processes: list[Any], claims: int) -> tuple[float, float]:
    """Returns the median time until all know, and the processor time of all processes per claim, in ms."""
    def spent() -> float:
        return sum(processor_seconds(process.pid) for process in processes)

    before = spent()
    times = runner.run(claims, PAUSE_S)
    return 1000 * statistics.median(known for _, known in times), 1000 * (spent() - before) / claims


def measure(contestant: Any, hosts: int, claims: int) -> tuple[float, float]:
    """Returns the median time until all know, and the processor time per claim and process, in ms."""
    # The last host is for a server.
    newsroom.lab("up", str(hosts + 1))
    try:
        processes = contestant.start(hosts)
        # Until the relays and mDNS queries of the start have ended.
        time.sleep(5)
        pin(processes)
        runner = race.Race(contestant, hosts)
        runner.run(2 * hosts, PAUSE_S)
        median, spent = run_claims(runner, processes, claims)
        return median, spent / len(processes)
    finally:
        newsroom.lab("down")


def bench(chosen: argparse.Namespace) -> None:
    for hosts in sorted({2, chosen.hosts}):
        byline, processor = measure(contestants.Byline(), hosts, chosen.claims)
        print(f"{hosts} hosts: Byline {byline:.2f} ms; "
              f"{processor:.2f} ms of processor time per claim and daemon", flush=True)
        for rival in (contestants.Redis(), *([] if "zenoh" in chosen.without else [contestants.Zenoh()])):
            median, processor = measure(rival, hosts, chosen.claims)
            print(f"  {rival.name} {median:.2f} ms, Byline takes {byline / median:.1f} times that; "
                  f"{processor:.2f} ms of processor time per claim and process", flush=True)
