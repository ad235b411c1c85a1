"""Colleagues who leave during the day, and networks and firewalls that only look as if they had."""

import signal
from pathlib import Path

import pytest
from background import PROMPTLY, Background
from diagnosis import finding, follow, set_firewall
from harness import steadily
from kit import eventually
from tools import needs_bus


def check_keeps(host, article, status, seconds):
    steadily(f"check exits with {status}", lambda: host.byline("check", article, status=status), seconds)


class Lid:
    """A laptop's lid: a system bus with a stand-in for logind, for the daemons that start afterwards."""

    def __init__(self, host):
        address = host.settings["DBUS_SYSTEM_BUS_ADDRESS"] = f"unix:path={host.scratch}/bus"
        command = ["dbus-daemon", "--session", "--nosyslog", "--print-address", f"--address={address}"]
        bus = Background(command, host.directory)
        eventually("the bus starts", lambda: bus.stdout, 60)
        script = Path(__file__).with_name("logind.py")
        self.logind = Background(["/usr/bin/python3", script, address], host.directory)
        eventually("logind is on the bus", lambda: self.logind.stdout)

    def sees_inhibitors(self, *held):
        eventually(f"the inhibitors are {held}", lambda: self.logind.stdout.endswith(f"{list(held)}\n"), 5)


def test_an_editor_can_save_after_her_only_colleague_vanishes_until_the_router_does_too(lab):
    ada, grace = lab.office("Ada", "Grace")
    ada.output("claim", "story")
    lab.vanish(grace)
    ada.sees_check("story", 0, "alone")
    check_keeps(ada, "story", 0, 5)
    # Her switch loses its uplink; her own carrier stays.
    lab("router", "off")
    ada.sees_check("story", 6, "cutOff")


@needs_bus
def test_an_editor_can_save_when_two_colleagues_suspend_their_laptops_together(lab):
    lids = {}
    ada, grace, _ = lab.office(
        "Ada", "Grace", "Linus", prepare=lambda: lids.update({host: Lid(host) for host in lab.hosts[1:]})
    )
    ada.output("claim", "story")
    grace.output("claim", "essay")
    for lid in lids.values():
        lid.sees_inhibitors("sleep delay")
    for lid in lids.values():
        lid.logind.send(signal.SIGUSR1)
    # Each machine sleeps as soon as its daemon allows it.
    for host, lid in lids.items():
        lid.sees_inhibitors()
        lab.vanish(host)
    check_keeps(ada, "story", 0, 10)
    assert ada.status()["connectivity"] == "alone"
    assert ada.holder("essay") == "Grace", "sleep releases nothing"

    for host, lid in lids.items():
        lab("cable", host.number, "up")
        host.resume()
        lid.logind.send(signal.SIGUSR2)
        lid.sees_inhibitors("sleep delay")
    grace.sees_check("essay", 0, "connected")
    lab.meet()


def test_a_holder_whose_packets_are_dropped_is_unverified_before_a_colleague_can_claim(lab):
    ada, grace, _ = lab.office("Ada", "Grace", "Linus")
    ada.output("claim", "story")
    lab.agree_on_lock("story", 5)
    lab("block", 1, 2)
    lab("block", 1, 3)
    ada.sees_check("story", 6, "cutOff", 9)

    def knows():
        answer = ada.byline("check", "story", status=6)
        assert answer["connectivity"] == "cutOff"
        is_told = "receives its messages" in answer["text"]
        return is_told and ada.presence()["Grace"] == "here" and ada.status().get("cutOffReason") == "unheard"

    def claims():
        assert ada.check("story") != 0
        return grace.answer("claim", "story")["outcome"] == "held"

    # At about this time the links break, and peers are quiet until their next beacon.
    eventually("she hears Grace, and knows that nobody hears her", knows)
    eventually("Grace can claim the orphan", claims, 22)
    assert grace.byline("check", "story")["connectivity"] == "connected"
    assert ada.check("story") != 0


