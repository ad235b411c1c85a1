"""How long a daemon's loop is held while every stated limit is full."""

import argparse
import contextlib
import http.client
import importlib
import json
import multiprocessing
import os
import selectors
import socket
import time
from collections.abc import Callable, Iterator
from typing import Any

# This module has no type annotations.
newsroom: Any = importlib.import_module("newsroom")

LOCKS = 4096
WAITS = 512
NOTICES = 1024
CHANGES = 25_000
# The limit is 128 streams. The others are for snapshots.
STREAMS = 120
SESSIONS = 1024
BATCH = 16
# 64 of them fill a member's window, and each has as many values as its size allows.
PAYLOAD = [{"id": number, "by": "ada", "seen": True, "n": [1, 2]} for number in range(340)]
CONTEXT = [{"a": number} for number in range(100)]
READS = ("locks", "presence", "actions", "status", "notices", "history", "history?page=first", "members",
         "links", "devtools", "locks/one-1/why")
PROBE_PAUSE_S = 0.002


class Client:
    """One open connection to a daemon."""

    def __init__(self, path: str) -> None:
        self.connection = http.client.HTTPConnection("localhost")
        self.connection.sock = connect(path)

    def ask(self, path: str, body: object = None, method: str = "", expecting: int = 200) -> bytes:
        content = None if body is None else json.dumps(body)
        self.connection.request(method or ("GET" if body is None else "POST"), path, content,
                                {"Content-Type": "application/json"})
        response = self.connection.getresponse()
        answer = response.read()
        if response.status not in (expecting, 202):
            raise SystemExit(f"bench: {path} has status {response.status}: {answer[:300]!r}")
        return answer


def connect(path: str) -> socket.socket:
    connection = socket.socket(socket.AF_UNIX)
    connection.connect(path)
    return connection


def stream(path: str, query: str = "") -> socket.socket:
    """Subscribes, and returns after the snapshot."""
    connection = connect(path)
    connection.sendall(f"GET /v1/events{query} HTTP/1.1\r\nHost: localhost\r\n\r\n".encode())
    tail = b""
    while b"\nid: " not in tail:
        data = connection.recv(1 << 20)
        if not data or data.startswith(b"HTTP/1.1 4"):
            raise SystemExit(f"bench: no stream for {query[:60]}: {data[:400]!r}")
        tail = tail[-8:] + data
    return connection


def drain(streams: list[socket.socket]) -> None:
    """Reads the streams, as their programs would."""
    selector = selectors.DefaultSelector()
    for connection in streams:
        selector.register(connection, selectors.EVENT_READ)
    while True:
        for key, _ in selector.select():
            if not os.read(key.fd, 1 << 20):
                selector.unregister(key.fd)


def keep_session(path: str, name: str) -> None:
    """Holds a session. A flood of events ends every stream, so it subscribes again, as a program would."""
    with contextlib.suppress(OSError):
        while True:
            with stream(path, f"?type=none&sessions={name}") as connection:
                while connection.recv(1 << 20):
                    pass


def probe(path: str, longest: Any) -> None:
    """Records the slowest answer to a request that only waits for the loop."""
    os.nice(-10)
    while True:
        with contextlib.suppress(OSError, http.client.HTTPException):
            client = Client(path)
            while True:
                start = time.monotonic()
                client.ask("/v1/locks/nothing", expecting=404)
                longest.value = max(longest.value, time.monotonic() - start)
                time.sleep(PROBE_PAUSE_S)
        time.sleep(0.1)


class Office:
    """Three daemons, each with a probe."""

    def __init__(self) -> None:
        self.daemons = newsroom.found(3)
        self.longest = [multiprocessing.Value("d") for _ in self.daemons]
        self.helpers: list[multiprocessing.Process] = []
        self.worst = 0.0
        for daemon, longest in zip(self.daemons, self.longest, strict=True):
            self.run(probe, daemon.socket, longest)

    def run(self, work: Callable[..., None], *arguments: object) -> None:
        self.helpers.append(multiprocessing.Process(target=work, args=arguments, daemon=True))
        self.helpers[-1].start()

    def client(self, number: int) -> Client:
        return Client(self.daemons[number - 1].socket)

    def agree(self, locks: int) -> None:
        newsroom.wait(f"all know {locks} locks", lambda: all(one.locks() == locks for one in self.daemons),
                      limit=300, pause=0.5)

    @contextlib.contextmanager
    def step(self, name: str) -> Iterator[None]:
        for longest in self.longest:
            longest.value = 0
        start = time.monotonic()
        yield
        seconds = time.monotonic() - start
        # The work that follows an answer, such as acks, belongs to its step.
        time.sleep(1.5)
        holds = [1000 * longest.value for longest in self.longest]
        self.worst = max(self.worst, *holds)
        memory = max(newsroom.memory_mib(daemon.process) for daemon in self.daemons)
        print(f"{name:42}{seconds:7.1f} " + "".join(f"{hold:7.0f}" for hold in holds) + f"{memory:9.0f}",
              flush=True)


