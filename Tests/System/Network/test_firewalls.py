"""Byline's ports and multicast groups behind firewalls. The real ufw and firewalld follow the manual."""

import json

import pytest
from harness import steadily
from kit import eventually
from labs import documented, occupy
from tools import needs_firewalls

GROUPS = ("239.255.66.76", "ff02::42:4c")
PORTS_ONLY = """table inet firewall {
    chain input {
        type filter hook input priority 0; policy drop;
        iif lo accept
        ct state established,related accept
        meta l4proto { icmp, igmp, ipv6-icmp } accept
        udp dport { 5353, 7947 } accept
        tcp dport { 7947, 7950-7957 } accept
    }
}"""
NO_QUERIES = """table inet strict { chain input { type filter hook input priority 0;
    ip protocol igmp drop; icmpv6 type mld-listener-query drop; }; }"""


def protect(lab, *hosts):
    for host in hosts:
        lab("firewall", host.number, "ufw")
        host.shell(documented("ufw allow Byline"))


def start_first_user(host):
    """Starts a daemon that takes the usual port. It belongs to another newsroom, so it relays nothing."""
    home = host.directory / "first"
    host.output("init", "The Weekly Example", "--name", "Ken", "--home", home)
    host.spawn("first", "bylined", "--home", home)

    def has_usual_port():
        result = host.run("status", "--json", "--home", home)
        return result.returncode == 0 and json.loads(result.stdout)["port"] == 7947

    eventually("the first user's daemon has the usual port", has_usual_port)


def open_ports(host, other):
    """Probes the ends of Byline's TCP ports, and their neighbours.

    Nothing listens yet, so the kernel refuses a connection that passes the firewall.
    """
    probes = f"""for port in 7946 7947 7948 7949 7950 7957 7958; do
        (LC_ALL=C timeout 3 bash -c ": </dev/tcp/{host.ip}/$port" 2>&1 | grep -q refused && echo $port) &
    done
    wait"""
    return sorted(map(int, other.shell(probes).split()))


def receivers(lab, group):
    """The hosts to which the snooping switch forwards a group."""
    return [int(line.split()[0]) for line in lab("groups").splitlines() if line.endswith(f" {group}")]


def datagrams_from_others(host):
    """A daemon also receives its own datagrams."""
    counters = host.status()["counters"]
    return counters.get("received.multicast.packets", 0) - counters.get("sent.multicast.packets", 0)


@pytest.mark.release
@needs_firewalls
def test_the_documented_rules_open_the_ports_and_a_snooping_switch_keeps_the_groups(lab):
    ada, grace, linus, control = lab.up(4)
    protect(lab, ada)
    lab("firewall", 2, "firewalld")
    # The strictest zone, which admits no MLD by itself.
    grace.shell("firewall-cmd --set-default-zone=drop")
    grace.shell(documented("--add-service=byline"))
    linus.shell(f"nft -f - <<'RULES'\n{documented('table inet filter')}RULES")
    # On the control, only the ports are open.
    lab("firewall", 4, "ufw")
    control.shell("ufw allow Byline")
    for host in (ada, grace, linus):
        assert open_ports(host, control) == [7947, 7950, 7957], host

    lab("snooping", 4)
    lab.found("Ada", "Grace", "Linus", "Ken")
    for host in lab.hosts:
        host.launch_daemon()
    lab.meet(20)
    eventually("the switch prunes the control", lambda: receivers(lab, GROUPS[0]) == [1, 2, 3], 20)
    before = {host: datagrams_from_others(host) for host in (ada, grace, linus)}
    steadily("it keeps the others", lambda: all(receivers(lab, one)[:3] == [1, 2, 3] for one in GROUPS), 10)
    for host, count in before.items():
        assert datagrams_from_others(host) > count + 3, host


