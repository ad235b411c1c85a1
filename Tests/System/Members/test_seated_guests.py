"""Guests are members, and their gateway follows its host."""

import os
import re
import signal

import pytest
from curl_guest import CurlGuest
from harness import STORY, steadily
from kit import eventually
from tabs import on_lock


@pytest.fixture
def hosts(lab):
    """Ada, who is the admin, Grace, and a machine without Byline."""
    hosts = lab.up(3)
    lab.hosts.pop()
    lab.found("Ada", "Grace")
    lab.start()
    return hosts


def gateway(host):
    return host.byline("seats", "list")


def states(host):
    return [seat["state"] for seat in gateway(host)["seats"]]


def test_guests_hold_articles_like_editors_across_restarts_until_they_are_removed(hosts):
    ada, grace, machine = hosts
    assert "seats enable" in ada.run("seats", "add", "Mia").stderr
    ada.output("seats", "enable", "--listen", "8443")
    mia, noor = CurlGuest.add(ada, "Mia", machine), CurlGuest.add(ada, "Noor", machine)
    assert "already has a guest account" in ada.run("seats", "add", "mia").stderr
    assert states(ada) == ["asleep", "asleep"]

    assert mia.claim("lead").status == 200
    eventually("Grace sees it", lambda: grace.holder("lead") == "Mia" and grace.lock("lead")["established"])
    assert "Mia holds" in grace.run("claim", "lead").stderr
    refused = noor.claim("lead")
    assert refused.status == 409 and "Mia" in refused.body
    assert "is a guest" in ada.run("promote", "Mia", "--yes").stderr

    # A port that is in use changes nothing.
    before = gateway(ada)["fingerprint"]
    taken = ada.run("seats", "enable", "--listen", "7947", "--url", "https://a.example")
    assert taken.returncode == 1 and "cannot listen" in taken.stderr
    assert before and gateway(ada)["fingerprint"] == before
    os.kill(gateway(ada)["pid"], signal.SIGKILL)
    eventually("the gateway is back", lambda: '"self":true' in mia.send("GET", "/v1/locks/lead").body, 20)
    ada.crash()
    eventually("the seats end with their host", lambda: grace.presence().get("Mia") == "gone")
    ada.start_daemon()
    eventually("Mia still has it", lambda: mia.send("POST", "/v1/locks/lead/check").status == 200, 30)

    hers, other = mia.watch(), noor.watch()
    again = CurlGuest.redeem(machine, ada.byline("seats", "link", "Mia"))
    hers.end(10)
    assert (mia.claim("lead").status, again.claim("lead").status) == (401, 200)
    assert other.is_running
    ada.output("seats", "remove", "Mia", "--yes")
    eventually("Mia and her lock are gone", lambda: "Mia" not in grace.presence() and not grace.lock("lead"))
    assert again.claim("lead").status == 401
    assert "byline seats link" in ada.output("seats", "disable")
    eventually("Noor is gone", lambda: not other.is_running and grace.presence().get("Noor") == "gone")
    ada.output("seats", "enable")
    assert noor.claim("lead").status == 200


def test_a_non_admin_host_needs_a_code_to_add_a_guest_and_guests_are_cut_off_with_the_host(lab, hosts):
    ada, grace, machine = hosts

    def add(name):
        code = ada.output("invite").split()[-1]
        return CurlGuest.redeem(machine, grace.byline("seats", "add", name, "--with-code", input=f"{code}\n"))

    grace.output("seats", "enable")
    assert "--with-code" in grace.run("seats", "add", "Mia").stderr
    mia, _ = add("Mia"), add("Noor")
    grace.output("seats", "remove", "Noor", "--yes")
    eventually("Noor has left", lambda: "Noor" not in ada.presence())

    assert ada.answer("claim", "lead")["outcome"] == "held"
    stream = mia.watch()
    lab("pair-block", 1, 2)
    stream.end(19)
    refused = mia.claim("lead")
    assert refused.status == 503 and "is offline" in refused.body
    lab("heal")
    eventually("she is back", lambda: mia.claim("lead").status == 409, 30)

    assert "Its guest accounts end too: Mia" in ada.run("remove", "Grace").stderr
    ada.output("remove", "Grace", "--yes")
    assert list(ada.presence()) == ["Ada"]
    eventually("she is signed out", lambda: mia.claim("other").status == 401)
    assert states(grace) == ["removed"]


def test_a_file_that_a_guest_gets_from_a_colleague_lasts_until_it_is_released(hosts):
    ada, grace, machine = hosts
    ada.furnish().watch_folder()
    ada.output("seats", "enable")
    mia = CurlGuest.add(ada, "Mia", machine)
    mia.watch()
    for article in (STORY, "derby"):
        grace.output("claim", article)
        ada.sees("Grace", article=article)
    grace.output("give", STORY, "Mia")
    assert mia.send("POST", "/v1/" + on_lock("derby", "take"), {"confirmed": True}).status == 200
    for article in (STORY, "derby"):
        grace.sees("Mia", article=article)

    # A page opens both articles, and closes them.
    page = machine.begin(*mia.curl("/v1/sessions"), "--no-buffer", "--json", "{}")
    session = eventually("the page has a session", lambda: re.search('"session":"(.+?)"', page.stdout))[1]
    for article in (STORY, "derby"):
        assert mia.send("POST", "/v1/" + on_lock(article, "claim"), {"session": session}).status == 200
    assert mia.send("DELETE", f"/v1/sessions/{session}").status == 200
    grace.sees_free("derby")
    steadily("the file stays with Mia", lambda: grace.holder(STORY) == "Mia", 3)
    assert mia.send("POST", "/v1/" + on_lock(STORY, "release")).status == 200
    grace.sees_free(STORY)


def test_under_quorum_there_are_no_seats(lab):
    (ada,) = lab.newsroom("Ada", policy="quorum")
    refused = ada.run("seats", "enable")
    assert refused.returncode == 1 and "votes" in refused.stderr
    assert gateway(ada).get("pid") is None