def batches(name: str, count: int) -> list[list[str]]:
    return [[f"{name}-{start + number}" for number in range(BATCH)] for start in range(0, count, BATCH)]


def session(number: int) -> str:
    return f"{number + 1:032x}"


def fill(office: Office) -> None:
    first, second, third = (office.daemons[index].socket for index in range(3))
    with office.step(f"{STREAMS} subscribers, {SESSIONS} sessions"):
        lists = [",".join(map(session, range(start, SESSIONS, STREAMS))) for start in range(STREAMS)]
        streams = [stream(first, f"?sessions={sessions}") for sessions in lists]
        office.run(drain, streams)
        office.run(keep_session, second, session(0))
    # This comes first: a claim is refused while its session's stream is being replaced.
    with office.step(f"{LOCKS} claims in one session"):
        client = office.client(2)
        for articles in batches("two", LOCKS):
            client.ask("/v1/batch/claim", {"articles": articles, "session": session(0)})
        office.agree(LOCKS)
    with office.step(f"{LOCKS} claims with a context"):
        client = office.client(1)
        for number in range(LOCKS):
            client.ask(f"/v1/locks/one-{number}/claim", {"context": CONTEXT, "title": "t" * 256})
        office.agree(2 * LOCKS)
    with office.step("three full windows of actions"):
        for number in (1, 2, 3):
            client = office.client(number)
            for _ in range(64):
                client.ask("/v1/actions", {"type": "cms/seen", "payload": PAYLOAD})
    with office.step(f"{WAITS} places in line"):
        client = office.client(3)
        for number in range(WAITS):
            client.ask(f"/v1/locks/one-{number}/wait", {})
    with office.step(f"{NOTICES} notices of a take-over"):
        client = Client(third)
        for number in range(NOTICES):
            client.ask(f"/v1/locks/two-{number}/take", {"confirmed": True, "now": True})


def read(office: Office) -> None:
    with office.step("every reading route"):
        for number in (1, 2, 3):
            for path in (*(f"/v1/{route}" for route in READS), "/metrics"):
                office.client(number).ask(path)
    with office.step("snapshots"):
        for daemon in office.daemons:
            stream(daemon.socket).close()
    with office.step("a restart of host 3"):
        # Its own probe would only measure the start.
        office.helpers[2].terminate()
        office.daemons[2].process.kill()
        office.daemons[2].process.wait()
        office.longest[2] = multiprocessing.Value("d")
        office.daemons[2] = newsroom.Daemon(3)
        office.agree(2 * LOCKS)
        office.run(probe, office.daemons[2].socket, office.longest[2])
        time.sleep(5)


def empty(office: Office) -> None:
    with office.step("the end of that session"):
        office.client(2).ask(f"/v1/sessions/{session(0)}", method="DELETE")
        office.agree(LOCKS + NOTICES)
    with office.step("release --all"):
        newsroom.on(1, "byline", "release", "--all")
        office.agree(NOTICES + WAITS)
    with office.step(f"{CHANGES} changes in the history"):
        client = office.client(1)
        # A tenure has three changes.
        for articles in batches("more", CHANGES // 3 - LOCKS):
            client.ask("/v1/batch/claim", {"articles": articles})
            client.ask("/v1/batch/release", {"articles": articles})
    with office.step("history --csv"):
        newsroom.on(1, "byline", "history", "--csv")


def bench(chosen: argparse.Namespace) -> None:
    newsroom.lab("up", "3")
    try:
        office = Office()
        print(f"{'':42}{'took, s':>8}  longest hold of each loop, ms; memory, MiB")
        fill(office)
        read(office)
        empty(office)
        print(f"longest hold: {office.worst:.0f} ms")
    finally:
        newsroom.lab("down")
