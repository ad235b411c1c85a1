"""Fills a stopped daemon's journal with tenures, as rows of its table `changes`.

The signatures are random bytes: a daemon verifies a change before it stores it, and not when it reads it.
"""

import contextlib
import random
import sqlite3
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

from google.protobuf import descriptor_pb2, message_factory

DAY_MS = 86_400_000
# Within the 90 days for which a daemon keeps changes.
SPAN_MS = 85 * DAY_MS
TENURE_MS = 20 * 60_000
DESKS = ("politics", "sport", "culture", "business", "local")
# Only the oldest articles have this desk, so a query cannot find it among the newest changes.
OLD_DESK = "election"
TENURES_PER_ARTICLE = 5
# So many articles take turns, so that the tenures of each do not overlap.
OPEN_ARTICLES = 40
# `held` and `certified` of a claim, its establishment and its release.
CHANGES = ((True, False), (True, True), (False, True))
INSERT = """
    INSERT INTO changes (article, lamport, member, held, certified, learned, content, signature, mark)
    VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)"""


class Tenure(NamedTuple):
    article: str
    term: int
    desk: str
    member: bytes
    since_ms: int


def plan(count: int, members: list[bytes], now_ms: int) -> list[Tenure]:
    """Spreads tenures evenly over the members and the time, the oldest first."""
    tenures = []
    for number in range(count):
        turn, place = divmod(number, OPEN_ARTICLES)
        batch, term = divmod(turn, TENURES_PER_ARTICLE)
        tenures.append(Tenure(
            article=f"story-{batch * OPEN_ARTICLES + place:06d}", term=term + 1,
            desk=DESKS[place % len(DESKS)] if batch else OLD_DESK,
            member=members[(place + turn) % len(members)],
            since_ms=now_ms - TENURE_MS - SPAN_MS * (count - number) // count))
    return tenures


def plan_busy(article: str, count: int, members: list[bytes], now_ms: int) -> list[Tenure]:
    """Like `plan`, but all tenures are of one article."""
    return [
        tenure._replace(article=article, term=term)
        for term, tenure in enumerate(plan(count, members, now_ms), start=1)]


def statement_class() -> Any:
    folder = Path(__file__).resolve().parents[2] / "Sources/Daemon/Wire"
    command = ["/usr/bin/protoc", "--descriptor_set_out=/dev/stdout", f"-I{folder}", "byline.proto"]
    files = descriptor_pb2.FileDescriptorSet.FromString(subprocess.check_output(command)).file
    return message_factory.GetMessages(files)["byline.v1.Statement"]


def rows(newsroom: bytes, tenures: list[Tenure]) -> Iterator[tuple[bytes | int, ...]]:
    statement, generator = statement_class(), random.Random(0)
    for number, tenure in enumerate(tenures, start=1):
        token, article = number * len(CHANGES), tenure.article.encode()
        for stamp, (is_held, is_established) in enumerate(CHANGES, start=token):
            claim = dict(
                article=tenure.article, term=tenure.term, lamport=token, desk=tenure.desk,
                title=f"The headline of {tenure.article}", since=tenure.since_ms,
                released=not is_held, established=is_established)
            entry = dict(
                instance=dict(start=1, nonce=1), version=stamp, lamport=stamp, key=b"c" + article,
                claim=claim, live=1, live_sum=stamp)
            content = statement(newsroom=newsroom, member=tenure.member, entry=entry).SerializeToString()
            learned = tenure.since_ms + (0 if is_held else TENURE_MS)
            signature, mark = generator.randbytes(64), generator.getrandbits(63)
            yield article, token, tenure.member, is_held, is_established, learned, content, signature, mark


def fill(home: Path, newsroom: bytes, tenures: list[Tenure]) -> None:
    with contextlib.closing(sqlite3.connect(home / "journal.sqlite")) as database, database:
        database.executemany(INSERT, rows(newsroom, tenures))
