"""Ada presses each button that the example CMS offers, while Grace has the article and may be out of reach.

Tests/Support/Situations/snapshots.json has the same situations, for the tests of what a window says.
"""

from forms import SITE, Form, download
import kit
from kit import eventually, lab, start
from page import row
from seats import SERVER

EDITORS = ("Ada", "Grace", "Linus", "Mia", "Noor")
UNREACHABLE = "Grace cannot be reached, and may still be editing"
TWO_TEXTS = "there will be two texts"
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


def office(machines, *articles, policy="advisory"):
    """Founds the newsroom, and gives Grace the articles. Grace is its admin."""
    # `join` needs the host's network, and only kit's machines run the command line there.
    hosts = [kit.Machine(EDITORS[one.number - 1], one.programs, one.home, one.number) for one in machines]
    kit.newsroom(hosts[1], hosts[0], *hosts[2:], policy=policy)
    for machine, host in zip(machines, hosts, strict=True):
        machine.daemon = host.daemon
    ada, grace = machines[:2]
    for article in articles:
        grace.byline("claim", article, "--wait")
        ada.sees("Grace", article=article)


def report_unsaved(machine, article):
    with machine.request("POST", f"/v1/locks/{article}/changes", {"changes": "unsaved"}) as response:
        assert response.status == 200


def all_is_well(ada, grace):
    office((ada, grace), "budget")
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


def shut_down(ada, grace):
    office((ada, grace), "budget")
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


def crashed(ada, grace, linus):
    """Her lock is held only for a few more seconds. Its unsaved changes keep the same buttons afterwards."""
    office((ada, grace, linus), "budget")
    report_unsaved(grace, "budget")
    ada.sees("Grace", "unsaved", article="budget")
    page = Example.of(ada)
    page.open("budget", "Grace is editing")
    grace.daemon.kill()
    page.offers("Grace is gone.", "Wait", "Take over")
    page.photograph("crashed")
    page.waits_and_stops("Grace is", "Take over")
    page.takes_over("Take over", "Take this article from Grace?")
    page.saves()


def arrive_first(ada, grace, *articles):
    lab("router", "answering")
    office((ada, grace), *articles)
    eventually("it is her office", lambda: any(one["known"] for one in ada.byline("networks")["networks"]))
    ada.stop_daemon()
    grace.stop_daemon()
    ada.start_daemon()
    eventually("she is alone", lambda: ada.byline("status")["connectivity"] == "alone")


def first_in(ada, grace):
    arrive_first(ada, grace, "budget", "mayor")
    page = Example.of(ada)
    page.open("budget", UNREACHABLE)
    page.waits_and_stops(UNREACHABLE, "Take over anyway")
    page.sees("#bar p", "Last seen: ")
    page.photograph("first-in")
    page.takes_over("Take over anyway", TWO_TEXTS)
    page.saves()
    page.photograph("first-in-taken")
    ada.sees("Ada", article="budget")

    # Grace arrives while Ada reads the warning.
    page.open("mayor", UNREACHABLE)
    page.press("Take over anyway")
    page.offers(TWO_TEXTS, "Take over anyway", "Cancel")
    page.photograph("first-in-question")
    grace.start_daemon()
    page.offers("Grace is editing this article.", "Ask", "Wait", "Take over")


def first_in_on_board(ada, grace):
    arrive_first(ada, grace, "budget")
    page = Form.on(ada)
    page.sees(row("budget"), UNREACHABLE, "Wait in line")
    page.choose("budget", "takeAnyway")
    page.sees("dialog", UNREACHABLE, TWO_TEXTS)
    page.photograph("first-in-board")
    page.click("dialog [type=submit]", "Take over anyway")
    ada.sees("Ada", article="budget")


def cut_off(ada, grace):
    """She has been asked to confirm an ordinary take-over when her cable is pulled."""
    office((ada, grace), "budget", "mayor", "ferry")
    page = Example.of(ada)
    page.open("budget", "Grace is editing")
    page.press("Take over")
    page.offers("Take this article from Grace?", "Take over", "Cancel")
    with page.second_tab(ada.byline("board")["url"]):
        page.choose("ferry", "take")
        lab("cable", ada.number, "down")
        page.sees(row("ferry"), UNREACHABLE)
        page.click("dialog [type=submit]", "Take over")
        page.sees("dialog", UNREACHABLE, TWO_TEXTS)
        assert ada.lock("ferry")["holder"]["editor"] == "Grace"
        page.click("dialog [type=submit]", "Take over anyway")
        page.sees(f"{row('ferry')}[data-group=yours]")
    page.sees("#status", "offline")
    page.press("Take over")
    page.offers(TWO_TEXTS, "Take over anyway", "Cancel")
    assert ada.lock("budget")["holder"]["editor"] == "Grace"
    page.press("Take over anyway")
    page.offers("You have taken this article, but Byline cannot confirm that.", "Edit anyway")
    assert ada.lock("budget")["holder"]["editor"] == "Ada"
    page.press("Edit anyway")
    page.saves()

    page.open("mayor", UNREACHABLE)
    page.waits_and_stops(UNREACHABLE, "Take over anyway")
    page.photograph("cut-off")


def minority(ada, grace, linus, *others):
    """Ada and Linus are split from Grace and two others."""
    machines = (ada, grace, linus, *others)
    office(machines, "budget", policy="quorum")
    eventually("all vote", lambda: all(member["votes"] for member in ada.byline("members")))
    page = Example.of(ada)
    page.open("budget", "Grace is editing")
    page.offers("Grace is editing this article.", "Ask", "Wait", "Take over")
    for near in (ada, linus):
        for far in (grace, *others):
            lab("pair-block", near.number, far.number)
    page.sees("#status", "offline")
    page.waits_and_stops(UNREACHABLE, "Take over anyway")
    page.takes_over("Take over anyway", TWO_TEXTS)
    page.offers(PENDING, "Withdraw")
    page.photograph("minority")
    page.press("Withdraw")
    page.offers(UNREACHABLE, "Wait", "Take over anyway")
    eventually("her claim has ended", lambda: all(lock["state"] != "pending" for lock in ada.byline("locks")))

    with page.second_tab(ada.byline("board")["url"]):
        page.choose("budget", "takeAnyway")
        page.click("dialog [type=submit]", "Take over anyway")
        page.sees(row("budget"), "waits for a majority", "no time to save")
        page.photograph("minority-board")
        page.click(f"{row('budget')} [data-verb=withdraw]")
        page.sees(row("budget"), UNREACHABLE, "Wait in line")

    page.takes_over("Take over anyway", TWO_TEXTS)
    page.offers(PENDING, "Withdraw")
    lab("heal")
    page.saves()
    grace.sees("Ada", article="budget")


def removed(ada, grace, linus):
    office((ada, grace, linus), "budget")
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


if __name__ == "__main__":
    scenarios = (all_is_well, shut_down, crashed, first_in, first_in_on_board, cut_off, minority, removed)
    main({scenario.__name__: scenario for scenario in scenarios}, is_founded=False)
