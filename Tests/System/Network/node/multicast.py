"""Encrypted packets and the IPv4 multicast socket."""

import asyncio
import socket

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from keys import kdf, mac, member_tag
from wire import pb, u32, u64

GROUP = ("239.255.66.76", 7947)
HEADER = 41


def run_keys(secret, run):
    """Returns the packet key and the nonce key."""
    return kdf(secret, b"byline multicast" + run), kdf(secret, b"byline nonce" + run)


def seal(newsroom, newsroom_key, member, instance, envelope):
    data = envelope.SerializeToString()
    numbers = u64(instance.start) + u64(instance.nonce)
    packet_key, nonce_key = run_keys(newsroom_key.secret, newsroom + member + numbers)
    nonce = mac(nonce_key, data)[:12]
    header = b"\x01" + u32(newsroom_key.generation) + member_tag(newsroom, member) + numbers + nonce
    return header + ChaCha20Poly1305(packet_key).encrypt(nonce, data, header)


def unseal(newsroom, newsroom_key, senders, packet):
    """Returns a packet's sender and Envelope, or None if it is not from one of `senders` under this key."""
    if len(packet) < HEADER + 16 or packet[:5] != b"\x01" + u32(newsroom_key.generation):
        return None
    sender = next((member for member in senders if member_tag(newsroom, member) == packet[5:13]), None)
    if sender is None:
        return None
    packet_key, _ = run_keys(newsroom_key.secret, newsroom + sender + packet[13:29])
    try:
        data = ChaCha20Poly1305(packet_key).decrypt(packet[29:HEADER], packet[HEADER:], packet[:HEADER])
    except InvalidTag:
        return None
    return sender, pb.Envelope.FromString(data)


async def listen(group, receive, hops=1):
    """Joins a group, calls `receive(packet, source)` for each packet, and returns the transport."""

    class Receiver(asyncio.DatagramProtocol):
        def datagram_received(self, data, source):
            receive(data, source)

    udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    udp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    udp.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_TTL, hops)
    udp.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, socket.inet_aton(group[0]) + bytes(4))
    udp.bind(("", group[1]))
    transport, _ = await asyncio.get_running_loop().create_datagram_endpoint(Receiver, sock=udp)
    return transport
