"""Attacks of somebody on the LAN who is no member. Random choices come from the seed given."""
import collections
import hashlib
import os
import pathlib
import random
import signal
import socket
import struct
import sys
import threading
import time

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

import lan
from peer import MOST, Peer, wire


def noise(seed, *hosts):
    """Datagrams of random bytes, of every kind of length."""
    random.seed(seed)
    datagrams = lan.Datagrams(*hosts)
    for _ in range(600):
        size = random.choice((0, 1, 2, 16, 64, 300, 1199, 1200, 1201, 1472))
        datagrams.send(random.randbytes(size))


def altered_packets(seed, *hosts):
    """Real packets again: as they were, cut at every length, and with a bit flipped in each byte."""
    random.seed(seed)
    datagrams = lan.Datagrams(*hosts)
    heard = [packet for frame in lan.frames(3) if (packet := lan.datagram(frame))]
    for packet in heard[:6]:
        datagrams.send(packet)
        for length in range(len(packet)):
            datagrams.send(packet[:length])
        for index in range(len(packet)):
            altered = bytearray(packet)
            altered[index] ^= 1 << random.randrange(8)
            datagrams.send(bytes(altered))


def nonsense_over_tcp(seed, *hosts):
    """Clients that speak nonsense, half a TLS greeting, plain HTTP, a huge frame, or nothing."""
    random.seed(seed)
    greeting = bytes.fromhex("16030100c8010000c40303") + random.randbytes(40)
    words = [b"", b"\n" * 4096, b"GET / HTTP/1.1\r\nHost: x\r\n\r\n", greeting, greeting[:7]]
    words += [b"\xff" * 65536, b"\x00" * 4, b"\x7f\xff\xff\xff" + b"a" * 100_000]
    words += [random.randbytes(random.randrange(1, 5000)) for _ in range(40)]
    clients = []
    for host in hosts:
        for word in words + 60 * [b""]:
            clients.append(socket.create_connection((host, lan.PORT), timeout=5))
            try:
                clients[-1].sendall(word)
            except OSError:
                pass  # the daemon has cut it off, as it should
    time.sleep(1)


def record(path):
    """Writes the frames that pass this host's card to a file, each after its length, until
    SIGTERM."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    frames = lan.frames()
    with open(path, "wb", buffering=0) as file:
        for frame in frames:
            file.write(struct.pack(">I", len(frame)) + frame)


def replay(path, source):
    """Sends a host's recorded multicast again, frame by frame as it was, as if from that host."""
    recorded = pathlib.Path(path).read_bytes()
    card = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
    card.bind(("eth0", 0))
    own, sent = card.getsockname()[4], 0
    while recorded:
        length = struct.unpack(">I", recorded[:4])[0]
        frame, recorded = recorded[4 : 4 + length], recorded[4 + length :]
        if lan.datagram(frame) and frame[26:30] == socket.inet_aton(source):
            # The switch goes by the card's address, and would send that host's own traffic here.
            # A checksum is for the card to fill in; 0 means none.
            udp = 14 + 4 * (frame[14] & 15)
            card.send(frame[:6] + own + frame[12 : udp + 6] + bytes(2) + frame[udp + 8 :])
            sent += 1
            time.sleep(0.002)
    assert sent > 0, f"nothing of {source} was recorded"
    print(sent)


def flood(newsroom, host):
    """Facts of a throw-away key over many links, each opened again when it ends, until SIGTERM."""
    signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
    peer = Peer(bytes.fromhex(newsroom))
    facts = wire.Facts(facts=[peer.fact(invite=peer.invite(role=1, uses=1)) for _ in range(16)])

    def talk():
        while True:
            try:
                link = peer.dial(host)
                while True:
                    link.send(facts=facts)
            except OSError:
                time.sleep(0.01)  # turned away, as it should be

    for _ in range(8):
        threading.Thread(target=talk, daemon=True).start()
    signal.pause()


def guess(newsroom, *hosts):
    """Says that it holds an invite that nobody made, and hears no fact for it."""
    for host in hosts:
        for _ in range(20):
            link = Peer(bytes.fromhex(newsroom)).dial(host, invite=Ed25519PrivateKey.generate())
            heard = [said.WhichOneof("message") for said in link.receive(0.5)]
            assert "facts" not in heard, heard


def announce(newsroom, *addresses):
    """Hundreds of daemons of the newsroom that do not exist, at these addresses, by mDNS."""
    newsroom = hashlib.sha256(b"byline newsroom tag" + bytes.fromhex(newsroom)).hexdigest()[:16]
    for number in range(500):
        text = ["v=1", f"n={newsroom}", f"m={os.urandom(8).hex()}"]
        lan.announce(f"made-up-{number}", addresses[number % len(addresses)], 1000 + number, text)
        time.sleep(0.002)


def forge(newsroom, editor, *hosts):
    """Says over links, as a stranger who knows the newsroom's id and an editor's key, all that
    would change something if it came from that editor."""
    editor = bytes.fromhex(editor)
    for host in hosts:
        peer = Peer(bytes.fromhex(newsroom), start=MOST // 2)
        link = peer.dial(host)
        entries = [peer.presence(), peer.claim("stolen")]
        entries += [peer.claim(article, author=editor, term=9) for article in ("kept", "stolen")]
        facts = [
            peer.fact(invite=peer.invite(role=2, uses=9)),
            peer.fact(grant=wire.Grant(member=peer.member)),
            peer.fact(removal=wire.Removal(member=editor)),
        ]
        run = wire.Instance(start=MOST, nonce=1)
        words = [
            {"entries": wire.Entries(entries=entries)},
            {"beacons": wire.Beacons(beacons=[peer.beacon(), peer.beacon(editor, lamport=MOST)])},
            {"deltas": wire.Deltas(deltas=[wire.Delta(member=editor, instance=run)])},
            {"newsroom_key": wire.NewsroomKey(generation=9, secret=os.urandom(32))},
            {"facts": wire.Facts(facts=facts)},
        ]
        for word in words:
            link.send(**word)
        # The daemon reads all before it sees the end.
        link.drain(2)


def crowd(seconds, *hosts):
    """Opens connections and says nothing, so that no place to greet a daemon stays free."""
    end = time.monotonic() + float(seconds)
    held = collections.deque(maxlen=400)
    while time.monotonic() < end:
        for host in hosts:
            try:
                held.append(socket.create_connection((host, lan.PORT), timeout=0.2))
            except OSError:
                pass  # the daemon's queue is full, as it should be
        time.sleep(0.002)


def spoil_checksums():
    """Datagrams whose UDP checksum is wrong, as a bad cable makes them."""
    card = socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_UDP)
    for size in range(100):
        head = struct.pack(">HHHH", lan.PORT, lan.PORT, 8 + size, 0xBAD)
        card.sendto(head + bytes(size), (lan.GROUPS[0], 0))
        time.sleep(0.005)
