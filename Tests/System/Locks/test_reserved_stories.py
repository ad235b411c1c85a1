"""A reserved story stays with its holder while that machine is off."""

import json

from curl_guest import CurlGuest
from harness import STORY, steadily
from kit import eventually
from peer import Peer

REFUSAL = "Linus has reserved derby, and is offline"


def sees_gone(host, editor):
    eventually(f"{editor} is gone", lambda: host.presence()[editor] == "gone")


def is_reserved(host):
    lock = host.lock("derby")
    return (lock["holder"]["editor"], lock["state"], lock.get("reserved")) == ("Linus", "held", True)


def test_a_reservation_outlasts_absence_and_restarts_until_a_colleague_takes_it_over(lab):
    ada, grace, linus = lab.newsroom("Ada", "Grace", "Linus")
    assert "You reserved derby." in linus.output("claim", "derby", "--reserve")
    linus.output("claim", "ferry")
    lab.agree_on_lock("ferry")
    linus.stop_daemon()
    eventually("the plain lock is orphaned", lambda: grace.lock("ferry")["state"] == "orphaned", 25)
    for command in ("claim", "ask"):
        refused = grace.run(command, "derby")
        assert refused.returncode == 3 and REFUSAL in refused.stderr, refused
        assert "byline take derby" in refused.stderr and "byline ask" not in refused.stderr

    grace.stop_daemon()
    grace.start_daemon()
    grace.output("status", "--wait")
    eventually("it is still refused", lambda: REFUSAL in grace.run("claim", "derby").stderr)
    linus.start_daemon()
    lab.meet()
    steadily("it stays reserved", lambda: all(map(is_reserved, lab.hosts)), 2)

    linus.crash()
    sees_gone(grace, "Linus")
    assert "reserved" not in grace.byline("take", "derby")["lock"]
    ada.sees_holder("derby", "Grace")
    linus.start_daemon()
    eventually("Linus is notified", lambda: "You lost derby: Grace took over" in linus.output("notices"))


def test_only_a_persons_plain_claim_of_one_article_can_reserve(lab):
    (ada,) = lab.newsroom("Ada")
    stream = ada.request("POST", "/v1/sessions", {})
    session = json.loads(next(line for line in stream if line.startswith(b"data:"))[5:])["session"]
    for route, fields in (
        ("locks/derby/claim", {"agent": "linter"}), ("locks/derby/claim", {"session": session}),
        ("batch/claim", {"articles": ["derby", "ferry"]}), ("locks/derby/wait", {}), ("locks/derby/take", {}),
        ("locks/derby/ask", {}),
    ):
        response = ada.request("POST", f"/v1/{route}", {"reserve": True, **fields})
        assert (response.status, json.load(response)["field"]) == (400, "reserve"), (route, fields)
    for more in ("--wait", "ferry"):
        ada.output("claim", "derby", more, "--reserve", status=64)
    assert ada.get("locks") == []


def test_an_agent_is_told_that_an_article_is_reserved(ada, grace):
    def call(tool, article):
        result = agent.request("tools/call", {"name": tool, "arguments": {"article": article}})["result"]
        return result["structuredContent"]

    for article in ("derby", STORY):
        grace.output("claim", article, "--reserve")
    ada.sees("Grace")
    blocked = ada.run("guard", "story.md")
    assert blocked.returncode == 2 and f"{STORY} is reserved by Grace" in blocked.stderr, blocked

    grace.stop_daemon()
    sees_gone(ada, "Grace")
    agent = Peer(ada, "mcp")
    client = {"name": "linter", "version": "1"}
    agent.request("initialize", {"protocolVersion": "2025-11-25", "capabilities": {}, "clientInfo": client})
    for tool in ("claim", "ask"):
        answer = call(tool, "derby")
        assert (answer["outcome"], answer["lock"]["isReserved"]) == ("refused", True), answer
        assert "the holder has reserved it, and may keep it for days" in answer["next"]


