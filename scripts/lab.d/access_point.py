"""usage: access_point.py DTIM-MILLISECONDS LOSS-PERCENT HOST...

Delays and loses Ethernet frames as a Wi-Fi access point does while a client dozes (RFC 9119). It runs in
the switch's namespace. For each host I, it reads frames from a new TAP device airI and sends them on the
port hI. Prints its process ID once the devices exist. It needs no netem in the kernel.
"""

import asyncio
import contextlib
import fcntl
import os
import random
import selectors
import socket
import struct
import sys
from collections.abc import Callable

UNICAST_DELAY_S = 0.002
SPELL_S = 0.3
LARGEST_FRAME = 65_535
# wifi.sh lets frames with this mark pass, and diverts all others to the TAP devices.
DELIVERED_MARK = 1
# From linux/if_tun.h.
TUNSETIFF = 0x400454CA
IFF_TAP = 0x0002
IFF_NO_PI = 0x1000


class Reception:
    """Divides time into spells, and loses each spell with the same probability."""

    def __init__(self, loss: float, generator: random.Random) -> None:
        self.loss = loss
        self.generator = generator
        self.spell = -1
        self.is_spell_lost = False

    def is_lost(self, now: float) -> bool:
        spell = int(now / SPELL_S)
        if spell != self.spell:
            self.spell = spell
            self.is_spell_lost = self.generator.random() < self.loss
        return self.is_spell_lost


class Station:
    """The frames on their way to one host."""

    def __init__(
        self, loop: asyncio.AbstractEventLoop, send: Callable[[bytes], object], dtim_s: float,
        reception: Reception,
    ) -> None:
        self.loop = loop
        self.send = send
        self.dtim_s = dtim_s
        self.reception = reception
        self.group_frames: list[bytes] = []

    def forward(self, frame: bytes) -> None:
        is_group_frame = frame[0] & 1
        if not is_group_frame:
            self.loop.call_later(UNICAST_DELAY_S, self.deliver, frame)
            return
        if not self.group_frames:
            beacon = (self.loop.time() // self.dtim_s + 1) * self.dtim_s
            self.loop.call_at(beacon, self.deliver_group_frames, beacon)
        self.group_frames.append(frame)

    def deliver_group_frames(self, beacon: float) -> None:
        if not self.reception.is_lost(beacon):
            for frame in self.group_frames:
                self.deliver(frame)
        self.group_frames.clear()

    def deliver(self, frame: bytes) -> None:
        # Sending fails while the host's interface is down.
        with contextlib.suppress(OSError):
            self.send(frame)


def attach(host: str, loop: asyncio.AbstractEventLoop, dtim_s: float, loss: float) -> None:
    port = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
    port.setsockopt(socket.SOL_SOCKET, socket.SO_MARK, DELIVERED_MARK)
    port.bind((f"h{host}", 0))
    # A TAP device has no offloads, so the kernel segments and checksums what it is given.
    tap = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(tap, TUNSETIFF, struct.pack("16sH22x", f"air{host}".encode(), IFF_TAP | IFF_NO_PI))
    station = Station(loop, port.send, dtim_s, Reception(loss, random.Random()))
    loop.add_reader(tap, lambda: station.forward(os.read(tap, LARGEST_FRAME)))


def main() -> None:
    try:
        milliseconds, percent, *hosts = sys.argv[1:]
        dtim_s, loss = int(milliseconds) / 1000, int(percent) / 100
    except ValueError:
        sys.exit(__doc__)
    # The default selector rounds timeouts up to whole milliseconds.
    loop = asyncio.SelectorEventLoop(selectors.SelectSelector())
    for host in hosts:
        attach(host, loop, dtim_s, loss)
    print(os.getpid(), flush=True)
    loop.run_forever()


if __name__ == "__main__":
    main()
