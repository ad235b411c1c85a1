"""Joins that fail, and joins on a crowded network."""

import time
from pathlib import Path

from background import PROMPTLY
from harness import steadily
from kit import PORT, ROOT, eventually


def invite(admin, *options):
    return admin.output("invite", *options).split()[-1]


def refusal(host, code, *options):
    result = host.run("join", code, "--name", "Linus", *options)
    assert result.returncode == 1
    return result.stderr


def test_a_refused_join_reports_the_reason_and_leaves_the_home_ready_for_another_try(lab):
    ada, grace, linus = lab.up(3)
    ada.output("init", "The Daily Example", "--name", "Ada")
    ada.start_daemon()
    code, brief, expiry = invite(ada), invite(ada, "--expires", "1s"), time.time() + 1.1
    withdrawn = invite(ada, "--role", "admin")
    ada.output("uninvite", next(row[:8] for row in ada.output("invites").splitlines() if "admin" in row))
    grace.output("join", code, "--name", "Grace")
    grace.output("join", code, "--name", "Grace", status=1)

    assert "the code has already been used" in refusal(linus, code, "--timeout", "10s")
    assert "withdrew the invite" in refusal(linus, withdrawn, "--timeout", "10s")
    eventually("the code has expired", lambda: time.time() > expiry, PROMPTLY)
    assert "the code has expired" in refusal(linus, brief, "--timeout", "10s")
    assert "Linus" in ada.output("status"), "admins are warned"

    good = invite(ada)
    ada.stop_daemon()
    alone = refusal(linus, good, "--timeout", "4s")
    assert "port 7947" in alone and "looking for a member" in alone
    ada.start_daemon()
    linus.output("join", good.replace("-", "", 1)[:-1], "--name", "Linus", status=64)
    linus.output("join", good, "--name", "Linus")
    assert ada.status()["members"] == 3
    for again in (("init", "Again"), ("join", good)):
        assert "already" in ada.output(*again, "--name", "Ada", "--json", status=1)


def test_a_newcomer_rejects_a_member_that_presents_another_newsroom_or_hides_a_removal(lab):
    ada, _, mallory, linus = lab.up(4)
    lab.found("Ada", "Grace", "Mallory")
    ada.start_daemon()
    mallory.start_daemon()
    ada.output("remove", "Grace", "--yes")
    former = ada.output("members", "--former")
    assert "Grace" in former and "Mallory" not in former
    code = invite(ada)

    def knows_all():
        status = mallory.status()
        return status["stateDigest"] == ada.status()["stateDigest"] and status["members"] == 2

    eventually("Mallory knows all that Ada does", knows_all, 5)
    ada.stop_daemon()
    mallory.stop_daemon()
    peer = ("--peer", f"{mallory.ip}:{PORT}")
    refusal(linus, code, *peer, "--timeout", "1s")
    for trick, words in (("genesis", "no member"), ("invite", "no member"), ("removal", "member removals")):
        rogue = ROOT / "Tests/System/Security/rogue"
        attack = mallory.begin("/usr/bin/python3", "-B", rogue, "receive_newcomer", linus.home, trick)
        eventually("the rogue listens", lambda: mallory.execute("ss", "-Hltn", f"sport = :{PORT}"))
        assert words in refusal(linus, code, *peer, "--timeout", "4s"), trick
        if trick == "removal":
            ada.start_daemon()
            linus.output("join", code, "--name", "Linus", *peer, "--peer", f"{ada.ip}:{PORT}")
        attack.stop()
    linus.start_daemon()
    assert "Grace" not in linus.presence()


def crowded_network(lab):
    """Returns Ada, Linus, a stranger and Ada's code. Other devices have filled the cache of each Avahi."""
    ada, linus, stranger, devices = lab.up(4, avahi="1,2,3")

    def is_full(host):
        # The cache has room for about 215 of them, once for each protocol.
        listed = host.execute("timeout", "30", "avahi-browse", "-cp", "_ipp._tcp")
        return all(200 < listed.count(f";{protocol};") < 250 for protocol in ("IPv4", "IPv6"))

    def fill():
        devices.execute("/usr/bin/python3", Path(__file__).with_name("mdns_crowd.py"), "300")
        return all(map(is_full, (ada, linus, stranger)))

    eventually("the caches are full", fill, 30)
    ada.output("init", "The Daily Example", "--name", "Ada")
    ada.start_daemon()
    return ada, linus, stranger, invite(ada)


def test_a_newcomer_joins_with_a_code_although_other_devices_have_filled_avahis_cache(lab):
    ada, linus, _, code = crowded_network(lab)
    linus.output("join", code, "--name", "Linus", "--timeout", "15s")
    assert ada.status()["members"] == 2


def test_on_a_crowded_network_another_newsroom_neither_ends_the_search_nor_changes_its_message(lab):
    ada, linus, stranger, code = crowded_network(lab)
    ada.stop_daemon()
    without = refusal(linus, code, "--timeout", "5s")
    stranger.output("init", "The Weekly Sample", "--name", "Ken")
    stranger.start_daemon()
    assert refusal(linus, code, "--timeout", "5s") == without

    joining = linus.background("join", code, "--name", "Linus", "--timeout", "25s")
    steadily("the search goes on", lambda: joining.is_running, 5)
    ada.start_daemon()
    assert joining.end(30).returncode == 0
    assert (ada.status()["members"], stranger.status()["members"]) == (2, 1)
