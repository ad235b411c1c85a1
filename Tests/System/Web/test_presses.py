"""The rows of a board change while a button is pressed, or just before."""

import pytest
from guests import invite_mia, needs_guest_tools
from harness import steadily
from kit import eventually
from page import Page, row
from tools import needs, needs_desktop

pytestmark = needs("chromium")

# The log is written as an event arrives. The list follows in a later task, unless something holds it.
HAS_HEARD = """async (text) => {
  const isLogged = document.querySelector("#events").textContent.includes(text);
  await new Promise((resolve) => setTimeout(resolve, 20));
  return isLogged;
}"""


def free_rows(page, grace, *articles):
    """The last article is at the top."""
    for article in articles:
        grace.byline("claim", article, "--wait")
        page.sees(f"{row(article)}[data-group=used]")
        grace.byline("release", article)
        page.sees(f"{row(article)}[data-group=free]")


def claim_meanwhile(page, grace, article):
    grace.byline("claim", article)
    eventually("the page has the event", lambda: page.run(HAS_HEARD, article))


def held_by(editor, machine):
    return [lock["article"] for lock in machine.byline("locks") if lock["holder"]["editor"] == editor]


@needs_desktop
def test_a_click_acts_on_the_pressed_article(ada, grace):
    """A new row keeps its distance from a pointer, but a request's card pushes the whole list down."""
    page = Page.on(ada)
    page.sees("#status[data-tone=good]")
    free_rows(page, grace, "ferry", "lead")
    ada.byline("claim", "weather", "--wait")
    grace.sees("Ada", article="weather")
    page.sees(row("weather"))
    with page.pressing(page.point(f"{row('ferry')} [data-verb=claim]")):
        grace.byline("ask", "weather", "--within", "1h")
        eventually("the page has the event", lambda: page.run(HAS_HEARD, "would like"))
    grace.sees("Ada", article="ferry")
    page.sees(".card", "Grace would like weather")
    assert sorted(held_by("Ada", ada)) == ["ferry", "weather"]


@needs_desktop
def test_a_key_acts_on_the_focused_article(ada, grace):
    page = Page.on(ada)
    page.sees("#status[data-tone=good]")
    free_rows(page, grace, "ferry", "lead")
    page.run("(selector) => document.querySelector(selector).focus()", f"{row('ferry')} .main")
    space = {"key": " ", "code": "Space", "windowsVirtualKeyCode": 32}
    page.call("Input.dispatchKeyEvent", type="keyDown", text=" ", **space)
    grace.byline("claim", "ferry", "--title", "Harbour")
    grace.byline("release", "ferry")
    claim_meanwhile(page, grace, "budget")
    page.call("Input.dispatchKeyEvent", type="keyUp", **space)
    grace.sees("Ada", article="ferry")


@needs_guest_tools
@pytest.mark.lab(hosts=3)
def test_a_tap_acts_on_the_tapped_article(ada, grace):
    """Each new row above moves a neighbour's Claim to the place of the one that she means."""
    ada.watch_folder()
    mia = invite_mia(ada)
    grace.byline("claim", "budget", "--wait")
    free_rows(mia, grace, "ferry", "lead", "sport")
    with mia.pressing(mia.point(f"{row('lead')} [data-verb=claim]")):
        claim_meanwhile(mia, grace, "column")
    assert eventually("she has an article", lambda: held_by("Mia", grace)) == ["lead"]

    mia.sees(f"{row('lead')}[data-group=yours]")
    point = mia.point(f"{row('ferry')} [data-verb=claim]")
    claim_meanwhile(mia, grace, "diary")
    mia.click_at(point)
    steadily("a tap just after the move takes no other article", lambda: held_by("Mia", grace) == ["lead"], 2)
