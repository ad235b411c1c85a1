"""usage: mdns_crowd.py COUNT

Announces that many devices by mDNS on eth0, over IPv4 and IPv6. Like a printer, each has several services.
"""

import socket
import struct
import sys
import time

A, PTR, TXT, SRV = 1, 12, 16, 33
PORT, LIFETIME = 5353, 4500
SERVICES = ["_ipp", "_ipps", "_printer", "_http", "_scanner", "_uscan"]


def encode(name):
    return b"".join(bytes([len(label)]) + label.encode() for label in name.split(".")) + b"\0"


def record(name, kind, data):
    return encode(name) + struct.pack("!HHIH", kind, 1, LIFETIME, len(data)) + data


def announcement(number):
    host = f"device-{number}.local"
    records = [record(host, A, bytes([10, 77, 1 + number // 250, 1 + number % 250]))]
    for service in SERVICES:
        instance = f"device-{number}.{service}._tcp.local"
        records += [
            record(f"{service}._tcp.local", PTR, encode(instance)),
            record(instance, SRV, struct.pack("!HHH", 0, 0, 631) + encode(host)),
            record(instance, TXT, b"\x09txtvers=1"),
        ]
    return struct.pack("!6H", 0, 0x8400, 0, len(records), 0, 0) + b"".join(records)


def announce(family, group, level, hop_limit):
    with socket.socket(family, socket.SOCK_DGRAM) as sender:
        sender.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, b"eth0")
        sender.setsockopt(level, hop_limit, 255)
        sender.bind(("", PORT))
        for number in range(int(sys.argv[1])):
            sender.sendto(announcement(number), (group, PORT))
            # Avahi limits the rate of the packets that it reads.
            time.sleep(0.005)


announce(socket.AF_INET, "224.0.0.251", socket.IPPROTO_IP, socket.IP_MULTICAST_TTL)
announce(socket.AF_INET6, "ff02::fb", socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS)
