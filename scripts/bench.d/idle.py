"""What an idle daemon costs, and how soon every member sees a crash."""

import argparse
import importlib
import os
import socket
import statistics
import time
from typing import Any

# This module has no type annotations.
newsroom: Any = importlib.import_module("newsroom")

# Long enough for the relays and mDNS queries of the start to end.
SETTLE_S = 20
MEASURE_S = 20
ROUNDS = 3
CRASHES = 3
# Two crashes within 10 s count as one firewall, and take the usual 5 s.
CRASH_PAUSE_S = 11


def wake_ups(daemons: list[Any]) -> int:
    """How often the daemons' threads have gone to sleep."""
    total = 0
    for daemon in daemons:
        for task in os.scandir(f"/proc/{daemon.process.pid}/task"):
            with open(f"{task.path}/status") as status:
                total += next(int(line.split()[1]) for line in status if line.startswith("voluntary_ctxt"))
    return total


def idle_cost(daemons: list[Any]) -> tuple[float, float]:
    """A daemon's percentage of a core, and its wake-ups a second."""
    processes = [daemon.process for daemon in daemons]
    time.sleep(2)
    seconds, wakes = newsroom.cpu_seconds(processes), wake_ups(daemons)
    time.sleep(MEASURE_S)
    share = MEASURE_S * len(daemons)
    return 100 * (newsroom.cpu_seconds(processes) - seconds) / share, (wake_ups(daemons) - wakes) / share


def show_idle_costs(daemons: list[Any]) -> None:
    """The two cases alternate, because a daemon has more to do soon after its start."""
    alone, watched = [], []
    for _ in range(ROUNDS):
        alone.append(idle_cost(daemons))
        streams = [watch(daemon) for daemon in daemons]
        watched.append(idle_cost(daemons))
        for stream in streams:
            stream.close()
    for name, costs in (("idle", alone), ("idle, with a subscriber", watched)):
        percent, wakes = map(statistics.median, zip(*costs, strict=True))
        print(f"{name:24}{percent:.2f} % of a core, {wakes:.0f} wake-ups a second")


def watch(daemon: Any) -> socket.socket:
    """Subscribes to a daemon's events, as an open board does."""
    stream = socket.socket(socket.AF_UNIX)
    stream.connect(daemon.socket)
    stream.sendall(b"GET /v1/events HTTP/1.1\r\nHost: localhost\r\n\r\n")
    return stream


def crash(victim: Any, others: list[Any]) -> float:
    """Seconds from killing a daemon until the last of the others shows it as gone."""
    def shows_gone(daemon: Any) -> bool:
        return any(one["editor"] == f"Editor {victim.number}" and one["state"] == "gone"
                   for one in daemon.ask("/v1/presence"))

    time.sleep(CRASH_PAUSE_S)
    start = time.monotonic()
    victim.process.kill()
    while others := [daemon for daemon in others if not shows_gone(daemon)]:
        if time.monotonic() - start > newsroom.LIMIT_S:
            raise SystemExit(f"bench: {len(others)} members did not notice a crash")
        time.sleep(0.01)
    return time.monotonic() - start


def bench(chosen: argparse.Namespace) -> None:
    print(f"{chosen.hosts} idle members on a machine of {os.cpu_count()} CPUs; averages per daemon")
    daemons = []
    try:
        newsroom.lab("up", str(chosen.hosts), "--avahi", "all" if chosen.avahi else "none")
        daemons = newsroom.found(chosen.hosts)
        time.sleep(SETTLE_S)
        show_idle_costs(daemons)
        survivors = range(chosen.hosts - 1, max(chosen.hosts - 1 - CRASHES, 0), -1)
        times = [f"{crash(daemons[count], daemons[:count]):.2f}" for count in survivors]
        print(f"{'all see a crash after':24}{', '.join(times)} s")
    finally:
        for daemon in daemons:
            daemon.process.terminate()
            daemon.process.wait()
        newsroom.lab("down")
