"""usage: zenoh_peer.py ADDRESS COLLEAGUES PEM DIRECTORY

One host's Zenoh peer, which stands where Byline has its daemon. Once it has a TLS link to each colleague, it
accepts one connection on each of two Unix sockets in DIRECTORY. It publishes every line from `claims`, and
writes what any peer publishes to `events`.
"""

import importlib
import json
import socket
import sys
import time
from pathlib import Path
from typing import Any

# It is installed only in the benchmark's virtual environment.
zenoh: Any = importlib.import_module("zenoh")

KEY = "newsroom/claims"


def open_session(address: str, pem: str) -> Any:
    return zenoh.open(zenoh.Config.from_json5(json.dumps({
        "mode": "peer",
        "listen": {"endpoints": [f"tls/{address}:7447"]},
        # With no gossip and no address to connect to, only multicast can find a colleague.
        "scouting": {"multicast": {"enabled": True, "interface": "eth0"}, "gossip": {"enabled": False}},
        "transport": {
            "link": {
                "protocols": ["tls"],
                "tls": {"root_ca_certificate": pem, "listen_certificate": pem, "listen_private_key": pem,
                        # All hosts have the same certificate.
                        "verify_name_on_connect": False},
            },
            # The lab's hosts could share memory, but real ones cannot.
            "shared_memory": {"enabled": False},
        },
    })))


def linked_colleagues(session: Any) -> int:
    return len({str(link.zid) for link in session.info.links() if link.dst.startswith("tls/")})


def accept(path: Path) -> socket.socket:
    with socket.create_server(str(path), family=socket.AF_UNIX) as listener:
        return listener.accept()[0]


def main() -> None:
    address, colleagues, pem, directory = sys.argv[1:]
    with open_session(address, pem) as session:
        while linked_colleagues(session) < int(colleagues):
            time.sleep(0.1)
        claims, events = accept(Path(directory, "claims")), accept(Path(directory, "events"))
        # By default, a sample would first be handed to another thread.
        tell = zenoh.handlers.Callback(lambda sample: events.sendall(bytes(sample.payload)), indirect=False)
        session.declare_subscriber(KEY, tell)
        publisher = session.declare_publisher(KEY, express=True)
        for line in claims.makefile("rb"):
            publisher.put(line)
            claims.sendall(b"published\n")


if __name__ == "__main__":
    main()
