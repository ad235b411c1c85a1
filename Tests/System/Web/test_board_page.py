"""The board's page follows the newsroom promptly, and acts on it."""

import pytest
from kit import eventually
from page import row
from timed_page import TimedPage, board_link
from tools import needs

pytestmark = needs("chromium")

CARDS = ".card:not([data-kind=ended])"
NEW_REQUESTS = """() => {
  const asked = performance.getEntriesByType("resource").map((one) => one.name);
  performance.clearResourceTimings();
  return asked;
}"""


class Board(TimedPage):
    def new_window(self, url):
        """The other windows stay visible."""
        self.new_tab(url, closes_last=False, newWindow=True)

    def submit(self, **fields):
        for name, text in fields.items():
            self.fill(f"dialog [name={name}]", text)
        self.click("dialog [type=submit]")

    def reserve(self, article, **fields):
        self.click("#new-story")
        self.submit(name=article, **fields)
        self.shows(yours(article), "reserved")

    def events(self):
        """The lines of the log under Details, which need not be open."""
        return self.run("() => [...document.querySelectorAll('#events span')].map((one) => one.textContent)")

    def dismiss(self, host):
        self.click(".card [data-verb=seen]")
        self.until("it was seen", lambda: not host.byline("notices", "--keep") and self.number_of(CARDS) == 0)


@pytest.fixture
def page(lab):
    """Ada's board, in a newsroom with Grace."""
    ada, _ = lab.newsroom("Ada", "Grace")
    link = board_link(ada)
    page = Board.at(ada, link)
    page.link = link
    page.until("the board is live", page.shows_live_board)
    return page


def claim(host, article):
    assert host.answer("claim", article)["outcome"] == "held"


def yours(article):
    return f"{row(article)}[data-group=yours]"


def test_the_board_shows_and_makes_claims_and_lists_a_lost_lock_first_until_it_is_seen(lab, page):
    ada, grace = lab.hosts
    assert "code" not in page.run("() => location.href")
    note = """<img src=x onerror="document.title='owned'">"""
    grace.output("claim", "front-page", "--desk", "politics", "--note", note)
    page.shows(row("front-page"), "Grace, since")
    assert note in page.inner_text(f"{row('front-page')} .state")
    assert page.number_of("img") == 0, "a note is text"

    page.reserve("budget", title="Budget passes")
    assert lab.agree_on_lock("budget", 5)["holder"]["editor"] == "Ada"
    assert "Budget passes" in grace.output("locks")

    grace.output("take", "budget", "--yes", "--reason", "deadline")
    page.shows(CARDS, "deadline")
    assert page.title() == "(1) The Daily Example"
    page.dismiss(ada)
    assert page.title() == "The Daily Example"
    assert any(event.startswith("budget: Grace took over") for event in page.events()), page.events()
    assert page.messages() == []


def test_the_board_sends_and_answers_requests_for_articles(lab, page):
    def grace_gets(name, article, message):
        def messages():
            return [event.get("message") for event in watch.events(name, article)]

        eventually(f"Grace is told {message}", lambda: messages()[:1] == [message])

    ada, grace = lab.hosts
    watch = grace.watch()
    claim(ada, "story")
    claim(grace, "other")
    for article in ("story", "other"):
        lab.agree_on_lock(article, 5)

    grace.output("ask", "story", "only a comma", "--within", "5m")
    page.shows(CARDS, "Grace would like story")
    assert "only a comma" in page.inner_text(CARDS)
    page.click(".card [data-verb=reply]")
    page.submit(message="not before six")
    grace_gets("answered", "story", "not before six")
    page.has(CARDS, 0)

    page.click(f"{row('other')} [data-verb=ask]")
    page.submit(message="for five minutes")
    grace_gets("asked", "other", "for five minutes")
    grace.output("answer", "other", "--in", "20m", "--message", "after print")
    page.shows(CARDS, "other in 20 min", "after print")
    page.dismiss(ada)
    assert page.messages() == []


def test_the_board_confirms_a_take_over_gives_the_article_back_and_shows_its_history(lab, page):
    def is_taken():
        reasons = [notice.get("why") for notice in grace.byline("notices", "--keep")]
        return page.number_of(yours("story")) == 1 and reasons[:1] == ["deadline"]

    grace = lab[2]
    claim(grace, "story")
    lab.agree_on_lock("story", 5)
    page.choose("story", "take")
    assert "Grace has held it since" in page.inner_text("dialog")
    page.submit(reason="deadline")
    page.until("it is taken", is_taken)
    page.choose("story", "give")
    page.submit()
    eventually("it is given back", lambda: (lock := grace.lock("story")) and lock["holder"]["self"])
    page.choose("story", "history")
    page.shows("dialog .past", "You took it over")


def test_an_offline_machine_says_so_once_and_not_in_each_row(lab, page):
    def is_offline():
        return "You are offline" in page.inner_text("#status")

    def state():
        return page.inner_text(f"{row('story')} .state")

    claim(lab[1], "story")
    lab.agree_on_lock("story", 5)
    lab("cable", 1, "down")
    page.until("the page doubts", is_offline, 15)
    assert page.title().startswith("(!) ") and state().startswith("since")
    lab("cable", 1, "up")
    page.until("it is sure again", lambda: not is_offline(), 15)


