"""usage: relay.py LOG HOST HOME...

Runs on lab host number HOST and appends its traffic to LOG, one JSON object a line. The HOMEs are the
state directories of hosts 1, 2 and so on.

Links are TLS, so the relay ends each link that this host dials and opens a second one to the real
target. It uses the test keys in both hosts' homes for that, and forwards every frame unchanged.
It also logs the multicast packets that this host sends.
"""

import itertools
import json
import os
import select
import socket
import ssl
import struct
import subprocess
import sys
import tempfile
import threading
import time
from contextlib import suppress
from pathlib import Path

from kit import PORT

GROUP = "239.255.66.76"
RELAY_PORT = 17947
RELAY_MARK = 1  # on the relay's own connections, which must not be redirected
SO_ORIGINAL_DST = 80  # from linux/netfilter_ipv4.h
PKCS8_ED25519_PREFIX = bytes.fromhex("302e020100300506032b657004220420")  # RFC 8410, section 7

REDIRECT = f"""
table ip relay {{
    chain output {{
        type nat hook output priority -100;
        tcp dport {PORT} meta mark != {RELAY_MARK} redirect to :{RELAY_PORT}
    }}
}}
"""


def host_number(address: str) -> int:
    return int(address.rsplit(".", 1)[1])


class Relay:
    """Records the links that one host dials and the packets that it sends."""

    def __init__(self, log: str, host: int, homes: list[str]) -> None:
        self.log = os.open(log, os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o644)
        self.host = host
        self.homes = homes
        self.contexts: dict[tuple[int, bool], ssl.SSLContext] = {}

    def record(self, kind: str, **fields: int | str) -> None:
        """Appends a line in a single write, because all hosts share the log."""
        line = json.dumps({"at": time.time_ns() // 1_000_000, "kind": kind, **fields})
        os.write(self.log, line.encode() + b"\n")

    def tls(self, host: int, is_server: bool) -> ssl.SSLContext:
        """A TLS context with a host's key. The key exists once that host begins to join."""
        if (host, is_server) in self.contexts:
            return self.contexts[host, is_server]
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER if is_server else ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        context.set_alpn_protocols(["byline/1"])
        der = PKCS8_ED25519_PREFIX + Path(self.homes[host - 1], "identity.key").read_bytes()
        with tempfile.TemporaryDirectory() as scratch:
            key, certificate = f"{scratch}/key.pem", f"{scratch}/certificate.pem"
            subprocess.run(["openssl", "pkey", "-inform", "DER", "-out", key], input=der, check=True)
            request = ["openssl", "req", "-x509", "-subj", "/CN=byline", "-key", key, "-out", certificate]
            subprocess.run(request, check=True)
            context.load_cert_chain(certificate, key)
        self.contexts[host, is_server] = context
        return context

    def record_packets(self, listener: socket.socket) -> None:
        while True:
            packet, (address, _) = listener.recvfrom(65_536)
            if host_number(address) == self.host:
                self.record("packet", sender=self.host, receiver=0, link=0, bytes=packet.hex())

    def relay_link(self, accepted: socket.socket, link: int) -> None:
        address = socket.inet_ntoa(accepted.getsockopt(socket.SOL_IP, SO_ORIGINAL_DST, 16)[4:8])
        target = host_number(address)
        # A failed connection is normal: the target's daemon may be down. The dialler tries again.
        with suppress(OSError), accepted, socket.socket() as outgoing:
            outgoing.setsockopt(socket.SOL_SOCKET, socket.SO_MARK, RELAY_MARK)
            outgoing.connect((address, PORT))
            with (
                self.tls(self.host, is_server=False).wrap_socket(outgoing) as far,
                self.tls(target, is_server=True).wrap_socket(accepted, server_side=True) as near,
            ):
                self.record("open", sender=self.host, receiver=target, link=link, bytes="")
                try:
                    self.forward(link, {near: (far, self.host, target), far: (near, target, self.host)})
                finally:
                    self.record("close", sender=self.host, receiver=target, link=link, bytes="")

    def forward(self, link: int, routes: dict[ssl.SSLSocket, tuple[ssl.SSLSocket, int, int]]) -> None:
        """Logs and forwards whole frames, each a 4-byte length and an envelope, until one side closes."""
        buffers = dict.fromkeys(routes, b"")
        while True:
            for source in select.select(list(routes), [], [])[0]:
                # A readable socket may hold only a TLS session ticket, so the read must not block.
                source.setblocking(False)
                try:
                    data = source.recv(65_536)
                except ssl.SSLWantReadError:
                    continue
                finally:
                    source.setblocking(True)
                if not data:
                    return
                destination, sender, receiver = routes[source]
                buffer = buffers[source] + data
                while len(buffer) >= 4 and len(buffer) >= (end := 4 + struct.unpack(">I", buffer[:4])[0]):
                    frame, buffer = buffer[:end], buffer[end:]
                    self.record("frame", sender=sender, receiver=receiver, link=link, bytes=frame[4:].hex())
                    destination.sendall(frame)
                buffers[source] = buffer


def multicast_listener() -> socket.socket:
    listener = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    listener.bind((GROUP, PORT))
    listener.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, socket.inet_aton(GROUP) + bytes(4))
    return listener


def main(log: str, host: str, *homes: str) -> None:
    relay = Relay(log, int(host), list(homes))
    threading.Thread(target=relay.record_packets, args=[multicast_listener()], daemon=True).start()
    server = socket.create_server(("127.0.0.1", RELAY_PORT))
    # Links over IPv6 would bypass the redirect.
    Path("/proc/sys/net/ipv6/conf/eth0/disable_ipv6").write_text("1")
    subprocess.run(["nft", "-f", "-"], input=REDIRECT, text=True, check=True)
    for count in itertools.count(1):
        link = relay.host * 1_000_000 + count
        threading.Thread(target=relay.relay_link, args=[server.accept()[0], link], daemon=True).start()


if __name__ == "__main__":
    main(*sys.argv[1:])
