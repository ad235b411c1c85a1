"""Colleagues who find each other by their stored addresses."""

from harness import steadily

CLOSED_FIREWALL = """flush ruleset; table inet filter { chain input { type filter hook input priority 0;
    policy drop; iif lo accept; ct state established,related accept; }; }"""
RESET_LINKS = """table inet cut {
    chain out { type filter hook output priority 0; tcp flags & syn == 0 reject with tcp reset; }
    chain in { type filter hook input priority 0; iif eth0 tcp flags & syn == 0 reject with tcp reset; }
}"""


def morning(lab, first, second, seconds):
    first.start_daemon()
    # Longer than twelve failed dials take.
    steadily(f"{first} waits", lambda: first.status()["peers"] == 0, 40)
    second.start_daemon()
    lab.meet(seconds)
    for host in lab.hosts:
        host.stop_daemon()


def test_without_multicast_two_colleagues_meet_whoever_starts_first(lab):
    ada, bo = lab.up(2)
    lab("multicast", "off")
    lab.found("Ada", "Bo")
    morning(lab, bo, ada, 5)
    morning(lab, ada, bo, 5)


def test_a_colleague_behind_nat_who_starts_first_meets_the_office(lab):
    bo, ada = lab.up(2)
    lab("multicast", "off")
    lab.found("Bo", "Ada")
    # Her links come from another address, and nothing passes in from outside.
    ada.shell("ip address add 10.77.0.99/24 dev eth0; ip route add 10.77.0.1 dev eth0 src 10.77.0.99")
    ada.execute("nft", CLOSED_FIREWALL)
    morning(lab, ada, bo, 35)


def test_a_stranger_at_the_earlier_address_of_a_colleague_does_not_make_him_gone(lab):
    ada, bo, stranger = lab.up(3)
    lab.hosts.remove(stranger)
    for host in lab.hosts:
        host.shell("sysctl -w net.ipv6.conf.all.disable_ipv6=1")
    lab.found("Ada", "Bo")
    for host in lab.hosts:
        host.start_daemon()
    lab.meet()
    bo.stop_daemon()
    bo.shell("ip address flush dev eth0; ip address add 10.77.0.102/24 dev eth0")
    stranger.shell("ip address add 10.77.0.2/24 dev eth0")
    ada.shell("ip neighbour flush all")
    bo.start_daemon()
    lab.meet()
    watch = ada.watch()
    # Bo's kernel gives the link up, as after a lost keepalive, and so resets it.
    for _ in range(6):
        bo.execute("nft", RESET_LINKS)
        ada.output("emit", "ping")
        bo.shell("nft delete table inet cut")
        lab.meet()
    assert watch.events("memberGone") == []
