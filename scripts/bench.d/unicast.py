"""The unicast frames that idle members send, counted at the lab's switch."""

import importlib
import json
import subprocess
import time
from typing import Any

# This module has no type annotations.
newsroom: Any = importlib.import_module("newsroom")

COUNTER = """table bridge bench {
    counter unicast { }
    chain count {
        type filter hook prerouting priority 0
        ether daddr & 01:00:00:00:00:00 == 00:00:00:00:00:00 counter name unicast
    }
}"""
# One beacon period, so that each member misses about one beacon of every other.
OUTAGE_S = 1
# Traffic has recovered when its average over a window is within this multiple of a cable's.
RECOVERED_RATIO = 1.5
WINDOW_S = 10
RECOVERY_LIMIT_S = 120


def nft(command: str) -> str:
    return str(newsroom.inside("switch", lambda: subprocess.check_output(["nft", "-j", command], text=True)))


class Meter:
    """Counts the unicast frames of a lab's members, including TCP's acknowledgements and ARP."""

    def __init__(self, members: int) -> None:
        self.members = members
        nft(COUNTER)

    def frames_per_member(self) -> float:
        listed = json.loads(nft("list counter bridge bench unicast"))["nftables"]
        return int(listed[-1]["counter"]["packets"]) / self.members

    def rate(self, seconds: int) -> float:
        """Waits, and returns the frames per member and second."""
        before = self.frames_per_member()
        time.sleep(seconds)
        return (self.frames_per_member() - before) / seconds

    def recovery(self, cable_rate: float) -> dict[str, Any]:
        """Interrupts multicast once.

        Returns the rate in each following second, and when the first quiet window starts: None if that is
        later than the limit.
        """
        newsroom.lab("multicast", "off")
        time.sleep(OUTAGE_S)
        newsroom.lab("multicast", "on")
        began = time.monotonic()
        last = self.frames_per_member()
        rates: list[float] = []
        for second in range(1, RECOVERY_LIMIT_S + WINDOW_S + 1):
            time.sleep(max(0, began + second - time.monotonic()))
            frames = self.frames_per_member()
            rates.append(frames - last)
            last = frames
            if second >= WINDOW_S and window_rate(rates) <= RECOVERED_RATIO * cable_rate:
                return {"seconds": second - WINDOW_S, "rates": rates}
        return {"seconds": None, "rates": rates}


def window_rate(rates: list[float]) -> float:
    """The average of the last window."""
    return sum(rates[-WINDOW_S:]) / WINDOW_S
