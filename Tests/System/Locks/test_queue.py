"""The line of editors who wait for an article."""

import json
import signal

import pytest
from background import PROMPTLY
from editing import Editing
from harness import GENEROUS, steadily
from kit import eventually

ARTICLE = "front-page"


@pytest.fixture
def hosts(lab):
    """All know that Ada holds the article."""
    hosts = lab.newsroom("Ada", "Grace", "Linus")
    assert hosts[0].answer("claim", ARTICLE)["outcome"] == "held"
    lab.agree_on_lock(ARTICLE)
    return hosts


def join_line(host, place, holder):
    waiting = host.background("claim", ARTICLE, "--wait", "60s", "--json")

    def is_in_line():
        return len(holder.line(ARTICLE)) == place and f"you are number {place} in line" in waiting.stderr

    eventually(f"{host} is number {place} in line", is_in_line, 5)
    return waiting


def asks(host):
    return [waiter["asks"] for waiter in host.lock(ARTICLE)["line"]]


def test_unwait_ctrl_c_kill_9_and_a_timeout_each_remove_an_editor_from_the_line(lab, hosts):
    ada, grace, linus = hosts
    unwaited = join_line(grace, 1, ada)
    grace.output("unwait", ARTICLE)
    left = unwaited.end()
    assert left.returncode == 3 and "no longer waiting" in left.stderr
    grace.output("unwait", ARTICLE, status=3)

    interrupted = join_line(grace, 1, ada)
    interrupted.send(signal.SIGINT)
    assert interrupted.end().returncode == 128 + signal.SIGINT
    eventually("nobody waits", lambda: ada.line(ARTICLE) == [], PROMPTLY)
    grace.output("claim", ARTICLE, "--wait", "1s", status=3)
    assert grace.line(ARTICLE) == []

    killed, second = join_line(grace, 1, ada), join_line(linus, 2, ada)
    killed.send(signal.SIGKILL)
    eventually("it is out of the line", lambda: ada.line(ARTICLE) == ["Linus"], 12)
    ada.byline("release", ARTICLE)
    assert second.end().returncode == 0
    lab.everywhere("Linus has it", lambda host: host.holder(ARTICLE) == "Linus", PROMPTLY)


def test_claim_wait_reports_its_place_and_keeps_it_when_its_daemon_restarts(lab, hosts):
    ada, grace, linus = hosts
    first, second = join_line(grace, 1, ada), join_line(linus, 2, ada)
    grace.crash()
    grace.start_daemon()
    eventually("Grace has kept her place", lambda: linus.line(ARTICLE) == ["Grace", "Linus"], 5)
    ada.output("release", ARTICLE)
    got = first.end(GENEROUS)
    assert got.returncode == 0 and json.loads(got.stdout)["outcome"] == "held"
    lab.everywhere("Grace has it", lambda host: host.holder(ARTICLE) == "Grace", PROMPTLY)
    eventually("Linus is told that he has moved up", lambda: "you are number 1 in line" in second.stderr)
    assert second.is_running
    second.send(signal.SIGTERM)
    second.end()


def test_edit_waits_in_the_same_line_as_claim(hosts):
    ada, grace, linus = hosts
    edit = Editing(grace, ARTICLE)
    edit.says("you are number 1 in line")
    claim = join_line(linus, 2, ada)
    ada.byline("release", ARTICLE)
    edit.begun()
    assert edit.quit() == 5
    assert claim.end().returncode == 0


def test_ask_wait_ends_with_the_answer_even_one_given_while_its_daemon_was_down(hosts):
    ada, grace, linus = hosts
    asking = grace.background("ask", ARTICLE, "--within", "10m", "--wait")
    eventually("Ada is asked", lambda: asks(ada) == [True] and "you asked Ada" in asking.stderr, 5)
    grace.crash()
    ada.output("answer", ARTICLE, "--decline")
    grace.start_daemon()
    assert asking.end(10).returncode == 3
    assert "declined your request for front-page" in asking.stderr
    eventually("it is stored", lambda: grace.byline("notices", "--keep"))
    assert [one.get("answer") for one in grace.byline("notices")] == ["decline"], "printing is not seeing"
    eventually("nobody waits any more", lambda: ada.line(ARTICLE) == [], 15)
    assert grace.holder(ARTICLE) == "Ada"

    asking = linus.background("ask", ARTICLE, "--wait", "--json")
    eventually("Linus asks", lambda: asks(ada) == [True])
    ada.output("answer", ARTICLE, "--give")
    assert asking.end().returncode == 0


def test_an_editor_with_an_away_note_stands_behind_the_others_until_the_note_ends(lab, hosts):
    def sees_line(*editors):
        lab.everywhere(f"the line is {editors}", lambda host: host.line(ARTICLE) == list(editors))

    ada, grace, linus = hosts
    grace.output("away", "at a meeting")
    assert "away note" in grace.output("ask", ARTICLE, "--within", "1h")
    assert not any(member.get("away") for member in grace.get("presence"))
    second = join_line(linus, 2, ada)
    grace.output("away", "at lunch")
    sees_line("Linus", "Grace")
    grace.output("away", "--clear")
    sees_line("Grace", "Linus")

    grace.output("away", "at lunch")
    grace.output("claim", "derby", "--reserve")
    sees_line("Linus", "Grace")
    ada.output("release", ARTICLE)
    assert second.end(GENEROUS).returncode == 0
    linus.output("release", ARTICLE)
    ada.sees("Grace", article=ARTICLE)


def test_a_wait_that_is_repeated_after_a_restart_keeps_the_away_note(lab, hosts):
    ada, grace, linus = hosts
    join_line(grace, 1, ada)
    join_line(linus, 2, ada)
    grace.output("away", "at lunch")
    grace.stop_daemon()
    grace.start_daemon()
    lab.meet()
    steadily("Grace stays behind Linus", lambda: ada.line(ARTICLE) == ["Linus", "Grace"], 4)