def test_confirming_a_lock_that_was_taken_over_does_not_make_it_last(lab):
    ada, grace = lab.office("Ada", "Grace")
    claim(grace, "story")
    ada.sees_holder("story", "Grace")
    ada.output("take", "story", "--yes")
    ada.sees_stored("story")
    # Grace leaves after Ada, and so could have taken the story back.
    for host in (ada, grace):
        lab.shut_down(host)
    lab.boot(ada)
    eventually("Ada is alone", lambda: ada.status()["connectivity"] == "alone", 25)
    assert ada.lock("story")["state"] == "unverified"

    page = Board.at(ada, board_link(ada))
    page.shows(f"{row('story')} [data-verb=confirm]")
    page.click(f"{row('story')} [data-verb=confirm]")
    page.submit()
    assert ada.sees("Ada", article="story")["untilOpened"]
    ada.output("edit", "story", "--", "true")
    ada.sees_free("story")


def test_ten_visible_windows_share_one_event_stream_and_each_can_claim(lab, page):
    def has_heard():
        return "Grace claimed story." in page.events() and page.shows_live_board()

    ada, grace = lab.hosts
    windows = [(page.target, page.session)]
    for number in range(2, 11):
        page.new_window("about:blank")
        page.go(board_link(ada))
        page.until(f"window {number} is live", page.shows_live_board)
        windows.append((page.target, page.session))
    grace.output("claim", "story")
    for number, window in enumerate(windows):
        page.target, page.session = window
        page.until("each window hears of it", has_heard)
        page.reserve(f"own-{number}")
    connections = ada.execute("ss", "-Htn", "state", "established", "sport = :7948").splitlines()
    assert len(connections) <= 6, connections


def test_the_board_reconnects_after_a_daemon_restart_and_lists_the_missed_changes(lab, page):
    def shows_all():
        return page.number_of(yours("story")) == 1 and page.number_of(f"{row('old')}, {row('kept')}") == 2

    def is_alone():
        buttons = page.number_of(f"{row('story')} button:enabled")
        return "Byline is not running" in page.inner_text("#status") and buttons == 0

    def tells_each_once():
        told = page.events()
        restarts = sum("Byline restarted" in event for event in told)
        claims = sum(event.startswith("Grace has held new") for event in told)
        return restarts == claims == told.count("old is free.") == 1

    ada, grace = lab.hosts
    for article in ("story", "mine"):
        claim(ada, article)
    lab.agree_on_lock("mine", 5)
    for article in ("old", "kept"):
        grace.output("claim", article)
    page.until("all are shown", shows_all)
    ada.crash()
    page.until("the page says that it is alone", is_alone)
    assert page.number_of(yours("story")) == 1, "the last known stays"
    grace.output("release", "old")
    grace.output("claim", "new")
    grace.output("take", "mine", "--yes")
    ada.start_daemon()
    page.until("it is back by itself", page.shows_live_board, 15)
    page.until("it tells what was missed, once", tells_each_once, 15)
    told = page.events()
    # A page that reconnects before the daemon has synced also sees it unverified.
    assert sum("kept" in one and "confirm" not in one for one in told) == 1, told
    assert sum("mine: Grace took over" in one for one in told) == 1, told
    assert not any(one.startswith(("mine is", "Grace has held mine")) for one in told), "it is told as a loss"
    page.click(f"{row('story')} [data-verb=release]")
    ada.sees_free("story")


def test_a_link_opens_the_board_only_once(page):
    page.new_window(page.link)
    page.shows("#gate", "has been used")
    assert page.number_of("#board[hidden]") == 1
    page.new_window(page.link.partition("#")[0])
    page.shows("#gate", "Choose Byline in the application menu")


def test_a_search_finds_a_free_article_and_its_history_shows_the_saved_revision(lab, page):
    def shows_its_day():
        is_told = "The saved revision was r42." in page.inner_text("dialog .past")
        return is_told and page.number_of("dialog .day .own") == 1

    claim(lab[1], "budget")
    page.choose("budget", "leaveNote")
    page.submit(revision="r42")
    lab[1].sees_free("budget")
    page.fill("#find", "budg")
    page.choose("budget", "history")
    page.until("its day is drawn and told", shows_its_day)
    assert page.violations() == []
    page.click("dialog [data-cancel]")
    page.click(f"{row('budget')} [data-verb=claim]")
    lock = lab.agree_on_lock("budget", 5)
    assert (lock["holder"]["editor"], lock["lastRevision"]["revision"]) == ("Ada", "r42")
    assert page.messages() == []


def test_on_the_board_an_admin_makes_a_colleague_an_admin_after_confirming_a_dialog(lab, page):
    page.click("[data-editor=Grace]")
    page.click("dialog [data-verb=promote]")
    page.shows("dialog", "Grace would become an admin")
    page.submit()
    eventually("she can invite", lambda: lab[2].run("invite").returncode == 0)


def test_the_board_shows_events_without_sending_any_request(lab, page):
    def has_loaded():
        at_start.extend(page.run(NEW_REQUESTS))
        return all(path in " ".join(at_start) for path in ("/v1/history?since=", "/v1/machine/uninvited"))

    def shows_all():
        is_logged = any("Grace released weather" in event for event in page.events())
        return is_logged and page.number_of("[data-group=used]") == 2

    at_start = []
    page.until("the page has loaded all that it needs at its start", has_loaded)
    for article in ("budget", "front-page", "weather"):
        lab[2].output("claim", article)
    lab[2].output("release", "weather")
    page.until("all is shown", shows_all)
    assert page.run(NEW_REQUESTS) == []
