"""`byline peers` on a network without multicast or discovery."""

import json

from curl_guest import CurlGuest
from kit import eventually, output_of


def strangers(lab):
    """Two members who cannot find each other: the addresses that they learned while joining are out of date.

    Grace listens on port 7951, and Ada is stopped.
    """
    ada, grace = lab.up(2)
    lab.found("Ada", "Grace")
    lab("multicast", "off")
    ada.settings = {"BYLINE_DISCOVERY": "off", "BYLINE_PORT": 7952}
    grace.start_daemon("--discovery", "off", "--port", 7951)
    return ada, grace


def peers(host):
    listed = host.byline("peers")
    return [(one["address"], one["state"], (one.get("holder") or {}).get("editor")) for one in listed]


def setting(host):
    config = host.run("config", "--json")
    assert config.stderr == ""
    return next(one for one in json.loads(output_of(config)) if one["name"] == "peer")


def sees_add_say(host, address, words):
    # On a busy machine, the answer may take longer than the command waits.
    eventually(f"add says {words}", lambda: words in host.output("peers", "add", address), 20)


def test_an_added_address_connects_at_once_and_after_a_restart_until_it_is_removed(lab):
    ada, grace = strangers(lab)
    address = "10.77.0.2:7951"
    ada.start_daemon()
    grace.output("claim", "budget")
    assert ada.presence().get("Grace") != "here"
    sees_add_say(ada, address, f"Grace on host-2 answers at {address}.")
    lab.agree_on_lock("budget", 15)
    assert setting(ada)["origin"].endswith("config.toml, line 1")

    ada.stop_daemon()
    ada.start_daemon()
    eventually("the stored address connects", lambda: peers(ada) == [(address, "connected", "Grace")], 15)
    assert "Grace on host-2 is still a member" in ada.output("peers", "remove", address)
    assert peers(ada) == [] and setting(ada)["value"] == "none"
    grace.output("peers", "add", "10.77.0.1:7952")
    lab.meet(15)


def test_a_silent_address_is_reported_and_retried_and_names_and_ipv6_work(lab):
    ada, _ = strangers(lab)
    address = "[fd77::2]:7951"
    for host in lab.hosts:
        host.shell(f"ip address add fd77::{host.number}/64 dev eth0")
    ada.start_daemon()
    lab("pair-block", 1, 2)
    assert f"No member answers at {address}." in ada.output("peers", "add", address)
    sees_add_say(ada, "localhost:7952", "localhost:7952 is your own daemon's address")
    lab("heal")
    eventually("the daemon tries again", lambda: (address, "connected", "Grace") in peers(ada), 45)


def test_add_applies_at_once_but_warns_that_a_daemon_started_with_peer_ignores_it(lab):
    ada, _ = strangers(lab)
    ada.start_daemon("--peer", "10.77.0.2:7953")
    added = ada.run("peers", "add", "10.77.0.2:7951")
    assert added.returncode == 0 and "a daemon started with --peer ignores" in added.stderr
    lab.meet(15)
    assert setting(ada)["origin"] == "command line, changed while running"
    assert "from the running daemon" in ada.output("peers", "remove", "10.77.0.2:7953")
    assert setting(ada)["value"] == "10.77.0.2:7951"


def test_neither_a_failed_write_too_many_addresses_nor_a_browser_changes_the_addresses(lab):
    (ada,) = lab.newsroom("Ada")
    ada.output("peers", "add", ada.ip)
    many = ada.run("peers", "add", *(f"localhost:{port}" for port in range(1, 65)))
    assert many.returncode == 64 and "at most 64" in many.stderr
    ada.execute("chmod", "a-w", ada.home / "config.toml")
    ada.output("peers", "add", "localhost:1", status=1)
    url = ada.output("board", "--print").split()[-1]
    browser = CurlGuest.redeem(ada, {"url": url, "code": url.split("=")[1]})
    assert browser.send("GET", "/v1/peers").status == 200
    assert browser.send("POST", "/v1/peers", {"peers": []}).status == 405
    assert [one["address"] for one in ada.byline("peers")] == ["10.77.0.1:7947"]


def test_root_stores_the_addresses_of_another_user_as_that_user(lab):
    (host,) = lab.up(1)
    host.shell("install -d -m 700 -o nobody /run/other")
    host.output("peers", "add", "localhost", "--home", "/run/other")
    assert host.shell("stat -c %U /run/other/config.toml") == "nobody\n"
