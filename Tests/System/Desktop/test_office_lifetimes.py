"""How long a lock lasts that a LibreOffice window has not claimed itself."""

import pytest
from harness import steadily
from office_desktop import DRAFT, HALF, begin, desktops, wait
from office_folders import share, sync
from page import Page
from tools import needs, needs_desktop

pytestmark = [needs_desktop, pytest.mark.alone]


def take_in_a_terminal(machine, article):
    machine.byline("take", article, "--yes")


def take_on_the_board(machine, article):
    page = Page.on(machine)
    page.choose(article, "take")
    page.click("dialog button", "Take over")
    machine.sees(machine.editor, article=article)
    page.close()


def keeps(desktop, lock):
    def is_same():
        return (desktop.machine.lock(desktop.article) or {}).get("claim") == lock["claim"]

    steadily("the lock stays", is_same, 3)


def reload(desktop):
    """Chooses File > Reload."""
    loads = desktop.log.read_text().count("byline/didLoad")
    desktop.ask("post_command", ".uno:Reload")
    wait("it is loaded again", lambda: desktop.log.read_text().count("byline/didLoad") > loads)
    desktop.sees(editable=True)


@needs("chromium")
@pytest.mark.parametrize(("join", "take"), [(share, take_in_a_terminal), (sync, take_on_the_board)])
def test_a_lock_that_was_taken_over_survives_reloads_and_ends_with_the_document(desks, join, take):
    join(*desks)
    with desktops(*desks) as (ada, grace):
        begin(ada, grace)
        take(grace.machine, grace.article)
        lock = grace.machine.lock(grace.article)
        # The extension reloads the window, to make it editable and to show Ada's last words.
        grace.sees(DRAFT + HALF, editable=True)
        keeps(grace, lock)
        ada.press("Wait")
        wait("Ada waits", lambda: grace.machine.line(grace.article) == ["Ada"])
        reload(grace)
        keeps(grace, lock)
        grace.close()
        ada.sees_holder("Ada")
        ada.sees(DRAFT + HALF, editable=True)
        ada.close()
        grace.machine.sees_free(grace.article)


def test_reading_a_document_ends_a_hand_over_but_not_a_claim_or_an_assigned_reservation(desks, grace):
    share(*desks)
    with desktops(desks[0]) as (ada,):
        def read(name):
            ada.open(name)
            ada.sees(DRAFT, editable=True)
            lock = ada.machine.sees("Ada", article=ada.article)
            keeps(ada, lock)
            ada.close()
            return lock

        for name in ("given.odt", "claimed.odt", "assigned.odt"):
            ada.create(name, DRAFT)
        for name, *options in (("given.odt",), ("assigned.odt", "--reserve")):
            grace.byline("claim", name, *options)
            grace.byline("give", name, "Ada")
        ada.machine.byline("claim", "claimed.odt")
        read("given.odt")
        grace.sees_free(ada.article)
        for name in ("claimed.odt", "assigned.odt"):
            keeps(ada, read(name))
        assert grace.lock(ada.article)["reserved"]


@pytest.mark.parametrize(("load", "seconds"), [("link_to", 15), ("load_without_window", 90)])
def test_a_spreadsheet_with_a_second_model_keeps_its_lock_until_it_is_closed(desks, load, seconds):
    share(*desks)
    with desktops(desks[0]) as (ada,):
        for name in ("budget.ods", "summary.ods"):
            ada.create(name, DRAFT)
        budget = ada.machine.folder / "budget.ods"
        ada.open("summary.ods")
        ada.sees(DRAFT, editable=True)
        ada.ask(load, budget)
        ada.open("budget.ods")
        ada.append(HALF + "\n")
        ada.save()
        ada.sees(HALF, modified=False)
        lock = ada.machine.sees("Ada", "saved", article=ada.article)
        reload(ada)
        keeps(ada, lock)
        assert ada.ask("count_models", budget) == 2
        ada.close_one("summary.ods")
        ada.machine.sees_free(ada.article, seconds)
        assert ada.ask("count_models", budget) == 1
