"""Runs the rogue, a peer that violates the protocol and shares no code with the daemon.

Its attacks are the functions of rogue/stranger.py and rogue/member.py.
"""

from pathlib import Path

from kit import eventually

# Debian's own Python has the packages that scripts/bootstrap installs.
ROGUE = ("/usr/bin/python3", "-B", Path(__file__).with_name("rogue"))


def attack(host, *words):
    """Runs an attack from this host to its end."""
    host.execute(*ROGUE, *map(str, words))


def member_id(host):
    (own,) = [member for member in host.get("presence") if member["self"]]
    return own["member"]


def drops(status):
    """The total of all drop counters since the daemon started."""
    return sum(count for name, count in status["counters"].items() if "drop" in name.lower())


class Recording:
    """A packet capture of a host's network interface."""

    def __init__(self, host):
        self.file = host.directory / "frames"
        self.program = host.begin(*ROGUE, "record", self.file)
        eventually(f"{host} records", self.file.exists, 5)

    def end(self):
        assert self.program.stop().returncode == 0, "the recording failed"
        return self.file.read_bytes()
