"""How long a take-over takes when the holder saves at once, beside one of a lock without changes."""

import argparse
import importlib
import json
import socket
import threading
import time
from typing import Any

# This module has no type annotations.
newsroom: Any = importlib.import_module("newsroom")


def save_on_yield(holder: Any) -> None:
    """Answers each yield with a save, until the daemon ends."""
    stream = socket.socket(socket.AF_UNIX)
    stream.connect(holder.socket)
    stream.sendall(b"GET /v1/events HTTP/1.1\r\nHost: localhost\r\n\r\n")
    for line in stream.makefile("rb"):
        if line.startswith(b"data: ") and (event := json.loads(line[6:]))["event"] == "yield":
            holder.ask(f"/v1/locks/{event['article']}/saved", {"revision": "1"})


def take_over(holder: Any, taker: Any, article: str, is_unsaved: bool) -> float:
    """Milliseconds from the request until the taker holds the article."""
    path = f"/v1/locks/{article}"
    holder.ask(f"{path}/claim", {"title": article})
    newsroom.wait("the claim is established", lambda: taker.ask(path).get("established"), pause=0.01)
    if is_unsaved:
        holder.ask(f"{path}/changes", {"changes": "unsaved"})
        newsroom.wait("the changes are known", lambda: taker.ask(path).get("changes"), pause=0.01)
    start = time.monotonic()
    lock = taker.ask(f"{path}/take", {"confirmed": True})["lock"]
    while lock["state"] == "pending" or not lock["holder"]["self"]:
        lock = taker.ask(path)
    elapsed = 1000 * (time.monotonic() - start)
    if lock["handover"]["state"] != ("saved" if is_unsaved else "unknown"):
        raise SystemExit(f"bench: the hand-over of {article} is wrong: {lock['handover']['text']}")
    return elapsed


def bench(chosen: argparse.Namespace) -> None:
    print(f"take-overs among 3 hosts, {chosen.claims} of each kind; ms, median / 99 of 100")
    for policy in ("advisory", "quorum"):
        daemons = []
        try:
            newsroom.lab("up", "3")
            daemons = newsroom.found(3, policy)
            threading.Thread(target=save_on_yield, args=(daemons[0],), daemon=True).start()
            for name, is_unsaved in (("nothing reported", False), ("unsaved, prompt save", True)):
                times = [
                    take_over(daemons[0], daemons[1], f"story-{is_unsaved}-{number}", is_unsaved)
                    for number in range(chosen.claims)
                ]
                median, slow = (newsroom.percentile(times, part) for part in (0.5, 0.99))
                print(f"{policy:10}{name:22}{median:.1f} / {slow:.1f}")
        finally:
            for daemon in daemons:
                daemon.process.terminate()
                daemon.process.wait()
            newsroom.lab("down")
