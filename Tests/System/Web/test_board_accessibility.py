"""Ada uses her board with a screen reader, a keyboard, magnification, and names in other scripts."""

import datetime

from guests import enable_seats, link_for
from harness import steadily
from kit import eventually
from own_board import use_recording_program
from page import Page, row
from tools import needs, needs_desktop

pytestmark = [needs("chromium"), needs_desktop]

# Notes each text that enters an alert, unless a modal dialog hides that alert from a screen reader.
LISTEN = """() => {
  globalThis.alerts = [];
  new MutationObserver((changes) => {
    const top = document.querySelector("dialog[open]") ?? document.body;
    for (const { target, addedNodes } of changes)
      if (target.role === "alert" && addedNodes.length && top.contains(target))
        alerts.push(target.textContent);
  }).observe(document.body, { childList: true, subtree: true });
}"""
# Returns these words of an element's text as they stand on the screen, from left to right.
ORDER = """(selector, words) => {
  const text = document.querySelector(selector).firstChild;
  const left = (word) => {
    const range = new Range();
    range.setStart(text, text.data.indexOf(word));
    range.setEnd(text, range.startOffset + word.length);
    return range.getBoundingClientRect().left;
  };
  return words.sort((a, b) => left(a) - left(b));
}"""


def board_with(ada, grace, *articles):
    for article in articles:
        ada.byline("claim", article, "--wait")
        grace.sees("Ada", article=article)
    page = Page.on(ada)
    page.sees(row(articles[-1]))
    return page


def reconnect(page, ada):
    ada.stop_daemon()
    page.sees("#status", "Byline is not running")
    ada.start_daemon()
    page.sees("#status", "Connected to Grace")


def test_a_screen_reader_speaks_each_alert_once(ada, grace):
    page = board_with(ada, grace, "ferry", "lead")
    page.run(LISTEN)

    def heard():
        text = " ".join(page.run("() => alerts"))
        return text.count("Grace took over"), text.count("Grace would like lead")

    grace.byline("take", "ferry", "--yes")
    page.until("the loss is spoken", lambda: heard() == (1, 0))
    page.click("[data-editor=Ada]")
    page.sees("dialog")
    assert page.texts("#alarm") == [""], "it would be spoken again when the dialog closes"
    grace.byline("ask", "lead", "--within", "1h")
    page.until("the request is spoken in the dialog", lambda: heard() == (1, 1))
    grace.byline("unwait", "lead")
    grace.byline("ask", "lead", "--within", "1h")
    page.until("the same words are spoken again", lambda: heard() == (1, 2))
    page.key("Escape")
    reconnect(page, ada)
    page.sees(".card", "Grace would like lead")
    steadily("nothing old is spoken", lambda: heard() == (1, 2), 2)


def test_the_focus_survives_changes_and_reconnections(ada, grace):
    page = board_with(ada, grace, "ferry", "lead")
    for article in ("ferry", "lead"):
        grace.byline("ask", article, "--within", "1h")
        page.sees(".card", f"Grace would like {article}")
    give = "[aria-label='Give: lead, requested by Grace']"
    page.run("(selector) => document.querySelector(selector).focus()", give)
    grace.byline("unwait", "ferry")
    page.until("the first card goes", lambda: len(page.texts(".card")) == 1)
    assert page.texts(f"{give}:focus")
    for control in ("#find", f"{row('ferry')} .more", give):
        page.sees(control)
        page.run("(selector) => document.querySelector(selector).focus()", control)
        reconnect(page, ada)
        page.sees(f"{control}:focus")
    grace.byline("unwait", "lead")
    page.sees("#articles:focus")


def test_a_banner_shows_the_cards_that_magnification_hides(ada, grace):
    page = board_with(ada, grace, *(f"story-{number}" for number in range(12)))
    page.resize(680, 400)
    page.run("() => scrollTo(0, document.body.scrollHeight)")
    grace.byline("ask", "story-1", "--within", "1h")
    page.sees("#banner", "Grace would like story-1")
    grace.byline("take", "story-0", "--yes")
    page.sees("#banner", "story-0: Grace took over", "Show all 2")
    assert 0 <= page.run("() => document.querySelector('#banner').getBoundingClientRect().top") < 50
    page.check("banner")
    page.click("#banner-show")
    page.sees(".card:focus", "Grace took over")
    page.sees_no("#banner")
    page.call("Emulation.setEmulatedMedia", features=[{"name": "forced-colors", "value": "active"}])
    assert page.run("() => getComputedStyle(document.activeElement).borderTopWidth") == "3px"
    page.photograph("forced-colours")


