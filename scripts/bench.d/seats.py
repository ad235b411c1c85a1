"""How soon a sleeping seat is live, and the memory of a host's seats while they are active and absent."""

import argparse
import http.client
import importlib
import json
import os
import ssl
import threading
import time
from pathlib import Path
from types import SimpleNamespace
from typing import Any

# This module has no type annotations.
newsroom: Any = importlib.import_module("newsroom")

SEATS = 32
ADDRESS, PORT = "10.77.0.1", 7958
GUEST_HOST = 3
# New daemons still build their links and sync.
SETTLE_SECONDS = 20
SAMPLE_SECONDS = 10


class Guest:
    """A browser on a host without Byline."""

    def __init__(self, link: str) -> None:
        self.token = ""
        self.token = json.load(self.send("/v1/board/token", {"code": link.partition("#code=")[2]}))["token"]

    def send(self, path: str, body: object = None) -> http.client.HTTPResponse:
        # The gateway has made its own certificate.
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        connection = http.client.HTTPSConnection(ADDRESS, PORT, timeout=60, context=context)
        newsroom.inside(GUEST_HOST, connection.connect)
        headers = {"Content-Type": "application/json", "Accept": "text/event-stream; heartbeat=1"}
        if self.token:
            headers["Authorization"] = f"Bearer {self.token}"
        text = None if body is None else json.dumps(body)
        connection.request("POST" if text else "GET", path, text, headers)
        response = connection.getresponse()
        if response.status != 200:
            raise SystemExit(f"bench: {path} answers {response.status}: {response.read().decode()}")
        return response

    def open_page(self, leaving: threading.Event) -> float:
        """Returns the seconds until the stream says that the seat is connected to the newsroom."""
        start = time.monotonic()
        stream = self.send("/v1/events")
        for line in stream:
            event = json.loads(line[6:]) if line.startswith(b"data: ") else {}
            if event.get("daemon", {}).get("connectivity") == "connected":
                break
        else:
            raise SystemExit("bench: a seat's stream ended before the seat was connected")

        def stay() -> None:
            with stream:
                while stream.readline() and not leaving.is_set():
                    pass

        threading.Thread(target=stay, daemon=True).start()
        return time.monotonic() - start


def private_mib(pids: list[int]) -> float:
    processes = [SimpleNamespace(pid=pid) for pid in pids]
    return float(sum(newsroom.memory_mib(process, "Private_Dirty") for process in processes))


def processor_seconds(pids: list[int]) -> float:
    """User and system time, including that of threads that have ended."""
    fields = [Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split() for pid in pids]
    return sum(int(one[11]) + int(one[12]) for one in fields) / os.sysconf("SC_CLK_TCK")


def children_of(pid: int) -> list[int]:
    lists = Path(f"/proc/{pid}/task").glob("*/children")
    return [int(child) for children in lists for child in children.read_text().split()]


def measure(host: Any, colleague: Any) -> None:
    newsroom.on(1, "byline", "seats", "enable", "--url", f"https://{ADDRESS}:{PORT}")
    newsroom.wait("the gateway runs", lambda: host.ask("/v1/seats").get("pid"))
    gateway = host.ask("/v1/seats")["pid"]
    guests = [Guest(host.ask("/v1/seats/add", {"name": f"Guest {n}"})["url"]) for n in range(SEATS)]

    def are_asleep() -> bool:
        return all(seat["state"] == "asleep" for seat in host.ask("/v1/seats")["seats"])

    def print_memory(name: str) -> None:
        daemons = children_of(gateway)
        print(
            f"{name:30}{len(daemons)} daemons with {private_mib(daemons):.0f} MiB of private memory; "
            f"the gateway has {private_mib([gateway]):.0f} MiB"
        )

    newsroom.wait("all seats sleep", are_asleep, limit=120)
    leaving = threading.Event()
    times = [guest.open_page(leaving) for guest in guests]
    print(f"{SEATS} seats that wake one after another; seconds, first / median / slowest")
    print(f"{'live':30}{times[0]:.2f} / {newsroom.percentile(times, 0.5):.2f} / {max(times):.2f}")
    newsroom.wait("a colleague sees all guests", lambda: colleague.present() == SEATS + 2)
    time.sleep(SETTLE_SECONDS)
    pids = [gateway, *children_of(gateway)]
    before = processor_seconds(pids)
    time.sleep(SAMPLE_SECONDS)
    print(f"{'active, and idle':30}{(processor_seconds(pids) - before) / SAMPLE_SECONDS:.0%} of one core")
    print_memory("active")
    leaving.set()
    seconds = newsroom.wait("all seats sleep again", are_asleep, limit=120)
    print_memory(f"{seconds:.0f} s after the last page")


def bench(chosen: argparse.Namespace) -> None:
    try:
        newsroom.lab("up", str(GUEST_HOST))
        measure(*newsroom.found(2))
    finally:
        newsroom.lab("down")
