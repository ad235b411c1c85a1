"""The board says who is in, keeps reserved stories, and reports gifts and missed requests."""

import pytest
from guests import NOTIFICATION_SPY, sign_in
from kit import eventually
from loopback import free_port, sees_listener
from page import row
from tools import needs

pytestmark = needs("chromium")


def board_of(loopback, machine):
    page = loopback.browse(machine.byline("board")["url"])
    page.until("the board is live", page.shows_live_board)
    return page


@pytest.fixture
def pair(loopback):
    """Ada and Grace, who has reserved derby."""
    ada, grace = loopback.newsroom("Ada", "Grace")
    grace.byline("claim", "derby", "--reserve")
    ada.sees("Grace", article="derby")
    return ada, grace


def test_an_offline_colleague_keeps_a_reserved_story_until_it_is_taken_over(loopback, pair):
    ada, grace = pair
    page = board_of(loopback, ada)
    grace.post("presence/away", note="at the stadium")
    page.sees("[data-editor=Grace]", "Grace away", "derby", "at the stadium")
    grace.stop_daemon()
    page.sees("[data-editor=Grace]", "Grace offline, last seen", "derby", "at the stadium")
    page.sees(row("derby"), "Grace, offline; reserved", "Wait in line")
    page.choose("derby", "take")
    page.sees("dialog", "Grace has reserved it", "gets a notice when that machine is online again")
    page.click("dialog [type=submit]")
    assert "reserved" not in page.sees(f"{row('derby')}[data-group=yours]")
    assert not page.errors


def test_new_story_reserves_a_name_or_shows_its_row(loopback):
    ada, grace = loopback.newsroom("Ada", "Grace")
    page = board_of(loopback, ada)
    page.sees("#none", "articles appear here")
    page.click("#new-story")
    details = {"title": "Mayor resigns", "desk": "city", "note": "<b>by six</b>"}
    for name, text in {"name": "mayor", **details}.items():
        page.fill(f"dialog [name={name}]", text)
    page.key("Enter")
    lock = grace.sees("Ada", article="mayor")
    assert lock["reserved"] and details.items() <= lock.items(), lock
    page.sees(row("mayor"), "reserved", "<b>by six</b>")

    grace.byline("claim", "derby")
    page.sees(row("derby"))
    page.click("#new-story")
    page.paste("~/Desktop/derby.md")
    page.key("Enter")
    page.sees("dialog .problem", "not a path")
    page.fill("dialog [name=name]", "Derby")
    page.key("Enter")
    page.sees("#outcome", "derby already exists")
    page.until("only its row is shown", lambda: page.texts(".row .name") == ["derby"])
    assert not ada.lock("Derby") and not page.errors


def test_claim_does_not_reserve_but_reserve_in_the_menu_does(loopback, pair):
    ada, grace = pair
    page = board_of(loopback, ada)
    page.sees(row("derby"))
    grace.byline("release", "derby")
    page.choose("derby", "note")
    page.paste("by six")
    page.fill("dialog [name=title]", "Derby ends 2-2")
    page.key("Enter")
    claimed = grace.sees("Ada", article="derby")
    assert "reserved" not in claimed
    page.sees(f"{row('derby')}[data-group=yours]")
    page.choose("derby", "reserve")
    page.sees(row("derby"), "reserved", "by six", "Derby ends 2-2")
    eventually("Grace sees the reservation", lambda: grace.lock("derby").get("reserved"))
    assert grace.lock("derby")["token"] == claimed["token"]


def test_new_story_reserves_a_name_that_was_released_today(loopback, pair):
    ada, grace = pair
    page = board_of(loopback, ada)
    page.sees(row("derby"), "reserved")
    grace.byline("release", "derby")
    page.sees(row("derby"), "Grace held it")
    page.click("#new-story")
    page.fill("dialog [name=name]", "derby")
    page.fill("dialog [name=note]", "by six")
    page.key("Enter")
    lock = grace.sees("Ada", article="derby")
    assert (lock["reserved"], lock["note"]) == (True, "by six")


def test_claim_makes_a_lock_that_was_taken_over_last_and_is_then_no_longer_offered(loopback, pair):
    ada, _ = pair
    page = board_of(loopback, ada)
    ada.byline("take", "derby", "--yes")
    page.sees(f"{row('derby')}[data-group=yours]")
    page.choose("derby", "claim")
    eventually("it lasts until it is released", lambda: "untilOpened" not in ada.lock("derby"))
    page.until("Claim is gone", lambda: not page.number_of(f"{row('derby')} [data-verb=claim]"))
    ada.output("edit", "derby", "--", "true")
    assert ada.holder("derby") == "Ada"


def test_the_last_editor_in_the_office_is_warned_when_reserving(loopback, pair):
    ada, grace = pair
    page = board_of(loopback, ada)
    ada.byline("claim", "ferry")
    grace.stop_daemon()
    page.sees("[data-editor=Grace]", "Grace offline")
    page.choose("ferry", "reserve")
    assert "stays yours" not in page.sees("#toast", "colleague knows")


def test_a_gift_has_a_card_until_it_is_dismissed(loopback, pair):
    ada, grace = pair
    page = board_of(loopback, ada)
    grace.byline("give", "derby", "Ada")
    page.sees(".card[data-kind=note]", "Grace", "derby")
    page.reload()
    page.sees(".card[data-kind=note]", "Grace", "derby")
    assert not page.texts("#toast"), "the card is enough"
    page.click(".card [data-verb=seen]")
    page.sees_no(".card")
    assert ada.byline("notices") == []


def test_a_guests_missed_request_has_a_card_but_no_second_notification(loopback, pair):
    ada, grace = pair
    port = free_port()
    address = f"127.0.0.1:{port}"
    ada.byline("seats", "enable", "--listen", address, "--url", f"https://{address}")
    sees_listener(port)
    mia = loopback.browse(ada.byline("seats", "add", "Mia")["url"])
    # The browser does not know the gateway's own certificate.
    mia.click("#details-button")
    mia.click("#proceed-link")
    sign_in(mia)
    mia.call("Browser.grantPermissions", permissions=["notifications"])
    mia.click("#new-story")
    mia.paste("ferry")
    mia.key("Enter")
    grace.sees("Mia", article="ferry")
    mia.sees("[data-editor=Mia]", "Mia (you)", "ferry")

    mia.run(NOTIFICATION_SPY)
    mia.run("() => { document.hasFocus = () => false; }")
    grace.byline("ask", "ferry", "For the caption", "--within", "30s")
    missed = ".card[data-key^=notice][data-kind=note]"
    mia.sees(missed, "You missed a request from Grace for ferry", "For the caption")
    (notification,) = mia.run("() => notified")
    assert "Grace would like ferry" in notification
    mia.click(f"{row('ferry')} [data-verb=release]")
    mia.sees_no(missed)
