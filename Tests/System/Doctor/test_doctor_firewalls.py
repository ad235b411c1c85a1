"""The doctor tells whose firewall blocks what, and its commands open it."""

import pytest
from curl_guest import CurlGuest
from diagnosis import close_firewall, finding, finds, follow, founded, init, restart, set_firewall, start


def test_the_doctor_reports_a_closed_firewall_from_both_sides_and_its_fix_opens_it(lab):
    ada, grace = founded(lab, "Ada", "Grace")
    close_firewall(grace, table="desktop")
    # A firewalld that was stopped leaves this behind.
    grace.shell("mkdir /run/firewalld")
    ada.start_daemon()
    finds(grace, "no-daemon", "firewall-here")
    grace.start_daemon()
    there = finding(ada, "firewall-colleague")
    assert there.machines == ["Grace on host-2"] and "10.77.0.2" in there.cause
    here = finding(grace, "firewall-here")
    assert "incoming UDP port 7947" in here.cause
    follow(grace, here.commands)
    restart(ada)
    restart(grace)
    finds(ada)


def test_the_doctor_reports_a_firewall_that_blocks_only_one_protocol_or_direction(lab):
    ada, grace, _ = lab.newsroom("Ada", "Grace", "Linus")
    set_firewall(grace, "tcp dport 7947 reject with tcp reset")
    # From outside, that looks like another device at her address.
    tcp = finding(ada, "address-conflict")
    assert tcp.machines == ["Grace on host-2"] and "UDP" not in tcp.cause
    assert "A firewall there" in tcp.cause
    assert "TCP port" in finding(grace, "firewall-here").cause

    set_firewall(grace, "udp dport 7947 drop")
    udp = finding(ada, "firewall-colleague")
    assert "UDP port 7947" in udp.cause and "TCP" not in udp.cause

    set_firewall(grace, "oif lo accept; th dport 7947 drop", hook="output")
    out = finding(grace, "firewall-here")
    assert "outgoing" in out.cause and "incoming" not in out.cause
    assert all("inet filter output" in command for command in out.commands)


def test_the_doctor_warns_that_a_firewall_may_block_guests_until_one_has_signed_in(lab):
    ada, laptop = lab.up(2)
    init(ada)
    ada.start_daemon()
    set_firewall(ada, "tcp dport 7958 drop")
    ada.output("seats", "enable")
    link = ada.byline("seats", "add", "Mia")
    follow(ada, finding(ada, "(firewall-guests)").commands)
    assert CurlGuest.redeem(laptop, link).claim("lead").status == 200
    finds(ada)


def test_a_newcomer_is_told_about_the_inviters_firewall(lab):
    ada, newcomer = lab.up(2)
    init(ada)
    ada.start_daemon("--port", 9000)
    finds(ada, "(port-outside-profile)")
    set_firewall(ada, "tcp dport 9000 drop")
    found, _ = finds(newcomer, "firewall-colleague", "(not-joined)").findings
    assert "10.77.0.1 blocks TCP port 9000" in found.cause
    follow(ada, [found.commands[-1]])
    finds(newcomer, "(not-joined)")


@pytest.mark.release
@pytest.mark.parametrize(
    "tool, command", [("ufw", "sudo ufw allow Byline"), ("firewalld", "--zone=dmz --add-service=byline")])
def test_an_editor_without_root_gets_the_commands_for_her_firewall(lab, tool, command):
    ada, grace = founded(lab, "Ada", "Grace")
    lab("firewall", 2, tool)
    if tool == "firewalld":
        grace.shell("firewall-cmd --permanent --zone=dmz --add-interface=eth0; firewall-cmd --reload")
    # The checkout may be closed to other users.
    grace.shell('''install -D -t /run/bin "$BYLINE_BIN"/{byline,bylined}
        chown -R nobody "$BYLINE_HOME"; chmod 755 "$BYLINE_HOME/../.."''')
    grace.wrapper = ["env", "--chdir=/", "PATH=/run/bin:/usr/bin:/bin"]
    grace.wrapper += ["setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"]
    start(ada, grace)
    here = finding(grace, "firewall-here")
    assert here.commands[0].endswith(command)
    finds(ada, "firewall-colleague")
    follow(grace, here.commands)
    restart(ada)
    restart(grace)
    finds(grace)
