"""Tabs, React and permissions in Chromium."""

import time

import pytest
from kit import eventually
from redux_site import Site, needs_site
from tools import needs

pytestmark = [needs_site, needs("chromium")]


@needs("/usr/share/nodejs/react", "/usr/share/nodejs/react-dom")
def test_reacts_strict_mode_and_two_components_keep_one_lock(lab):
    site = Site(lab)
    tab = site.open("react.html")
    tab.reaches("globalThis.app")
    tab.value("app.show('opinion', ['title', 'body'])")
    tab.reaches("document.querySelectorAll('textarea:read-write').length === 2")
    tab.reaches("app.answers.length === 4")
    assert tab.value("app.answers") == ["held"] * 4
    claim = site.ada.lock("opinion")["claim"]
    tab.value("app.show('opinion', ['body'])")
    # New keys mount the component again, as a hot reload does.
    tab.value("app.show('opinion', ['reloaded'])")
    tab.reaches("app.answers.length === 6")
    assert site.ada.lock("opinion")["claim"] == claim
    tab.value("app.show('weather', ['reloaded'])")
    site.sees_hers("weather")
    site.grace.sees_free("opinion", 5)
    tab.value("app.show('weather', [])")
    site.grace.sees_free("weather", 5)
    site.has_no_errors()


def test_an_old_tab_cannot_save_after_a_new_tab_got_the_article_back(lab):
    site = Site(lab)
    old = site.live_tab()
    old.value("app.start('budget', { revision: 40 })")
    assert old.value("app.save('budget', 41)")["outcome"] == "saved"
    site.take("budget")
    site.ask("release", "budget", revision="42")
    site.ada.sees_free("budget")
    old.reaches("app.editing('budget') === 'lost'")
    fresh = site.live_tab()
    assert fresh.value("app.start('budget', { revision: 42 })")["outcome"] == "held"
    old.reaches("app.holderOf('budget') === 'Ada'")
    assert [tab.value("app.isMine('budget')") for tab in (old, fresh)] == [False, True]
    refused = old.value("app.save('budget', 43)")
    assert (refused["isDone"], refused["wasCalled"]) == (False, False)
    assert "reload" in refused["text"]
    assert fresh.value("app.save('budget', 43)")["outcome"] == "saved"
    eventually("Grace knows it", lambda: site.grace.lock("budget")["lastRevision"]["revision"] == "43")
    site.has_no_errors()


def test_the_cause_of_a_blocked_request_is_named(lab):
    def permit(origin, setting):
        permission = {"name": "loopback-network"}
        site.browser.demand("Browser.setPermission", origin=origin, permission=permission, setting=setting)

    def fails(origin, code):
        tab = site.open(origin=origin)
        tab.reaches(f"app.store.getState().byline.connection.code === '{code}'")
        return tab

    # The same site under names that Chromium treats as public.
    secure, insecure = "http://cms.example:9000", "http://plain.example:9000"
    site = Site(lab, origins=[secure, insecure], options=(
        "--host-resolver-rules='MAP *.example 127.0.0.1' --ip-address-space-overrides=127.0.0.1:9000=public "
        f"--unsafely-treat-insecure-origin-as-secure={secure}"
    ))
    permit(secure, "denied")
    tab = fails(secure, "localNetworkDenied")
    assert "bylined" not in tab.value("app.store.getState().byline.connection.cause")
    permit(secure, "granted")
    tab.reaches("app.status() === 'live'")
    fails(insecure, "insecureOrigin")
    permit("http://localhost:9000", "granted")
    fails("http://localhost:9000", "originNotAllowed")
    site.has_no_errors()


def test_a_cms_on_the_intranet_blames_a_stopped_daemon_and_not_https(lab):
    intranet = "http://10.77.0.1:9000"
    site = Site(lab, origins=[intranet])
    tab = site.open(origin=intranet)
    tab.reaches("app.status() === 'live' && !isSecureContext")
    site.ada.stop_daemon()
    # The first failure is that of the open stream, which gets no diagnosis.
    time.sleep(3)
    label = tab.value("app.byline.selectors.outageOf(app.store.getState()).label")
    assert label == "Byline is not running. Choose Byline in the application menu."
    site.has_no_errors()


@pytest.mark.release
@pytest.mark.alone
def test_50_tabs_that_open_under_load_all_get_their_article(lab):
    site = Site(lab, options="--renderer-process-limit=6")
    for _ in range(2):
        site.ada.spawn("load", "timeout", "20", "sh", "-c", "while :; do :; done")
    tabs = {f"tab-{number}": site.open(article=f"tab-{number}") for number in range(50)}
    for article, tab in tabs.items():
        tab.reaches(f"app.answer && app.isMine('{article}')", 90)
    assert sorted(lock["article"] for lock in site.ada.get("locks")) == sorted(tabs)
    board = site.browser.open(site.ada.post("board/links")["url"])
    board.reaches("document.querySelector('#rows').textContent.includes('tab-49')")
    site.has_no_errors()
