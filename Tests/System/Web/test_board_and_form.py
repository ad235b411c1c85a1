"""Ada gets a CMS article on her board, and edits it in a <byline-lock>."""

import contextlib

from cms_desk import ARTICLE, Desk
from forms import needs_form_tools
from harness import steadily
from page import row
from seats import BAR

pytestmark = needs_form_tools

# Longer than the daemon keeps the session of a page that has gone.
BEYOND_GRACE_SECONDS = 12


@contextlib.contextmanager
def on_her_board(page, ada):
    with page.second_tab(ada.byline("board")["url"]):
        yield


def holds_steadily(ada):
    def holds():
        return (ada.lock(ARTICLE) or {}).get("holder", {}).get("self")

    steadily("Ada holds it", holds, BEYOND_GRACE_SECONDS)


def ends_with_her_page(page, ada, grace):
    page.is_in("editing")
    page.fill("textarea", "Her last words.")
    assert page.save()["text"] == "Her last words."
    for machine in (ada, grace):
        machine.sees_free(ARTICLE)
    assert not page.errors, page.errors


def test_a_lock_that_she_takes_back_ends_with_the_page_that_edits_it(ada, grace):
    page = Desk.of(ada, grace)
    page.open("checks&load")
    page.fill("textarea", "Not saved yet.")
    grace.sees("Ada", "unsaved", article=ARTICLE)
    grace.byline("take", ARTICLE, "--yes", "--now")
    page.sees(f"{BAR} p", "Grace took this article over")
    with on_her_board(page, ada):
        page.click(".card [data-verb=undo]")
        grace.sees("Ada", article=ARTICLE)

    text = page.sees(f"{BAR} p", "You hold this article again.", "Your text is still below")
    assert "Grace" not in text and "elsewhere" not in text, text
    page.photograph("taken-back")
    holds_steadily(ada)
    assert (page.state(), page.texts("textarea")) == ("lost", ["Not saved yet."])
    page.click(f"{BAR} [data-verb=edit]", "Edit here")
    page.click(f"{BAR} [data-verb=keep]")
    page.is_in("editing")
    assert page.texts("textarea") == ["Not saved yet."]
    ends_with_her_page(page, ada, grace)


def held_by_grace(ada, grace):
    page = Desk.of(ada, grace)
    grace.sees_free(ARTICLE)
    grace.byline("claim", ARTICLE, "--wait")
    ada.sees("Grace", article=ARTICLE)
    return page


def test_a_lock_that_she_takes_over_ends_with_the_page_that_edits_it(ada, grace):
    page = held_by_grace(ada, grace)
    with on_her_board(page, ada):
        page.choose(ARTICLE, "take")
        page.click("dialog button", "Take over")
        grace.sees("Ada", article=ARTICLE)
    # Neither the board's end nor a reload ends the lock.
    holds_steadily(ada)
    page.open("checks")
    page.reload()
    holds_steadily(ada)
    ends_with_her_page(page, ada, grace)


def test_a_lock_that_she_asks_for_ends_with_the_page_that_edits_it(ada, grace):
    page = held_by_grace(ada, grace)
    page.open("checks&load", "locked")
    with on_her_board(page, ada):
        page.click(f"{row(ARTICLE)} [data-verb=ask]")
        page.click("dialog button", "Ask")
        page.sees(row(ARTICLE), "you asked")
    page.until("Grace has the request", lambda: grace.lock(ARTICLE)["line"])
    grace.byline("answer", ARTICLE, "--give")
    page.sees(f"{BAR} p", "The article is yours now.")
    page.click(f"{BAR} [data-verb=edit]")
    ends_with_her_page(page, ada, grace)


def test_a_lock_that_she_waits_for_ends_with_the_page_that_edits_it(ada, grace):
    page = held_by_grace(ada, grace)
    with on_her_board(page, ada):
        page.choose(ARTICLE, "wait")
        page.sees(row(ARTICLE), "you are next")
        grace.byline("release", ARTICLE)
        grace.sees("Ada", article=ARTICLE)
    page.open("checks")
    ends_with_her_page(page, ada, grace)