@pytest.mark.release
@needs_firewalls
def test_daemons_on_blocked_ports_warn_that_they_cannot_sync_until_one_port_is_opened(lab):
    def warning(host):
        return next((line for line in host.output("status").splitlines() if "cannot sync" in line), "")

    ada, grace = lab.up(2)
    lab.found("Ada", "Grace")
    protect(lab, ada, grace)
    ada.start_daemon("--port", 8100)
    assert ada.answer("claim", "missed")["lock"]["holder"]["editor"] == "Ada"
    grace.start_daemon("--port", 8100)
    eventually("Ada is warned", lambda: "Grace" in warning(ada), 40)
    eventually("Grace is warned", lambda: "Ada" in warning(grace), 40)
    assert not grace.lock("missed")

    ada.shell("ufw allow 8100/tcp")
    assert lab.agree_on_lock("missed", 40)["holder"]["editor"] == "Ada"
    lab.everywhere("the warnings end", lambda host: not warning(host), 20)


@pytest.mark.release
@needs_firewalls
def test_daemons_whose_usual_port_is_taken_sync_through_the_shipped_firewall_profile(lab):
    ada, grace = lab.up(2)
    lab.found("Ada", "Grace")
    protect(lab, ada, grace)
    for host in lab.hosts:
        start_first_user(host)
    ada.start_daemon()
    assert ada.answer("claim", "missed")["lock"]["holder"]["editor"] == "Ada"
    grace.start_daemon()
    assert [host.status()["port"] for host in lab.hosts] == [7950, 7950]
    assert lab.agree_on_lock("missed", 20)["holder"]["editor"] == "Ada"


@pytest.mark.release
def test_behind_a_firewall_that_drops_the_queries_of_the_switch_a_daemon_renews_its_groups(lab):
    def forwarded():
        return [receivers(lab, group) for group in GROUPS]

    ada, grace = lab.up(2)
    grace.execute("nft", NO_QUERIES)
    lab.found("Ada", "Grace")
    lab("snooping", 4)
    lab.start()
    eventually("the switch forwards both groups only to Ada", lambda: forwarded() == [[1], [1]], 20)
    lab("snooping", 260)
    eventually("it forwards them to both", lambda: forwarded() == [[1, 2], [1, 2]], 90)

    # Without links, only a socket that still receives can deliver the claim.
    grace.shell("nft add rule inet strict input meta l4proto tcp drop")
    assert ada.answer("claim", "by-multicast")["lock"]["holder"]["editor"] == "Ada"
    lab.agree_on_lock("by-multicast", 10)


def test_daemons_on_fallback_ports_sync_through_firewalls_and_learn_of_a_missed_claim(lab):
    ada, _ = lab.up(2)
    lab.found("Ada", "Grace")
    for host in lab.hosts:
        host.execute("nft", PORTS_ONLY)
        start_first_user(host)
        host.start_daemon()
        assert host.status()["port"] == 7950
    lab.meet(20)
    lab("multicast", "off")
    ada.output("claim", "story")
    assert lab.agree_on_lock("story", 20)["holder"]["editor"] == "Ada"
    for host in lab.hosts:
        assert host.warnings("TCP port") == []


def test_a_daemon_uses_a_port_outside_its_range_only_if_all_are_taken_and_then_warns(lab):
    (ada,) = lab.up(1)
    lab.found("Ada")
    occupy(ada, 7947, *range(7950, 7957))
    ada.start_daemon()
    assert ada.status()["port"] == 7957
    assert ada.warnings("TCP port") == []
    ada.stop_daemon()

    occupy(ada, 7957)
    ada.start_daemon()
    assert "7950 to 7957" in ada.warnings(f"TCP port {ada.status()['port']}")[0]
    ada.stop_daemon()

    ada.start_daemon("--port", 0)
    assert ada.warnings("TCP port") == [], "it was chosen"
    ada.stop_daemon()
    refused = ada.start_in_vain("--port", 7950)
    assert refused.returncode == 1 and "TCP port 7950" in refused.stderr
