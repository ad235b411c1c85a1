"""Ada presses each button that the example CMS offers, while Grace has the article and may be offline.

Tests/Support/Situations/snapshots.json has the same situations, for the tests of what a window says.
"""

import kit
import pytest
from forms import SITE, Form, download
from kit import eventually, start
from page import row
from seats import SERVER
from tools import REDUX, needs

pytestmark = needs("chromium", REDUX)

EDITORS = ("Ada", "Grace", "Linus", "Mia", "Noor")
FIRST_IN = "Grace is offline, but may still be editing"
UNREACHABLE = "You are offline. Grace may still be editing"
RESERVED = "Grace has reserved this article, and is offline"
CONFLICT = "there will be a conflict"
PENDING = "waits for a majority of the newsroom. A take-over then gives Grace no time to save"


class Example(Form):
    @classmethod
    def of(cls, machine):
        with machine.request("POST", "/v1/board/origins", {"origin": SITE, "allowed": True}) as response:
            assert response.status == 200
        start([*machine.launcher(), "node", SERVER, machine.scratch / "store", "9000"])
        eventually("the CMS is served", lambda: download(machine, SITE))
        page = cls.on(machine, f"{SITE}/#byline={machine.byline('board')['url'].split('=')[1]}")
        page.sees("#people .self", "Ada")
        return page

    def open(self, article, label):
        self.sees(f"#{article} byline-holder", label)
        self.click(f"#{article} .edit")

    def is_in(self, state):
        self.sees(f"#page[data-state={state}]")

    def offers(self, text, *labels):
        self.sees("#bar p", text)
        self.until(f"the bar offers {labels}", lambda: self.texts("#bar .choices button") == list(labels))

    def press(self, label):
        self.click("#bar .choices button", label)

    def waits_and_stops(self, text, take):
        self.offers(text, "Wait", take)
        self.press("Wait")
        self.offers("You are next.", "Stop waiting", take)
        self.press("Stop waiting")
        self.offers(text, "Wait", take)

    def takes_over(self, label, question):
        """Cancels the question once."""
        for answer in ("Cancel", label):
            self.press(label)
            self.offers(question, label, "Cancel")
            self.press(answer)

    def saves(self):
        self.is_in("editing")
        self.fill("textarea", "Her words.")
        self.click("#save")
        self.sees("#progress", "Saved.")
        assert not self.errors, self.errors


@pytest.fixture
def office(lab, monkeypatch):
    """Returns the function that founds the newsroom, and gives Grace the articles. Grace is its admin."""
    monkeypatch.setattr(kit, "patience_seconds", 25)

    def found(count, *articles, policy="advisory", has_router=False):
        ada, grace, *others = hosts = lab.up(count)
        if has_router:
            lab("router", "answering")
        for host, editor in zip(hosts, EDITORS, strict=False):
            host.editor, host.daemon_seconds = editor, None
        kit.newsroom(grace, ada, *others, policy=policy)
        for article in articles:
            grace.byline("claim", article, "--wait")
            ada.sees("Grace", article=article)
        return ada, grace

    return found


def report_unsaved(machine, article):
    with machine.request("POST", f"/v1/locks/{article}/changes", {"changes": "unsaved"}) as response:
        assert response.status == 200


def test_each_button_works_while_all_is_well(office):
    ada, grace = office(2, "budget")
    page = Example.of(ada)
    page.open("budget", "Grace is editing")
    page.offers("Grace is editing this article.", "Ask", "Wait", "Take over")
    page.press("Wait")
    page.offers("You are next.", "Ask", "Stop waiting", "Take over")
    page.press("Ask")
    page.offers("You have asked for it.", "Stop waiting", "Take over")
    page.press("Stop waiting")
    page.offers("Grace is editing this article.", "Ask", "Wait", "Take over")
    page.takes_over("Take over", "Take this article from Grace?")
    page.saves()
    grace.sees("Ada", article="budget")


def test_each_button_works_after_the_holder_has_shut_down(office):
    ada, grace = office(2, "budget")
    report_unsaved(grace, "budget")
    ada.sees("Grace", "unsaved", article="budget")
    page = Example.of(ada)
    grace.stop_daemon()
    page.open("budget", "Grace is offline, and has unsaved changes")
    page.waits_and_stops("Grace is offline, and has unsaved changes.", "Take over")
    page.photograph("shut-down")
    page.takes_over("Take over", "Grace is offline, and has unsaved changes. Take this article")
    page.sees("#bar p", "Unsaved changes by Grace remain")
    page.saves()


def test_each_button_works_after_the_holder_has_crashed(office):
    """Her lock is held only for a few more seconds. Its unsaved changes keep the same buttons afterwards."""
    ada, grace = office(3, "budget")
    report_unsaved(grace, "budget")
    ada.sees("Grace", "unsaved", article="budget")
    page = Example.of(ada)
    page.open("budget", "Grace is editing")
    grace.crash()
    page.offers("Grace is offline.", "Wait", "Take over")
    page.photograph("crashed")
    page.waits_and_stops("Grace is", "Take over")
    page.takes_over("Take over", "Take this article from Grace?")
    page.saves()


def test_each_button_works_for_a_reserved_story_whose_holder_is_offline(office):
    ada, grace = office(3, "budget")
    grace.byline("claim", "budget", "--reserve")
    eventually("Ada knows of the reservation", lambda: ada.lock("budget").get("reserved"))
    page = Example.of(ada)
    grace.stop_daemon()
    page.open("budget", RESERVED)
    page.waits_and_stops(RESERVED, "Take over")
    page.photograph("reserved")
    page.takes_over("Take over", f"{RESERVED}. Take this article")
    page.saves()