@pytest.mark.parametrize("avahi", ["none", "all"])
def test_on_a_network_that_isolates_its_clients_a_colleagues_mdns_answer_prevents_a_save(lab, avahi):
    ada, _ = lab.office("Ada", "Grace", avahi=avahi)
    lab.shut_down(ada)
    lab("isolate")
    lab.boot(ada)
    ada.output("claim", "story")
    check_keeps(ada, "story", 6, 12)
    assert ada.status()["cutOffReason"] == "unreachable"
    lab("cable", 2, "down")
    ada.sees_check("story", 0, "alone")


@pytest.mark.release
@pytest.mark.parametrize("rule, alone", [
    ("reject", "true"),
    ("ip daddr 10.77.0.254 accept; reject", "true"),
    ("meta l4proto tcp reject with tcp reset; reject", "false"),
])
def test_an_editor_whose_vpn_kill_switch_blocks_the_lan_cannot_claim_a_colleagues_article(lab, rule, alone):
    """It refuses connections as a crashed daemon's machine does."""
    ada, grace = lab.office("Ada", "Grace")
    ada.stop_daemon()
    ada.settings["BYLINE_ALONE"] = alone
    ada.start_daemon()
    lab.meet()
    ada.output("claim", "essay")
    grace.output("claim", "story")
    lab.agree_on_lock("story", 5)
    set_firewall(ada, f"oif lo accept; {rule}", hook="output")
    if alone == "true":
        # Many kill switches also drop what arrives, except from the router.
        chain = "type filter hook input priority 0; ip saddr 10.77.0.254 accept; iif eth0 drop;"
        ada.execute("nft", f"add chain inet filter input {{ {chain} }}")
    ada.sees_check("essay", 6, "cutOff")
    # Longer than the timeout of a link, and then the grace period.
    check_keeps(ada, "essay", 6, 30)
    assert ada.answer("claim", "story")["outcome"] == "refused"
    grace.byline("check", "story")
    assert alone == "false" or "firewall or VPN" in ada.answer("check", "essay")["text"]
    finding(ada, "firewall-here")
    ada.execute("nft", "flush ruleset")
    ada.sees_check("essay", 0, "connected", 15)


@pytest.mark.release
def test_a_real_crash_of_the_only_colleague_is_noticed_at_once(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    ada.output("claim", "story")
    ada.sees_check("story", 0, "connected")
    steadily("both are settled", lambda: ada.presence()["Grace"] == "here", 5)
    grace.crash()
    ada.sees_check("story", 0, "alone", PROMPTLY)


def test_another_router_counts_as_the_office_only_once_it_is_trusted(lab):
    ada, grace = lab.office("Ada", "Grace")

    def knows_only_office():
        return [one["known"] for one in ada.byline("networks")["networks"]] == [False, True]

    lab("move", 1, "away")
    lab("move", 2, "away")
    eventually("they meet there", lambda: ada.presence()["Grace"] == "here" and knows_only_office(), 30)
    steadily("it stays unknown", knows_only_office, 12)
    ada.stop_daemon()
    grace.stop_daemon()
    ada.start_daemon()
    ada.output("claim", "story")
    check_keeps(ada, "story", 6, 7)
    assert "`byline networks trust`" in ada.answer("check", "story")["text"]
    router = next(one["router"] for one in ada.byline("networks")["networks"] if one["current"])
    found = finding(ada, "cut-off")
    assert f"({router}) is unknown" in found.cause
    follow(ada, found.commands)
    ada.sees_check("story", 0, "alone")

    for wrong in ("10.77.0.0/24", "nonsense"):
        ada.output("networks", "forget", wrong, status=64)
    ada.output("networks", "forget", router.upper())
    ada.crash()
    ada.start_daemon()
    eventually("only the office is known", knows_only_office)


def test_the_doctor_and_the_metrics_explain_a_missing_majority(lab):
    ada, _, linus, jo = lab.up(4)
    lab.found("Ada", "Grace", "Linus", "Jo", policy="quorum")
    for host in lab.hosts:
        host.start_daemon()
    lab.vote(30)
    linus.stop_daemon()
    jo.stop_daemon()
    found = finding(ada, "cut-off")
    assert "2 of 4" in found.cause and found.machines == ["Jo on host-4", "Linus on host-3"]
    assert "\nbyline_cut_off 1\n" in ada.read("/metrics")
