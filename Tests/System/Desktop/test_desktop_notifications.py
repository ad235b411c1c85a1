"""The daemon's notifications and their buttons, on each editor's session bus."""

import pytest
from kit import NotYet, eventually
from session_bus import SessionBus
from tools import needs_bus

pytestmark = needs_bus
ARTICLE = "front-page"


@pytest.fixture
def graces_options():
    return []


@pytest.fixture
def buses(lab, graces_options):
    """Ada's and Grace's. Ada holds the article."""
    ada, grace = lab.up(2)
    lab.found("Ada", "Grace")
    buses = SessionBus(ada), SessionBus(grace)
    ada.launch_daemon()
    grace.launch_daemon(*graces_options)
    lab.meet()
    assert ada.answer("claim", ARTICLE)["outcome"] == "held"
    lab.agree_on_lock(ARTICLE)
    return buses


def sees_exactly(bus, *beginnings):
    def probe():
        shown = list(bus.shown)
        if len(shown) != len(beginnings) or not all(
            one.summary == ARTICLE and one.body.startswith(text)
            for one, text in zip(shown, beginnings, strict=True)
        ):
            raise NotYet(f"it shows {shown}")
        return True

    eventually(f"the desktop shows {beginnings}", probe, 5)


@pytest.mark.parametrize("graces_options", [["--no-notify"]])
def test_a_lost_lock_is_shown_to_the_loser_unless_no_notify_is_set(lab, buses):
    (ada, grace), (adas, graces) = lab.hosts, buses
    assert grace.answer("take", ARTICLE, "--yes")["outcome"] == "held"
    sees_exactly(adas, "Grace took over at ")
    assert ada.answer("take", ARTICLE, "--yes")["outcome"] == "held"
    grace.watch().once("lost", ARTICLE)
    assert not graces.shown


def test_a_request_an_answer_and_a_hand_over_each_show_a_notification(lab, buses):
    (ada, grace), (adas, graces) = lab.hosts, buses
    grace.output("ask", ARTICLE, "only a comma", "--within", "10m")
    sees_exactly(
        adas, 'Grace would like front-page, "only a comma". '
        "Unless you answer or continue editing, the article passes to them in 10 min.")
    ada.output("answer", ARTICLE, "--in", "20m", "--message", "after the print run")
    answer = 'Ada expects to finish front-page in 20 min, "after the print run".'
    sees_exactly(graces, answer)
    eventually("the answered request is withdrawn", lambda: not adas.open)
    ada.output("release", ARTICLE)
    sees_exactly(graces, answer, "Ada gave front-page to you.")
    assert len(adas.shown) == 1, "what Ada did herself needs no word"


def test_a_waiting_editor_is_notified_on_getting_a_crashed_holders_article(lab, buses):
    ada, grace = lab.hosts
    waiting = grace.background("claim", ARTICLE, "--wait", "60s")
    eventually("Grace waits", lambda: ada.line(ARTICLE) == ["Grace"], 5)
    ada.crash()
    assert waiting.end(25).returncode == 0
    sees_exactly(buses[1], "You waited for front-page, and it is your turn.")


def test_buttons_give_an_article_away_and_take_one_from_a_crashed_holder(lab, buses):
    def is_waiting():
        lock = ada.lock(ARTICLE)
        return lock and len(lock["line"]) == 1 and (lock.get("changes") or {}).get("state") == "unsaved"

    (ada, grace), adas = lab.hosts, buses[0]
    grace.output("ask", ARTICLE)
    eventually("Ada is asked", lambda: "Give" in adas.buttons)
    adas.press_key("give")
    eventually("Grace has it", lambda: (lock := grace.lock(ARTICLE)) and lock["holder"]["self"])
    grace.output("unsaved", ARTICLE)
    waiting = ada.background("claim", ARTICLE, "--wait", "90s")
    eventually("Ada waits", is_waiting)
    grace.crash()
    eventually("Ada is blocked", lambda: adas.buttons == ["take", "Take over"], 40)
    adas.press_key("take")
    assert waiting.end(25).returncode == 0, adas.shown
