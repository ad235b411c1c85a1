"""How soon three daemons that start together see each other."""

import argparse
import importlib
import os
import statistics
import time
from typing import Any

# This module has no type annotations.
newsroom: Any = importlib.import_module("newsroom")

HOSTS = 3
RUNS = 5
# The hosts that run avahi-daemon; the others use the daemon's own responder.
AVAHI_HOSTS = {"embedded mDNS": "none", "two with avahi-daemon": "1,2"}


def stop(daemons: list[Any]) -> None:
    for daemon in daemons:
        daemon.process.terminate()
        daemon.process.wait()


def meet(avahi_hosts: str) -> float:
    """Seconds from starting the daemons of a new newsroom until each shows all members as here."""
    daemons = []
    try:
        newsroom.lab("up", str(HOSTS), "--avahi", avahi_hosts)
        daemons = newsroom.found(1)
        for number in range(2, HOSTS + 1):
            code = daemons[0].ask("/v1/invites", {})["code"]
            newsroom.on(number, "byline", "join", "-", "--name", f"Editor {number}", said=code)
        stop(daemons)
        start = time.monotonic()
        daemons = [newsroom.Daemon(number) for number in range(1, HOSTS + 1)]
        newsroom.wait("all meet", lambda: all(daemon.present() == HOSTS for daemon in daemons), pause=0.02)
        return time.monotonic() - start
    finally:
        stop(daemons)
        newsroom.lab("down")


def bench(_chosen: argparse.Namespace) -> None:
    print(f"From the start of {HOSTS} daemons until all meet; {RUNS} runs on {os.cpu_count()} CPUs")
    for name, avahi_hosts in AVAHI_HOSTS.items():
        times = [meet(avahi_hosts) for _ in range(RUNS)]
        print(f"{name:24}median {statistics.median(times):.2f} s, slowest {max(times):.2f} s")
