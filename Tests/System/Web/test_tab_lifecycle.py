"""Frozen, stalled, cached, reloaded, closed and crashed tabs in Chromium."""

import itertools
import time

import pytest
from kit import eventually
from redux_site import Site, needs_site
from tools import needs

pytestmark = [needs_site, needs("chromium")]
# Longer than the daemon keeps a session without a connection.
BEYOND_GRACE = 12


@pytest.fixture
def site(lab):
    site = Site(lab)
    yield site
    site.has_no_errors()


def editing(site, *articles):
    tab = site.live_tab()
    for article in articles:
        tab.value(f"app.start('{article}')")
    return tab


def test_a_frozen_leader_hands_over_and_keeps_its_article(site):
    leader, follower = editing(site, "a", "b"), editing(site, "c")
    leader.demand("Page.setWebLifecycleState", state="frozen")
    site.take("c")
    site.take("b")
    follower.reaches("app.editing('c') === 'lost'")
    time.sleep(BEYOND_GRACE)
    assert site.grace.holder("a") == "Ada"
    leader.demand("Page.setWebLifecycleState", state="active")
    leader.reaches("app.isMine('a')")
    history = leader.value("app.history")[::-1]
    live = len(list(itertools.takewhile(lambda entry: entry["status"] == "live", history)))
    assert all("b" not in entry["mine"] for entry in history[:live + 1]), "the lost article shows as its own"


def test_the_only_tab_keeps_its_article_while_it_is_frozen(site):
    tab = site.live_tab()
    lock = tab.value("app.start('alone')")["lock"]
    tab.demand("Page.setWebLifecycleState", state="frozen")
    time.sleep(BEYOND_GRACE)
    assert site.grace.lock("alone")["claim"] == lock["claim"]
    tab.demand("Page.setWebLifecycleState", state="active")
    tab.reaches("app.isMine('alone')")


def test_a_stalled_leader_is_replaced_and_its_stream_keeps_no_closed_tabs_article(site):
    leader, follower, closed = (editing(site, article) for article in "abc")
    # This stops its scripts without the event `freeze`, as an endless loop does.
    leader.demand("Debugger.enable")
    leader.demand("Debugger.pause")
    site.take("b")
    follower.reaches("!app.isMine('b')", 8)
    follower.reaches("app.status() === 'live' && app.holderOf('b') === 'Grace'")
    closed.close_tab()
    site.grace.sees_free("c", 25)
    assert site.grace.holder("a") == "Ada"
    leader.demand("Debugger.disable")
    leader.reaches("app.isMine('a') && app.holderOf('b') === 'Grace'")


def test_a_page_from_the_back_forward_cache_resumes_only_what_nobody_has_held_since(site):
    def knows_her_tenure():
        tenures = site.ada.get("history?article=b")["tenures"]
        return any(one["holder"]["editor"] == "Grace" and one.get("end") for one in tenures)

    tab = editing(site, "a", "b")
    for article in "ab":
        site.sees_hers(article)
    tab.value("setTimeout(() => location.assign('other.html'))")
    site.grace.sees_free("a", 20)
    site.grace.sees_free("b")
    site.ask("claim", "b")
    site.ask("release", "b")
    eventually("Ada's daemon knows of Grace's tenure", knows_her_tenure)
    tab.value("setTimeout(() => history.back())")
    tab.reaches("app.isMine('a')")
    assert tab.value("app.wasCached")
    tab.reaches("app.editing('b') === 'lost'")
    assert not site.ada.lock("b")


def test_a_reload_keeps_the_lock_and_a_crash_ends_it(site):
    tab, other = site.live_tab(article="reloaded"), site.live_tab()
    site.sees_hers("reloaded")
    claim = site.ada.lock("reloaded")["claim"]
    tab.reload()
    tab.reaches("app.answer.isDone")
    time.sleep(BEYOND_GRACE)
    assert site.ada.lock("reloaded")["claim"] == claim
    other.value("app.start('survivor')")
    tab.send("Page.crash")
    site.grace.sees_free("reloaded", 20)
    other.reaches("app.isMine('survivor')")


def test_no_tab_is_live_while_the_daemon_stalls(site):
    tabs = editing(site), editing(site, "paused")
    site.ada.suspend()
    for tab in tabs:
        tab.reaches("app.status() !== 'live' && !app.isMine('paused')", 8)
    site.ada.resume()
    tabs[1].reaches("app.isMine('paused')")
