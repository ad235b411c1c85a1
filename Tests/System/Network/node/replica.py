"""Every member's entries: merging, digests and deltas."""

import re

from keys import ProtocolError
from wire import batches, pb

WORD = 2**64
MAX_ANSWER = 2_000
CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f]")


def order(instance):
    return instance.start, instance.nonce


def validate(entry):
    """Rejects an invalid claim. Other bodies are stored without interpretation."""
    if entry.HasField("claim"):
        claim = entry.claim
        texts = (claim.article, claim.title, claim.note, claim.reason, claim.desk, claim.agent)
        if entry.key != b"c" + claim.article.encode() or claim.term == 0 or claim.lamport > entry.lamport:
            raise ProtocolError("a claim has a wrong key, term or stamp")
        if not claim.article or any(len(text.encode()) > 256 or CONTROL.search(text) for text in texts):
            raise ProtocolError("a claim has an invalid text")


def mark(record):
    signature = record.signed.signature
    return int.from_bytes(signature[:8], "little") ^ int.from_bytes(signature[32:40], "little")


def mix(h, words):
    for word in words:
        p = ((h ^ word) + 0x9E3779B97F4A7C15) * 0xBF58476D1CE4E5B9 % WORD
        h = p ^ p >> 27
    return h


def words(data):
    return [int.from_bytes(data[i : i + 8], "big") for i in range(0, 32, 8)]


class Log:
    """The newest entry of each key, for one instance of one member."""

    def __init__(self, instance):
        self.instance = instance
        self.entries = {}
        self.seen = set()  # Only the versions above `version`.
        self.version = self.floor = 0
        self.top = pb.Entry()  # The stored entry with the highest version.
        self.sum = 0  # The sum of the stored entries' versions.

    def merge(self, record):
        entry = record.body
        if entry.version <= self.floor:
            return
        self.seen.add(entry.version)
        old = self.entries.get(entry.key)
        if old is None or (entry.version, -mark(record)) > (old.body.version, -mark(old)):
            self.entries[entry.key] = record
            self.sum += entry.version - (old.body.version if old else 0)
            if entry.version >= self.top.version:
                self.top = entry
            if entry.presence.floor > self.floor:
                self.floor = entry.presence.floor
                self.entries = {key: r for key, r in self.entries.items() if r.body.version > self.floor}
                self.sum = sum(r.body.version for r in self.entries.values())
        self.version = max(self.version, self.floor)
        if (len(self.entries), self.sum) == (self.top.live, self.top.live_sum):
            self.version = self.top.version
        while self.version + 1 in self.seen:
            self.version += 1
        self.seen = {version for version in self.seen if version > self.version}

    def presence(self):
        return self.entries[b"p"].body.presence if b"p" in self.entries else None

    def complete(self):
        return self.presence() is not None and self.version >= self.presence().base

    def content(self):
        return 0 if self.seen else sum(map(mark, self.entries.values())) % WORD


class Replica:
    def __init__(self):
        self.newest = {}  # Each member's newest log, which the digest reports.
        self.effective = {}  # Each member's newest log with a complete first batch.

    def merge(self, record):
        log = self.newest.get(record.member)
        if log is None or order(record.body.instance) > order(log.instance):
            log = self.newest[record.member] = Log(record.body.instance)
        if record.body.instance == log.instance:
            log.merge(record)
            if log.complete():
                self.effective[record.member] = log

    def retain(self, members):
        for logs in (self.newest, self.effective):
            for member in set(logs) - set(members):
                del logs[member]

    def claims(self, article):
        """Returns the article's claims by member."""
        key = b"c" + article.encode()
        entries = {
            member: log.entries[key].body for member, log in self.effective.items() if key in log.entries
        }
        return {member: entry.claim for member, entry in entries.items() if entry.HasField("claim")}

    def articles(self):
        entries = (record.body for log in self.effective.values() for record in log.entries.values())
        return {entry.claim.article for entry in entries if entry.HasField("claim")}

    def forgotten(self):
        return {member: log.presence().forgotten for member, log in self.effective.items()}

    def digest(self):
        return [
            pb.Progress(member=member, instance=log.instance, version=log.version, content=log.content())
            for member, log in sorted(self.newest.items())
        ]

    def hint(self, facts_digest):
        total = sum(
            mix(0, [*words(p.member), *order(p.instance), p.version, p.content]) for p in self.digest()
        )
        return mix(total % WORD, words(facts_digest))

    def lacks(self, member, instance, version):
        log = self.newest.get(member)
        return log is None or (order(log.instance), log.version) < (order(instance), version)

    def deltas(self, digest):
        """Yields the Deltas that answer a peer's digest. Each fits in a frame."""
        known = {progress.member: progress for progress in digest}
        room = MAX_ANSWER
        for member, log in self.newest.items():
            peer = known.get(member, pb.Progress())
            if order(peer.instance) > order(log.instance):
                continue
            start = peer.version if peer.instance == log.instance else 0
            if start == log.version and peer.content and log.content() not in (0, peer.content):
                start = 0
            records = sorted(log.entries.values(), key=lambda record: record.body.version)
            records = [record for record in records if record.body.version > start]
            sent = 0
            for batch in batches(record.signed for record in records[:room]):
                sent += len(batch)
                end = max(start, log.version) if sent == len(records) else records[sent - 1].body.version
                yield pb.Delta(
                    member=member, instance=log.instance, up_to=end, entries=batch, **{"from": start}
                )
                start = end
            room -= sent