def test_the_last_editor_in_the_office_is_warned_that_no_colleague_knows_of_a_reservation(lab):
    ada, laptop, grace = lab.newsroom("Ada", "Ada", "Grace")
    for one, other in ((ada, laptop), (laptop, ada)):
        one.output("devices", "--add", other.device)
    ada.output("seats", "enable")
    CurlGuest.add(ada, "Mia", grace).watch()
    eventually("Mia is connected", lambda: ada.presence()["Mia"] == "here")
    early = ada.run("claim", "early", "--reserve")
    assert "It stays yours" in early.stdout and not early.stderr, early
    grace.stop_daemon()
    sees_gone(ada, "Grace")

    reserved, released = ada.run("claim", "derby", "--reserve"), ada.run("release", "early")
    for result, risk in ((reserved, "claim"), (released, "reserved")):
        assert result.returncode == 0 and "no colleague knows" in result.stderr.lower(), result
        assert risk in result.stderr and "stays yours" not in result.stdout, result
    for command in ("claim", "release"):
        assert not ada.byline(command, "ferry").get("warning")


def test_a_connected_always_on_member_spares_the_last_editor_the_warning_about_a_reservation(lab):
    ada, grace, hub = lab.up(3)
    lab.found("Ada", "Grace")
    ada.start_daemon()
    hub.output("join", ada.byline("invite")["code"], "--name", "Hub", "--agent", "--peer", ada.address())
    for host in (grace, hub):
        host.start_daemon()
    lab.meet()
    grace.stop_daemon()
    sees_gone(ada, "Grace")
    assert not ada.byline("claim", "derby", "--reserve").get("warning")

    hub.stop_daemon()
    sees_gone(ada, "Hub")
    assert ada.byline("claim", "ferry", "--reserve")["warning"]


def test_the_only_editor_of_a_newsroom_reserves_and_releases_without_a_warning(lab):
    (ada,) = lab.newsroom("Ada")
    assert not ada.byline("claim", "derby", "--reserve").get("warning")
    assert not ada.byline("release", "derby").get("warning")


def test_a_reservation_is_assigned_with_a_notice_and_is_taken_back_with_its_note(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    ada.output("claim", "derby", "--reserve")
    ada.output("give", "derby", "Grace")
    assert ada.sees("Grace", article="derby")["reserved"]
    eventually("Grace is notified", lambda: "reserved" in grace.output("notices", "--keep"))

    grace.output("claim", "derby", "--note", "by six")
    assert "reserved" not in ada.byline("take", "derby", "--yes")["lock"]
    grace.sees("Ada", article="derby")
    lock = grace.byline("undo")["lock"]
    assert (lock["reserved"], lock["note"]) == (True, "by six")


def test_only_a_reservation_keeps_its_lifetime_when_it_moves_to_a_linked_machine(lab):
    desktop, laptop = lab.newsroom("Ada", "Ada")
    for one, other in ((desktop, laptop), (laptop, desktop)):
        one.output("devices", "--add", other.device)
    desktop.output("claim", "derby", "--reserve")
    desktop.output("claim", "ferry")
    lab.agree_on_lock("ferry")
    for article in ("derby", "ferry"):
        laptop.output("take", article)
        laptop.output("edit", article, "--", "true")
    desktop.sees_free("ferry")
    lock = desktop.lock("derby")
    assert (lock["holder"]["device"], lock["reserved"]) == (laptop.device, True)


def test_a_rekey_passes_on_only_reserved_stories(lab):
    ada, grace, laptop = lab.up(3)
    lab.hosts.remove(laptop)
    lab.found("Ada", "Grace")
    lab.start()
    grace.output("claim", "derby", "--reserve", "--title", "Derby ends 2-2")
    grace.output("claim", "ferry")
    lab.agree_on_lock("ferry")
    grace.stop_daemon()
    answer = ada.output("rekey", "Grace", "--yes")
    assert all(word in answer for word in ("reserved", "headline", "note")), answer
    laptop.output("join", answer.split()[-1], "--name", "Grace", "--peer", ada.address())
    laptop.start_daemon()
    lock = ada.sees("Grace", article="derby")
    assert (lock["holder"]["device"], lock["reserved"]) == (laptop.device, True)
    steadily("the other lock has ended", lambda: not ada.lock("ferry"), 2)
