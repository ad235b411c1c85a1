"""What an idle daemon costs, and how soon every member sees a crash."""

import argparse
import importlib
import os
import socket
import time
from typing import Any

# This module has no type annotations.
newsroom: Any = importlib.import_module("newsroom")

# Long enough for the relays and mDNS queries of the start to end.
SETTLE_S = 20
MEASURE_S = 20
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


def show_idle_cost(name: str, daemons: list[Any]) -> None:
    processes = [daemon.process for daemon in daemons]
    seconds, wakes = newsroom.cpu_seconds(processes), wake_ups(daemons)
    time.sleep(MEASURE_S)
    share = MEASURE_S * len(daemons)
    percent = 100 * (newsroom.cpu_seconds(processes) - seconds) / share
    print(f"{name:24}{percent:.2f} % of a core, {(wake_ups(daemons) - wakes) / share:.0f} wake-ups a second")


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
        show_idle_cost("idle", daemons)
        streams = [watch(daemon) for daemon in daemons]
        time.sleep(2)
        show_idle_cost("idle, with a subscriber", daemons)
        for stream in streams:
            stream.close()
        survivors = range(chosen.hosts - 1, max(chosen.hosts - 1 - CRASHES, 0), -1)
        times = [f"{crash(daemons[count], daemons[:count]):.2f}" for count in survivors]
        print(f"{'all see a crash after':24}{', '.join(times)} s")
    finally:
        for daemon in daemons:
            daemon.process.terminate()
            daemon.process.wait()
        newsroom.lab("down")
