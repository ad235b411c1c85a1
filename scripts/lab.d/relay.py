"""usage: relay.py ADDRESS SERVER PORT MILLISECONDS

Forwards the UDP datagrams that arrive at ADDRESS:PORT to SERVER:PORT, and the answers back, each
after a delay. Like a NAT router, it uses one socket per client. It needs no netem in the kernel.
"""

import asyncio
import socket
import sys

Address = tuple[str, int]
LARGEST_DATAGRAM = 65_535


class Relay:
    """The listening socket, and a socket to the server for each client."""

    def __init__(self, address: Address, server: Address, delay: float) -> None:
        self.server = server
        self.delay = delay
        self.loop = asyncio.new_event_loop()
        self.upstreams: dict[Address, socket.socket] = {}
        self.listener = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.listener.bind(address)
        self.loop.add_reader(self.listener, self.forward_request)

    def forward_request(self) -> None:
        data, client = self.listener.recvfrom(LARGEST_DATAGRAM)
        if client not in self.upstreams:
            self.upstreams[client] = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
            self.loop.add_reader(self.upstreams[client], self.forward_answer, client)
        self.loop.call_later(self.delay, self.upstreams[client].sendto, data, self.server)

    def forward_answer(self, client: Address) -> None:
        data = self.upstreams[client].recv(LARGEST_DATAGRAM)
        self.loop.call_later(self.delay, self.listener.sendto, data, client)


def main() -> None:
    try:
        address, server, port, milliseconds = sys.argv[1:]
        relay = Relay((address, int(port)), (server, int(port)), int(milliseconds) / 1000)
    except ValueError:
        sys.exit(__doc__)
    relay.loop.run_forever()


if __name__ == "__main__":
    main()
