"""What anybody can do on the LAN without a key: hear frames, and send datagrams."""
import socket
import struct
import time

GROUPS = ("239.255.66.76", "ff02::42:4c")
PORT = 7947
ALL_PROTOCOLS = 3


def frames(seconds=None):
    """The Ethernet frames that pass this host's card from now on, both ways, for a time."""
    ear = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(ALL_PROTOCOLS))
    ear.bind(("eth0", 0))
    end = None if seconds is None else time.monotonic() + seconds

    def heard():
        while end is None or time.monotonic() < end:
            ear.settimeout(None if end is None else max(0.01, end - time.monotonic()))
            try:
                yield ear.recv(65_536)
            except TimeoutError:
                return

    return heard()


def datagram(frame):
    """What a frame of the daemons' multicast over IPv4 carries; None of any other frame."""
    if frame[12:14] != b"\x08\x00" or frame[23] != socket.IPPROTO_UDP:
        return None
    start = 14 + 4 * (frame[14] & 15)
    port, length = struct.unpack(">HH", frame[start + 2 : start + 6])
    return frame[start + 8 : start + length] if port == PORT else None


class Datagrams:
    """Sends to both multicast groups, and to hosts by name."""

    def __init__(self, *hosts):
        self.four = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.six = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
        self.card = socket.if_nametoindex("eth0")
        self.hosts = hosts
        self.sent = 0

    def send(self, packet):
        for host in (GROUPS[0], *self.hosts):
            self.four.sendto(packet, (host, PORT))
        self.six.sendto(packet, (GROUPS[1], PORT, 0, self.card))
        self.sent += 1
        if self.sent % 50 == 0:
            time.sleep(0.01)  # or the kernel drops what the daemon should


def announce(service, address, port, text):
    """A service of byline's type as mDNS answers nobody asked for (RFC 6762, RFC 6763)."""

    def name(*labels):
        return b"".join(bytes([len(label)]) + label.encode() for label in labels) + bytes(1)

    def record(owner, kind, data, unique=0x8000):
        return owner + struct.pack(">HHIH", kind, unique | 1, 120, len(data)) + data

    kind = ("_byline", "_tcp", "local")
    instance, host = name(service, *kind), name(service, "local")
    records = [
        record(name(*kind), 12, instance, unique=0),
        record(instance, 33, struct.pack(">HHH", 0, 0, port) + host),
        record(instance, 16, b"".join(bytes([len(each)]) + each.encode() for each in text)),
        record(host, 1, socket.inet_aton(address)),
    ]
    sender = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    sender.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    sender.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_TTL, 255)
    # Answers from another port are none.
    sender.bind(("", 5353))
    head = struct.pack(">HHHHHH", 0, 0x8400, 0, len(records), 0, 0)
    sender.sendto(head + b"".join(records), ("224.0.0.251", 5353))
    sender.close()
