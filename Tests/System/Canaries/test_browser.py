"""Editors and a guest use Byline's pages in Chromium."""

import json

import pytest
from guests import let_go, sign_in
from harness import STORY
from kit import eventually, only_with
from loopback import free_port, sees_listener
from page import connected, row
from tools import needs

pytestmark = [needs("chromium"), pytest.mark.usefixtures("no_page_errors")]


@needs("xdg-open", "/usr/lib/python3/dist-packages/gi")
def test_the_first_run_founds_a_newsroom_that_a_colleague_joins(loopback):
    # It imports gi, which the other tests do not need.
    import first_run

    class Desktop(first_run.Desktop):
        def command(self, *words):
            return [*only_with(self.environment), *words]

    machine = loopback.machine()
    # A browser is opened only on a desktop, so this names a display that does not exist.
    ada = Desktop(machine, machine.environment | {"DISPLAY": "", "WAYLAND_DISPLAY": "none"})
    ada.page = loopback.browse("about:blank")
    invitation, _ = first_run.found_in_browser(ada)
    ada.page.sees(row(first_run.ARTICLE))

    grace = loopback.machine(BYLINE_PEER=f"127.0.0.1:{ada.status()['port']}")
    joined = grace.run("join", "-", "--name", "Grace", "--json", input=invitation)
    assert joined.returncode == 0, joined
    grace.start_daemon()
    ada.page.sees(connected("Grace"))


def test_the_board_shows_a_holder_and_hands_an_article_over(loopback):
    ada, grace = loopback.newsroom("Ada", "Grace")
    ada.watch_folder()
    page = loopback.browse(ada.byline("board")["url"])
    page.sees(connected("Grace"))
    grace.byline("claim", STORY, "--wait")
    page.sees(row(STORY), "Grace")

    ada.byline("claim", "ferry", "--wait")
    grace.sees("Ada", article="ferry")
    grace.byline("ask", "ferry", "For the caption", "--within", "1h")
    page.sees(".card", "Grace", "For the caption")
    page.click(".card [data-verb=give]")
    grace.sees("Grace", article="ferry")
    page.sees(row("ferry"), "Grace")


def board_of(loopback, machine):
    page = loopback.browse(machine.byline("board")["url"])
    page.sees("#status[data-tone=good]")
    return page


def test_an_alert_that_is_read_on_one_board_goes_everywhere_and_the_others_stay(loopback):
    (ada,) = loopback.newsroom("Ada")
    ada.watch_folder()
    for event, text in (("fileChanged", "a text may be lost"), ("fileNote", "a later note")):
        ada.request("POST", "/v1/folders/alerts", {"event": event, "article": STORY, "text": text}).read()
    page, other = board_of(loopback, ada), board_of(loopback, ada)
    for board in (other, page):
        board.sees(".card", "A text may be lost")
    page.click(".card[data-kind=note] [data-verb=seen]")
    other.sees_no(".card[data-kind=note]")
    assert [one["event"] for one in ada.byline("notices")] == ["fileChanged"]
    for board in (other, page):
        board.sees_no(".card")


def test_a_limitation_is_shown_with_its_folder_and_leaves_the_status_green(loopback):
    (ada,) = loopback.newsroom("Ada")
    ada.output("folder", "add", ".", "--copy", "--markers-excluded", "--poll")
    ada.start("folder", "watch")

    def limitations():
        folders = json.load(ada.request("GET", "/v1/folders"))["folders"]
        return [folder["limitation"] for folder in folders if "limitation" in folder]

    (limitation,) = eventually("the watcher reports its limitation", limitations)
    page = board_of(loopback, ada)
    # The folder's rows move what is below them.
    page.sees(row(STORY))
    page.click("#details summary")
    page.sees("#folders li", str(ada.folder), limitation)


