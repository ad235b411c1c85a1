"""Finds a newsroom's daemon by mDNS."""

import asyncio
import contextlib
import struct

import multicast
from keys import newsroom_tag

GROUP = ("224.0.0.251", 5353)
SERVICE = (b"_byline", b"_tcp", b"local")
PTR, TXT, SRV = 12, 16, 33
QUERY = (
    struct.pack(">6H", 0, 0, 1, 0, 0, 0)
    + b"".join(bytes([len(label)]) + label for label in SERVICE)
    + struct.pack(">BHH", 0, PTR, 1)
)


def _name(packet, offset):
    """Returns the labels of a possibly compressed name, and the offset after it."""
    labels, end = [], None
    for _ in range(255):
        size = packet[offset]
        if size == 0:
            return tuple(labels), end or offset + 1
        if size >= 0xC0:
            end = end or offset + 2
            offset = (size & 0x3F) << 8 | packet[offset + 1]
        else:
            labels.append(packet[offset + 1 : offset + 1 + size])
            offset += 1 + size
    raise ValueError("a name has a loop")


def _strings(data):
    while data:
        yield data[1 : 1 + data[0]]
        data = data[1 + data[0] :]


def _ports(packet, wanted):
    """Returns the ports of the services in a response that have all the wanted TXT strings."""
    _, flags, questions, *counts = struct.unpack_from(">6H", packet)
    offset, ports, matches = 12, {}, set()
    for _ in range(questions):
        offset = _name(packet, offset)[1] + 4
    for _ in range(sum(counts) if flags & 0x8000 else 0):
        name, offset = _name(packet, offset)
        kind, _, lifetime, size = struct.unpack_from(">HHIH", packet, offset)
        data = packet[offset + 10 : offset + 10 + size]
        offset += 10 + size
        if name[1:] != SERVICE or lifetime == 0:
            continue
        if kind == SRV:
            ports[name] = int.from_bytes(data[4:6], "big")
        elif kind == TXT and wanted <= set(_strings(data)):
            matches.add(name)
    return [port for name, port in ports.items() if name in matches]


async def find(newsroom):
    """Asks every second until a daemon of the newsroom answers, and returns its host and port."""
    wanted = {b"v=1", b"n=" + newsroom_tag(newsroom).hex().encode()}
    found = asyncio.get_running_loop().create_future()

    def receive(packet, source):
        with contextlib.suppress(IndexError, ValueError, struct.error):
            ports = _ports(packet, wanted)
            if ports and not found.done():
                found.set_result((source[0], ports[0]))

    with contextlib.closing(await multicast.listen(GROUP, receive, hops=255)) as transport:
        while not found.done():
            transport.sendto(QUERY, GROUP)
            await asyncio.wait([found], timeout=1)
    return found.result()
