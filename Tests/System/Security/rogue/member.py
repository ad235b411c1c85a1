"""Attacks of a machine that is a member: its daemon has stopped, and the rogue has its key."""
import pathlib
import socket
import time

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

import lan
from peer import MOST, PORT, CutOff, Peer, now, public, wire

BATCH = 120  # entries in a frame


def deafen(editor, host):
    """Says, as a relay may, that an editor is in a later run than all that it will ever begin."""
    peer = Peer.of_this_host()
    last = wire.Instance(start=MOST, nonce=(1 << 64) - 1)
    delta = wire.Delta(member=bytes.fromhex(editor), instance=last)
    link = peer.dial(host)
    link.drain(1)
    link.send(deltas=wire.Deltas(deltas=[delta]))
    link.drain(1)


def drive_clock(*hosts):
    """Says the highest stamp there is in every message that has one."""
    for host in hosts:
        peer = Peer.of_this_host()
        link = peer.dial(host, lamport=MOST)
        link.drain(0.5)
        peer.lamport = MOST - 10
        link.send(entries=wire.Entries(entries=[peer.presence(), peer.claim("high", term=MOST)]))
        link.send(beacons=wire.Beacons(beacons=[peer.beacon(lamport=MOST)]))
        link.drain(1)


def come_back(*hosts):
    """Says all that a removed member still can: that it belongs here, is at work, and has an
    article. It does so over links and by multicast, with the roster and the keys that it knew."""
    peer = Peer.of_this_host()
    words = [
        {"facts": wire.Facts(facts=peer.facts)},
        {"entries": wire.Entries(entries=[peer.presence(), peer.claim("regained", term=99)])},
        {"beacons": wire.Beacons(beacons=[peer.beacon()])},
    ]
    datagrams = lan.Datagrams()
    for word in words[1:]:
        datagrams.send(peer.seal(**word))
    for host in hosts:
        try:
            link = peer.dial(host)
            for word in words:
                link.send(**word)
            link.drain(2)
        except CutOff:
            pass  # the next one may not have heard of the removal


def depose(host, *editors):
    """Removes editors, as an admin may remove members of shorter standing."""
    peer = Peer.of_this_host()
    removals = [
        peer.fact(removal=wire.Removal(member=bytes.fromhex(editor))) for editor in editors
    ]
    link = peer.dial(host)
    link.send(facts=wire.Facts(facts=removals))
    link.drain(2)


def fork(one, other):
    """Gives one number to the claims of two articles, and tells each host of another one."""
    peer = Peer.of_this_host()
    links = [peer.dial(host) for host in (one, other)]
    presence = peer.presence()
    words = [peer.twin().claim(article) for article in ("budget", "derby")]
    for link, word in zip(links, words):
        link.send(entries=wire.Entries(entries=[presence, word]))
    for link in links:
        link.drain(1)


def say_facts(seconds, *hosts):
    """Facts that change nothing: of a key that is nobody's, and of its own."""
    peer = Peer.of_this_host()
    nobody = Peer(peer.newsroom)
    end = time.monotonic() + float(seconds)
    links = [peer.dial(host) for host in hosts]
    while time.monotonic() < end:
        for speaker in (nobody, peer):
            facts = [speaker.fact(grant=wire.Grant(member=Peer(b"").member)) for _ in range(64)]
            for link in links:
                link.send(facts=wire.Facts(facts=facts))
                link.drain(0.01)


def invent_articles(seconds, *hosts):
    """Claims articles that nobody knows, as many as a run may have, and then in another run."""
    flood(seconds, hosts, 8_000)


def shower(seconds, editor, *hosts):
    """Leaves invented articles to an editor, whose hands they are to fill."""
    flood(seconds, hosts, 8_000, released=True, offered_to=bytes.fromhex(editor))


def flood(seconds, hosts, count, **fields):
    """Says so many claims of invented articles in each run, one run after the other."""
    peer = Peer.of_this_host()
    end = time.monotonic() + float(seconds)
    links = [peer.dial(host) for host in hosts]
    while time.monotonic() < end:
        peer.begin(peer.lamport + 1)
        entries = [peer.presence()]
        for number in range(count):
            article = f"made-up-{peer.instance.start}-{number}"
            entries.append(peer.claim(article, title="t" * 200, note="n" * 200, **fields))
            if len(entries) < BATCH and number < count - 1:
                continue
            for link in links:
                link.send(entries=wire.Entries(entries=entries))
                link.drain(0.005)
            entries = []
            if time.monotonic() > end:
                break


def receive_newcomer(home, trick):
    """Plays the newsroom to a newcomer with this home that dials this host, until it is ended: with
    a genesis or an invite of its own, or without the removals that it knows."""
    peer = Peer.of_this_host()
    newcomer = Ed25519PrivateKey.from_private_bytes(pathlib.Path(home, "identity.key").read_bytes())
    server = socket.create_server(("", PORT))
    while True:
        try:
            link = peer.accept(server, public(newcomer))
            link.send(hello=peer.hello(link.receiver))
            for said in link.receive(5):
                if said.HasField("hello"):
                    shown = invitation(peer, said.hello.proof.invite_key, trick)
                    link.send(facts=wire.Facts(facts=shown))
                elif said.HasField("facts"):
                    kept = [fact for fact in peer.facts if not body(fact).HasField("removal")]
                    link.send(facts=wire.Facts(facts=kept))
                    key = wire.NewsroomKey(generation=peer.generation, secret=peer.secret)
                    link.send(newsroom_key=key)
        except OSError:
            pass  # the newcomer has seen enough


def invitation(peer, key, trick):
    """The genesis and the invite of this key, as this peer would have them."""
    genesis = next(fact for fact in peer.facts if body(fact).HasField("genesis"))
    if trick == "genesis":
        statement = wire.Statement(member=peer.member, fact=body(genesis))
        content = statement.SerializeToString()
        genesis = wire.Signed(content=content, signature=peer.key.sign(content))
    if trick == "removal":
        return [genesis, next(fact for fact in peer.facts if body(fact).invite.invite_key == key)]
    invite = wire.Invite(invite_key=key, role=1, expires=now() + 10**9, uses=1)
    return [genesis, peer.fact(invite=invite)]


def body(fact):
    """What a signed fact says."""
    return wire.Statement.FromString(fact.content).fact
