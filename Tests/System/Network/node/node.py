"""A member without a listener: it keeps one link, uses multicast, and replicates facts and entries."""

import asyncio
import contextlib
import logging
import random
import secrets
import time
from collections import Counter, deque

import discovery
import keys
import multicast
from google.protobuf.message import DecodeError
from keys import ProtocolError
from link import Link
from replica import Replica, order, validate
from roster import Roster
from store import Store
from wire import MAX_PACKET_ENVELOPE, batches, pb, wall

log = logging.getLogger("node")
TICK = 0.05
FINAL_REFUSALS = (1, 3, 4, 6, 7)
BEFORE_GREETING = ("hello", "facts", "newsroom_key", "refused")
IN_PACKETS = ("entries", "beacons", "plain_acks")


class RefusedError(Exception):
    """The newsroom does not accept this key."""


def echo(record):
    return int.from_bytes(record.signed.signature[:8], "big")


class Node:
    """Runs while it is used as an asynchronous context manager. Without an address, it uses mDNS."""

    def __init__(self, directory, name, code=None, address=None):
        self.store = Store(directory)
        self.key = keys.Key(self.store.seed)
        self.me = self.key.public
        self.names = pb.Names(editor=name, device="python")
        self.address = address
        self.invite_key = None
        if code:
            self.store.newsroom, self.invite_key = keys.parse_invite(code)
        self.newsroom = self.store.newsroom
        self.roster = Roster(self.newsroom)
        self.roster.add(keys.read(self.newsroom, pb.Facts.FromString(self.store.facts).facts, "fact"))
        self.replica = Replica()
        self.instance = pb.Instance(start=self.store.stamp(), nonce=secrets.randbits(64))
        self.version = self.counter = 0
        self.own = {}  # The version of each key that this instance wrote.
        self.unsent = []
        self.beacons = {}  # Each other member's newest beacon, and its time of arrival.
        self.echoes = deque(maxlen=4)
        self.beacon_due = 0
        self.packets = Counter()  # The packets received, by sender.
        self.link = self.udp = self.task = self.newsroom_key = None
        self.synced = False
        for data in self.store.claims.values():
            claim = pb.Claim.FromString(data)
            self.write(b"c" + claim.article.encode(), claim=claim)
        self.write(b"p", presence=pb.Presence(base=self.version + 1, software="python"))

    async def __aenter__(self):
        self.udp = await multicast.listen(multicast.GROUP, self._packet)
        self.task = asyncio.gather(self._connect(), self._tick())
        return self

    async def __aexit__(self, *_):
        self._flush()
        self._publish(beacons=pb.Beacons(beacons=[self.beacon(goodbye=True).signed]))
        self.task.cancel()
        self.udp.close()
        with contextlib.suppress(asyncio.CancelledError):
            await self.task

    def settle(self):
        """Called after entries were merged. A subclass applies the policy here."""

    def on_tick(self) -> None:
        """Called several times a second. A subclass checks its timeouts here."""

    def on_plain_acks(self, sender, message):
        """Called with a member's acknowledgements. A subclass counts them."""

    @property
    def linked(self):
        return self.link is not None and self.link.greeted

    @property
    def period(self):
        return max(1, len(self.roster.members) / 64)

    def others(self):
        return [member for member in self.roster.members if member != self.me]

    def hint(self):
        return self.replica.hint(self.roster.digest())

    def agrees(self):
        """Returns whether the linked peer last reported the same facts and entries."""
        return self.linked and self.link.hint == self.hint()

    # Sending

    def write(self, key, **body):
        self.version += 1
        self.own[key] = self.version
        entry = pb.Entry(
            instance=self.instance,
            version=self.version,
            lamport=self.store.stamp(),
            key=key,
            live=len(self.own),
            live_sum=sum(self.own.values()),
            **body,
        )
        record = self.key.state(self.newsroom, entry=entry)
        self.replica.merge(record)
        self.unsent.append(record.signed)
        self.beacon_due = min(self.beacon_due, time.monotonic() + 0.25)

    def beacon(self, goodbye=False):
        self.counter += 1
        beacon = pb.Beacon(
            instance=self.instance,
            counter=self.counter,
            lamport=self.store.clock,
            version=self.version,
            digest_hint=self.hint(),
            goodbye=goodbye,
            echoes=self.echoes,
            wall=wall(),
        )
        return self.key.state(self.newsroom, beacon=beacon)

    def multicast(self, **message):
        envelope = pb.Envelope(**message)
        if self.newsroom_key and envelope.ByteSize() <= MAX_PACKET_ENVELOPE:
            packet = multicast.seal(self.newsroom, self.newsroom_key, self.me, self.instance, envelope)
            self.udp.sendto(packet, multicast.GROUP)

    def _publish(self, **message):
        if self.linked:
            self.link.send(**message)
        self.multicast(**message)

    def _flush(self):
        if self.linked:
            for batch in batches(self.unsent):
                self._publish(entries=pb.Entries(entries=batch))
            self.unsent = []

    def _send_facts(self, ids=None):
        for batch in batches(self.roster.signed(ids)):
            self.link.send(facts=pb.Facts(facts=batch))

    async def _tick(self):
        while True:
            await asyncio.sleep(TICK)
            now, link = time.monotonic(), self.link
            self.on_tick()
            self._flush()
            if now >= self.beacon_due:
                self.beacon_due = now + self.period * random.uniform(0.9, 1.1)
                self._publish(beacons=pb.Beacons(beacons=[self.beacon().signed]))
            if not self.linked:
                continue
            if now - link.subscribed > 5 * self.period:
                link.subscribed = now
                link.send(beacon_request=pb.BeaconRequest(members=self.others(), follows=True))
            if link.digest_due and now - link.digest_sent > 0.4:
                link.digest_due, link.digest_sent = False, now
                link.send(
                    digest=pb.DigestRequest(digest=self.replica.digest(), facts_digest=self.roster.digest())
                )

    # The link

    async def _connect(self):
        while True:
            try:
                self.link = await Link.dial(self.key, self.address or await discovery.find(self.newsroom))
                self._send_hello()
                while True:
                    self._frame(await self.link.receive())
            except (OSError, EOFError, DecodeError, ProtocolError) as error:
                log.warning("%s: the link ended: %r", self.names.editor, error)
            finally:
                if self.link:
                    self.link.close()
                self.link = None
            await asyncio.sleep(0.5)

    def _send_hello(self):
        tag = keys.hello_tag(self.newsroom, self.me, self.link.peer)
        member = self.me in self.roster.members
        hello = pb.Hello(
            tag=tag,
            instance=self.instance,
            lamport=self.store.clock,
            facts_digest=self.roster.digest(),
            digest_hint=self.hint() if member and self.link.peer in self.roster.members else 0,
            wall=wall(),
            proof=keys.invite_proof(self.invite_key, tag) if self.invite_key and not member else None,
        )
        self.link.send(hello=hello)

    def _refuse(self, reason):
        self.link.send(refused=pb.Refused(reason=reason))
        raise ConnectionAbortedError(f"refused the peer with reason {reason}")

    def _frame(self, envelope):
        kind = envelope.WhichOneof("message")
        log.debug("%s: received %s", self.names.editor, kind)
        if self.link.greeted or kind in BEFORE_GREETING:
            try:
                self._dispatch(self.link.peer, envelope)
            except ProtocolError as error:
                log.warning("%s: dropped an Envelope: %s", self.names.editor, error)
        if (
            not self.link.greeted
            and self.link.hello
            and {self.me, self.link.peer} <= set(self.roster.members)
        ):
            self.link.greeted = self.link.digest_due = True
            self.beacon_due = 0
            if self.link.hello.facts_digest != self.roster.digest():
                self._send_facts()

    def _packet(self, packet, _source):
        with contextlib.suppress(DecodeError, ProtocolError):
            opened = self.newsroom_key and multicast.unseal(
                self.newsroom, self.newsroom_key, self.others(), packet
            )
            if opened and opened[1].WhichOneof("message") in IN_PACKETS:
                self.packets[opened[0]] += 1
                self._dispatch(*opened)

    def _dispatch(self, sender, envelope):
        kind = envelope.WhichOneof("message")
        handler = getattr(self, f"on_{kind}", None)
        if handler:
            handler(sender, getattr(envelope, kind))

    # Receiving: one method for each kind of Envelope

    def on_refused(self, _sender, message):
        error = RefusedError if message.reason in FINAL_REFUSALS else ConnectionRefusedError
        raise error(f"refused with reason {message.reason}")

    def on_hello(self, sender, hello):
        if hello.tag != keys.hello_tag(self.newsroom, sender, self.me):
            self._refuse(1)
        self.link.hello, self.link.hint = hello, hello.digest_hint
        self.store.observe(hello.lamport)
        if self.me in self.roster.members and hello.facts_digest != self.roster.digest():
            self._send_facts(self.roster.members[self.me])

    def on_facts(self, _sender, message):
        if self._add_facts(keys.read(self.newsroom, message.facts, "fact")):
            self.link.subscribed, self.link.digest_due = 0, True
            self.replica.retain({self.me, *self.roster.members})
            self._open_key_box()
            self.settle()
        if self.me not in self.roster.members and self.invite_key and not self.link.greeted:
            self._redeem()

    def _add_facts(self, records):
        if not self.roster.add(records):
            return False
        self.store.observe(*(record.body.lamport for record in records))
        self.store.facts = pb.Facts(facts=self.roster.signed()).SerializeToString()
        self.store.save()
        return True

    def _redeem(self):
        if any(genesis.policy != pb.POLICY_ADVISORY for _, _, genesis in self.roster.select("genesis")):
            raise RefusedError("this node supports only the advisory policy")
        for fact_id, author, invite in self.roster.select("invite"):
            if invite.invite_key == self.invite_key.public and author in self.roster.admins:
                if not any(self.roster.select("member", self.me)):
                    body = keys.redemption(
                        self.newsroom, self.invite_key, fact_id, self.key, self.names, wall()
                    )
                    fact = pb.Fact(lamport=self.store.stamp(), member=body)
                    self._add_facts([self.key.state(self.newsroom, fact=fact)])
                self._send_facts()

    def _open_key_box(self):
        if current := self.roster.rotation():
            author, rotation = current
            for box in rotation.boxes:
                if box.member == self.me:
                    secret = keys.open_box(self.key, self.newsroom, author, rotation.generation, box.sealed)
                    self._adopt(pb.NewsroomKey(generation=rotation.generation, secret=secret))

    def _adopt(self, key):
        if current := self.roster.rotation():
            if (key.generation, keys.sha256(key.secret)) == (current[1].generation, current[1].commitment):
                self.newsroom_key = key
        elif self.newsroom_key is None:
            self.newsroom_key = key

    def on_newsroom_key(self, sender, key):
        for _, _, invite in self.roster.select("invite"):
            mine = self.invite_key and invite.invite_key == self.invite_key.public
            if mine and not set(invite.removals) <= set(self.roster.facts):
                self._refuse(9)
        if sender in self.roster.members:
            self._adopt(key)

    def on_entries(self, _sender, message):
        records = keys.read(self.newsroom, message.entries, "entry")
        for record in records:
            validate(record.body)
        for record in records:
            if record.member != self.me and record.member in self.roster.members:
                self.store.observe(record.body.lamport, record.body.claim.term)
                self.replica.merge(record)
        self.settle()

    def on_deltas(self, sender, message):
        for delta in message.deltas:
            self.on_entries(sender, delta)

    def on_digest(self, _sender, request):
        if request.facts_digest != self.roster.digest():
            self._send_facts()
        for delta in self.replica.deltas(request.digest):
            self.link.send(deltas=pb.Deltas(deltas=[delta]))
            self.link.digest_due = True
        if any(self.replica.lacks(p.member, p.instance, p.version) for p in request.digest):
            self.link.digest_due = True
        elif request.digest:
            self.synced = True

    def on_beacons(self, _sender, message):
        for record in keys.read(self.newsroom, message.beacons, "beacon"):
            member, beacon = record.member, record.body
            old = self.beacons[member][0].body if member in self.beacons else pb.Beacon()
            fresh = (order(beacon.instance), beacon.counter) > (order(old.instance), old.counter)
            if not fresh or member not in self.others():
                continue
            self.beacons[member] = record, time.monotonic() - message.ago / 1000
            self.echoes.append(echo(record))
            self.store.observe(beacon.lamport)
            if self.linked and member == self.link.peer:
                self.link.hint = beacon.digest_hint
                self.synced |= self.agrees()
                self.link.digest_due |= not self.agrees()
            elif self.linked and self.replica.lacks(member, beacon.instance, beacon.version):
                self.link.digest_due = True

    def on_beacon_request(self, _sender, request):
        for member in request.members:
            if member == self.me:
                self.link.send(beacons=pb.Beacons(beacons=[self.beacon().signed]))
            elif member in self.beacons:
                record, arrival = self.beacons[member]
                ago = time.monotonic() - arrival
                if ago < 3 * self.period:
                    self.link.send(beacons=pb.Beacons(beacons=[record.signed], ago=int(ago * 1000)))