def test_other_scripts_and_locales_are_shown_correctly(ada, grace):
    sarah, budget, file_name = "שרה", "תקציב", "Budget\u00a0: le vote.md"
    opened = use_recording_program(ada)
    (ada.folder / file_name).write_text("Words.\n")
    ada.watch_folder()
    grace.byline("rename", sarah)
    page = board_with(ada, grace, budget)
    page.call("Emulation.setTimezoneOverride", timezoneId="Asia/Kathmandu")
    page.call("Emulation.setLocaleOverride", locale="da")
    page.reload()
    page.sees(".row .name", "Budget : le vote.md")
    page.click("[data-key^='Articles/Budget'] [data-verb=open]")
    eventually("her program gets the file", lambda: opened.exists() and file_name in opened.read_text())

    grace.byline("take", budget, "--yes")
    ada.sees(sarah, article=budget)
    since = datetime.datetime.fromisoformat(ada.lock(budget)["since"])
    time = f"{since.astimezone(datetime.timezone.utc) + datetime.timedelta(hours=5, minutes=45):%H.%M}"
    page.sees(".card", f"took over at {time}")
    page.sees(row(budget), f"since {time}")
    words = [budget, sarah, "took over"]
    assert page.run(ORDER, "[data-kind=alarm] .headline", words) == words
    page.check("scripts")


def spoken_people(page):
    """The names that a screen reader gets for the buttons of People."""
    section = page.demand("Runtime.evaluate", expression="document.querySelector('#people')")
    query = {"objectId": section["result"]["objectId"], "role": "button"}
    nodes = page.demand("Accessibility.queryAXTree", **query)["nodes"]
    return [node["name"]["value"] for node in nodes if not node["ignored"]]


def test_people_and_new_story_work_by_keyboard_and_with_a_screen_reader(ada, grace):
    enable_seats(ada)
    for guest in ("Linus", "Mia", "Noor", "Tom"):
        link_for(guest, ada)
    grace.byline("claim", "derby")
    grace.post("presence/away", note="lunch")
    page = board_with(ada, grace, "ferry")
    page.sees("[data-editor=Grace]", "lunch")
    page.sees("[data-editor=Tom]")
    assert spoken_people(page)[1] == "Grace, away, “lunch”, holds derby"
    assert len(spoken_people(page)) == 6 and not page.texts("#all-people")
    page.check("people")

    page.resize(390, 800)
    dark = {"name": "prefers-color-scheme", "value": "dark"}
    page.call("Emulation.setEmulatedMedia", features=[dark])
    page.sees("#all-people[aria-expanded=false]", "Show all 6")
    assert len(spoken_people(page)) == 5
    page.run("() => document.querySelector('#invite').focus()")
    for _ in range(6):
        page.key("Tab")
    page.key("Enter")
    page.sees("#all-people[aria-expanded=true]:focus")
    assert len(spoken_people(page)) == 6
    page.key("Tab")
    page.key("Tab")
    page.key("Enter")
    page.paste("mayor")
    page.check("new-story")
    page.key("Enter")
    page.sees(row("mayor"))
    page.sees("#new-story:focus")

    # Among the offline people, this name is the last, so the focused entry moves.
    grace.byline("rename", "Zoe")
    page.sees("[data-editor=Zoe]")
    page.run("() => document.querySelector('[data-editor=Zoe]').focus()")
    grace.stop_daemon()
    page.sees("#people li:last-child [data-editor=Zoe]:focus", "offline")
    page.check("people-dark")
    page.key("Enter")
    page.sees("dialog li", "offline, last seen", "lunch")
    page.key("Escape")
    page.sees("[data-editor=Zoe]:focus")