def test_an_admin_signs_an_invitation_only_on_request_and_withdraws_it(loopback):
    (ada,) = loopback.newsroom("Ada")
    ada.watch_folder()
    ada.byline("invite", "--uses", "3", "--expires", "1d")
    earlier = ada.byline("invites")
    page = board_of(loopback, ada)

    def look():
        page.click("#invite")
        page.click("dialog [data-verb=member]")
        page.sees("dialog li", "made by you", "3 colleagues can still use it")

    look()
    assert ada.byline("invites") == earlier
    page.click("dialog [data-verb=sign]")
    page.sees("dialog .code")
    page.key("Escape")
    look()
    page.click("dialog li:last-child [data-verb=withdraw]")
    page.sees("dialog li:last-child", "is withdrawn")
    page.photograph("invitations")
    assert ada.byline("invites") == earlier
    ada.byline("uninvite", earlier[0]["invite"])
    page.click("dialog [data-verb=withdraw]")
    page.sees("dialog .problem", "no longer open")


def test_an_editor_renames_herself_and_sees_a_loss_above_news(loopback):
    ada, grace = loopback.newsroom("Ada", "Grace")
    page = board_of(loopback, grace)
    page.click("[data-editor=Grace]")
    page.click("dialog [data-verb=rename]")
    page.fill("dialog [name=name]", "Grace Okafor")
    page.key("Enter")
    page.sees("[data-editor='Grace Okafor']")

    page.fill("#find", "原稿\u3000２０２７")
    page.click("#new-story")
    page.fill("dialog [name=title]", "\u200fתקציב")
    page.key("Enter")
    story = "原稿 ２０２７"
    ada.sees("Grace Okafor", article=story)
    assert "\ufffd" not in page.sees(row(story), "תקציב")

    ada.byline("promote", "Grace Okafor", "--yes")
    page.sees(".card", "made you an admin")
    page.sees("#invite")
    ada.byline("take", story, "--yes")
    page.sees(".card:first-child", "Ada took over")
    page.photograph("loss-above-news")


def test_a_removal_shows_its_consequences_and_is_offered_only_where_allowed(loopback):
    ada, grace = loopback.newsroom("Ada", "Grace")
    ada.byline("promote", "Grace", "--yes")
    page = board_of(loopback, grace)
    page.sees("#invite")
    page.click("[data-editor=Ada]")
    page.sees("dialog li", "senior to you")
    assert page.texts("dialog li button") == []

    port = free_port()
    grace.byline("seats", "enable", "--listen", f"127.0.0.1:{port}", "--url", f"https://127.0.0.1:{port}")
    grace.byline("seats", "add", "Mia")
    grace.byline("claim", "ferry", "--wait")
    ada.sees("Grace", article="ferry")
    page.new_tab(ada.byline("board")["url"])
    page.sees("[data-editor=Mia]")
    page.sees(row("ferry"), "Grace")
    page.click("[data-editor=Grace]")
    page.click("dialog [data-verb=remove]")
    page.sees("dialog .consequences", "ferry", "Mia", "invitations")
    assert page.texts("dialog [lang=en]") == []
    page.photograph("removal")
    page.click("dialog [type=submit]")
    eventually("both are removed", lambda: len(ada.byline("members")) == 1)


def test_a_browser_that_blocks_site_data_is_told_so_and_the_link_stays_valid(loopback):
    (ada,) = loopback.newsroom("Ada")
    link = ada.byline("board")["url"]
    page = loopback.browse(link, {"profile": {"default_content_setting_values": {"cookies": 2}}})
    page.sees("#gate", "blocks site data")
    page.sees_no("#status")
    # The page stops itself with an exception.
    page.errors.clear()
    loopback.browse(link).sees("#newsroom", "The Daily Example")


def test_a_guest_signs_in_claims_and_releases(loopback):
    ada, grace = loopback.newsroom("Ada", "Grace")
    ada.watch_folder()
    port = free_port()
    ada.byline("seats", "enable", "--listen", f"127.0.0.1:{port}", "--url", f"https://127.0.0.1:{port}")
    sees_listener(port)
    mia = loopback.browse(ada.byline("seats", "add", "Mia")["url"])
    # The browser does not know the gateway's own certificate.
    mia.click("#details-button")
    mia.click("#proceed-link")
    sign_in(mia)
    mia.click(f"{row(STORY)} [data-verb=claim]")
    grace.sees("Mia", "possiblyUnsaved")
    assert grace.run("claim", STORY).returncode == 3
    mia.click(f"{row(STORY)} [data-verb=release]")
    let_go(mia, "unchanged")
    grace.sees_free()