def arrive_first(office, *articles):
    ada, grace = office(2, *articles, has_router=True)
    eventually("it is her office", lambda: any(one["known"] for one in ada.byline("networks")["networks"]))
    ada.stop_daemon()
    grace.stop_daemon()
    ada.start_daemon()
    eventually("she is alone", lambda: ada.byline("status")["connectivity"] == "alone")
    return ada, grace


def test_each_button_works_for_the_first_in_the_office(office):
    ada, grace = arrive_first(office, "budget", "mayor")
    page = Example.of(ada)
    page.open("budget", FIRST_IN)
    page.waits_and_stops(FIRST_IN, "Take over anyway")
    page.sees("#bar p", "Last seen: ")
    page.photograph("first-in")
    page.takes_over("Take over anyway", CONFLICT)
    page.saves()
    page.photograph("first-in-taken")
    ada.sees("Ada", article="budget")

    # Grace arrives while Ada reads the warning.
    page.open("mayor", FIRST_IN)
    page.press("Take over anyway")
    page.offers(CONFLICT, "Take over anyway", "Cancel")
    page.photograph("first-in-question")
    grace.start_daemon()
    page.offers("Grace is editing this article.", "Ask", "Wait", "Take over")


def test_each_button_works_on_the_board_of_the_first_in_the_office(office):
    ada, _ = arrive_first(office, "budget")
    page = Form.on(ada)
    page.sees(row("budget"), "Grace, not confirmed, may still be editing", "Wait in line")
    page.choose("budget", "takeAnyway")
    page.sees("dialog", FIRST_IN, CONFLICT)
    page.photograph("first-in-board")
    page.click("dialog [type=submit]", "Take over anyway")
    ada.sees("Ada", article="budget")


def test_each_button_works_while_she_is_cut_off(lab, office):
    """She has been asked to confirm an ordinary take-over when her cable is pulled."""
    ada, _ = office(2, "budget", "mayor", "ferry")
    page = Example.of(ada)
    page.open("budget", "Grace is editing")
    page.press("Take over")
    page.offers("Take this article from Grace?", "Take over", "Cancel")
    with page.second_tab(ada.byline("board")["url"]):
        page.choose("ferry", "take")
        lab("cable", ada.number, "down")
        page.sees("#status[data-tone=warning]", "You are offline")
        page.sees(row("ferry"), "Grace, since", "Wait in line")
        page.click("dialog [type=submit]", "Take over")
        page.sees("dialog", UNREACHABLE, CONFLICT)
        assert ada.lock("ferry")["holder"]["editor"] == "Grace"
        page.click("dialog [type=submit]", "Take over anyway")
        page.sees(f"{row('ferry')}[data-group=yours]")
    page.sees("#status", "offline")
    page.press("Take over")
    page.offers(CONFLICT, "Take over anyway", "Cancel")
    assert ada.lock("budget")["holder"]["editor"] == "Grace"
    page.press("Take over anyway")
    page.offers("You have taken this article, but Byline cannot confirm that.", "Edit anyway")
    assert ada.lock("budget")["holder"]["editor"] == "Ada"
    page.press("Edit anyway")
    page.saves()

    page.open("mayor", "Grace may still be editing")
    page.waits_and_stops(UNREACHABLE, "Take over anyway")
    page.photograph("cut-off")


def test_each_button_works_in_a_minority(lab, office):
    """Ada and Linus are split from Grace and two others."""
    ada, grace = office(5, "budget", policy="quorum")
    eventually("all vote", lambda: all(member["votes"] for member in ada.byline("members")))
    page = Example.of(ada)
    page.open("budget", "Grace is editing")
    page.offers("Grace is editing this article.", "Ask", "Wait", "Take over")
    lab.partition((1, 3), (2, 4, 5))
    page.sees("#status", "offline")
    page.waits_and_stops(UNREACHABLE, "Take over anyway")
    page.takes_over("Take over anyway", CONFLICT)
    page.offers(PENDING, "Withdraw")
    page.photograph("minority")
    page.press("Withdraw")
    page.offers(UNREACHABLE, "Wait", "Take over anyway")
    eventually("her claim has ended", lambda: all(lock["state"] != "pending" for lock in ada.byline("locks")))

    with page.second_tab(ada.byline("board")["url"]):
        page.choose("budget", "takeAnyway")
        page.click("dialog [type=submit]", "Take over anyway")
        page.sees(row("budget"), "when most machines have confirmed", "no time to save first")
        page.photograph("minority-board")
        page.click(f"{row('budget')} [data-verb=withdraw]")
        page.sees(row("budget"), "Grace, since", "Wait in line")

    page.takes_over("Take over anyway", CONFLICT)
    page.offers(PENDING, "Withdraw")
    lab("heal")
    page.saves()
    grace.sees("Ada", article="budget")


def test_each_button_works_after_her_removal(office):
    ada, grace = office(3, "budget")
    page = Example.of(ada)
    page.open("mayor", "")
    page.is_in("editing")
    page.fill("textarea", "Not saved yet.")
    grace.byline("remove", "Ada", "--yes")
    page.sees("#status", "removed")
    page.offers("no longer in the newsroom. Ask for a new invitation. Your text is still below")
    assert not page.texts("byline-holder[state=mine], byline-holder[state=locked]")
    page.photograph("removed")
    page.run("() => { globalThis.confirm = () => true; }")
    page.open("budget", "Grace")
    page.sees("#page h2", "budget")
    page.offers("no longer in the newsroom")

    page.new_tab(ada.byline("board")["url"])
    page.sees(row("budget"), "Grace", "History")
    page.photograph("removed-board")
    assert not page.errors, page.errors
