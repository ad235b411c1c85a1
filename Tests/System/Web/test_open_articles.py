"""`byline.open` of the daemon's one-file module, with TinyMCE and real keys."""

import json
import time

from firefox import Firefox
from kit import eventually
from redux_site import Site, in_both_browsers, needs_site, needs_widgets

# Longer than a draft waits until it is written.
DRAFT_DELAY = 1.2


def shows(tab, state, words, draft=None):
    look = "(({ state, draft }) => [state, app.words(), draft?.text ?? null])(app.article.getSnapshot())"
    tab.reaches(f"JSON.stringify({look}) === JSON.stringify({json.dumps([state, words, draft])})")


def opened(site, article, words="A", draft=None, **query):
    tab = site.open("open.html", id=article, **query)
    shows(tab, "editing", words, draft)
    return tab


def write(site, article, text):
    """Changes the CMS's text, as an import does."""
    site.ada.execute("curl", "-sfX", "PUT", "--json", json.dumps({"text": text}), f"127.0.0.1:9001/{article}")


def type_key(tab, key):
    tab.click("#rich_ifr >>> p")
    tab.key(key)


def reload(tab):
    tab.value("(app.isOld = true, setTimeout(() => location.reload()))")
    tab.reaches("!app.isOld")


def a_take_over_saves_rich_text_and_she_then_reads_the_holders(site):
    def she_reads():
        members = site.grace.get("presence")
        return any(one["editor"] == "Ada" and "budget" in one["viewing"] for one in members)

    tab = opened(site, "budget")
    tab.click("byline-lock[state=editing] #caption")
    tab.key("x")
    site.sees_unsaved("caption")
    assert site.changes("budget") == "unchanged"
    type_key(tab, "b")
    site.sees_unsaved("budget")
    assert site.take("budget")["lock"]["handover"]["state"] == "saved"
    shows(tab, "lost", "Ab")
    eventually("Grace sees her read", she_reads)
    write(site, "budget", "<p>Abc</p>")
    site.ask("saved", "budget", revision="3")
    shows(tab, "lost", "Abc")
    tab.value("app.article.press('wait')")
    site.ask("release", "budget")
    shows(tab, "editing", "Abc")
    assert site.changes("caption") == "unsaved"
    tab.close_tab()


def her_last_key_survives_a_reload_a_crash_and_a_refused_save(site):
    tab = opened(site, "ferry", user=1)
    for words in ("Ab", "Abc", "Abcd"):
        type_key(tab, words[-1])
        reload(tab)
        shows(tab, "editing", words)
    type_key(tab, "e")
    time.sleep(DRAFT_DELAY)
    if isinstance(tab, Firefox):
        tab.close_tab()
    else:
        tab.send("Page.crash")
    opened(site, "ferry", user=2).close_tab()
    tab = opened(site, "ferry", "Abcde", user=1)
    write(site, "ferry", "<p>Z</p>")
    assert tab.value("app.article.save()")["isDone"] is False
    tab.value("app.article.press('load')")
    shows(tab, "editing", "Z", "<p>Abcde</p>")
    reload(tab)
    shows(tab, "editing", "Z", "<p>Abcde</p>")
    tab.value("app.article.press('discard')")
    reload(tab)
    shows(tab, "editing", "Z")
    tab.close_tab()


def two_tabs_keep_two_drafts(site):
    first, second = opened(site, "mayor"), opened(site, "mayor")
    first.value("app.article.setText('<p>First</p>')")
    type_key(second, "b")
    time.sleep(DRAFT_DELAY)
    for tab in (first, second):
        tab.close_tab()
    opened(site, "mayor", "Ab", "<p>First</p>").close_tab()


def she_can_work_where_storage_is_forbidden(site):
    tab = opened(site, "weather", forbidden="indexedDB")
    type_key(tab, "b")
    reload(tab)
    shows(tab, "editing", "Ab")
    tab.close_tab()
    bare = opened(site, "sports", forbidden="indexedDB,localStorage,sessionStorage")
    type_key(bare, "b")
    time.sleep(DRAFT_DELAY)
    assert bare.value("app.article.save()")["outcome"] == "saved"
    bare.close_tab()


def while_holding_releases_only_what_it_has_taken(site):
    def act(article, revision):
        return tab.value(f"app.byline.whileHolding('{article}', () => {revision})")

    tab = opened(site, "school")
    site.ask("claim", "opinion")
    eventually("Ada's daemon knows", lambda: site.ada.holder("opinion"))
    assert act("opinion", 5)["editorText"] == "Grace is editing."
    site.ask("release", "opinion")
    site.ada.sees_free("opinion")
    done = {"isDone": True, "outcome": "done", "text": "the action on opinion is done", "revision": "5"}
    assert act("opinion", 5) == done
    site.grace.sees_free("opinion")
    write(site, "school", "<p>Renamed</p>")
    assert act("school", 2)["outcome"] == "done"
    shows(tab, "editing", "Renamed")
    site.sees_hers("school")
    assert tab.value("app.article.getSnapshot().isUnsaved") is False


@needs_site
@needs_widgets
@in_both_browsers
def test_an_open_article_keeps_her_words(lab, browser):
    site = Site(lab, browser)
    a_take_over_saves_rich_text_and_she_then_reads_the_holders(site)
    her_last_key_survives_a_reload_a_crash_and_a_refused_save(site)
    two_tabs_keep_two_drafts(site)
    she_can_work_where_storage_is_forbidden(site)
    while_holding_releases_only_what_it_has_taken(site)
    site.has_no_errors()
