"""A laptop in the office whose network cards come and go."""

from harness import steadily
from kit import eventually, lab

DOCK = """
ip link add dock0 link eth0 type macvlan mode bridge
ip address add 10.77.0.101/24 dev dock0
ip link set dock0 up
ip route add default via 10.77.0.254 dev dock0 metric 100
"""


def learn_office(ada):
    ada.stop_daemon()
    lab("router", "answering")
    ada.start_daemon()
    eventually("she knows the network", lambda: "a colleague is on this network" in ada.log.read_text())
    ada.byline("claim", "leader")
    eventually("she may save", lambda: may_save(ada))


def may_save(machine):
    return machine.check("leader") == 0


def is_protected(machine):
    """An alarm fails the test."""
    protection = machine.byline("status")["protection"]
    assert protection["state"] in ("protected", "checking"), protection
    return protection["state"] == "protected"


def test_docking_raises_no_alarm(ada, grace):
    learn_office(ada)
    grace.stop_daemon()
    lab("cable", grace.number, "down")
    eventually("she is alone", lambda: ada.byline("status")["connectivity"] == "alone")
    for commands in (DOCK, "ip link delete dock0"):
        ada.shell(commands)
        steadily(f"she may save after {commands}", lambda: is_protected(ada) and may_save(ada), 8)

    # The loss of the office's card still counts.
    lab("move", ada.number, "away")
    eventually("she may not save elsewhere", lambda: not may_save(ada))


def start_before_network(ada, connectivity):
    ada.stop_daemon()
    lab("cable", ada.number, "down")
    ada.start_daemon()
    steadily("she waits for a network", lambda: not is_protected(ada) and not may_save(ada), 8)
    lab("cable", ada.number, "up")
    eventually("she may save", lambda: is_protected(ada) and may_save(ada))
    assert ada.byline("status")["connectivity"] == connectivity


def test_a_late_network_raises_no_alarm(ada, grace):
    learn_office(ada)
    start_before_network(ada, "connected")
    grace.stop_daemon()
    lab("cable", grace.number, "down")
    start_before_network(ada, "alone")
