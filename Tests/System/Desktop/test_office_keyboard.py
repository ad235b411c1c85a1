"""A colleague's act never takes the editor's keyboard, and her take-over still finishes."""

import contextlib
import subprocess
import threading

import pytest
from harness import steadily
from kit import start
from office_desktop import DRAFT, HALF, REST, begin, desktops, finish_sentence, wait
from office_folders import share
from tools import needs_desktop, needs_kde_office

# A holder has five seconds for several stores.
pytestmark = [needs_desktop, pytest.mark.alone, pytest.mark.debian13]
WORD = "lorem"


@contextlib.contextmanager
def typing(desktop):
    """Types one word again and again. The list has each time that it was typed."""
    def run():
        while not is_done.is_set():
            desktop.type(WORD)
            typed.append(WORD)
            is_done.wait(0.3)

    typed, is_done = [], threading.Event()
    thread = threading.Thread(target=run)
    thread.start()
    try:
        yield typed
    finally:
        is_done.set()
        thread.join()


def take_over_and_save(ada, grace):
    """Nothing of Ada's holds the file while Grace finishes the sentence."""
    grace.press("Take over")
    grace.sees(DRAFT + HALF, editable=True)
    assert not ada.has_handle()
    finish_sentence(grace)
    ada.sees_holder("Grace", "saved")


def test_a_take_over_does_not_end_her_input_in_another_document(desks):
    """Ada types into a cell of her own spreadsheet. The article behind it is updated when she returns."""
    share(*desks)
    with desktops(*desks) as (ada, grace):
        begin(ada, grace)
        ada.create("../private.ods", "Lunch")
        ada.open("../private.ods")
        ada.name = "private.ods"
        ada.append(" ")
        ada.name = "story.odt"
        with typing(ada) as typed:
            take_over_and_save(ada, grace)
            steadily("the spreadsheet keeps the focus", lambda: "private" in ada.title(), 2)
        ada.keys("Return")
        ada.name = "private.ods"
        assert ada.sees(WORD)["text"] == "Lunch " + "".join(typed)
        ada.switch_to("story.odt")
        ada.sees(DRAFT + HALF + REST, editable=False, bar="Your changes were saved")
        assert grace.has_marker() and not list(ada.machine.scratch.glob("profile/user/backup/byline-*"))
        recent = str(ada.ask("recent_documents"))
        assert "Articles/story.odt" in recent and "backup" not in recent, recent


@pytest.mark.release
def test_a_take_over_finishes_while_she_types_in_another_program(desks):
    """Ada types into another program, with an encrypted Word file behind it."""
    share(*desks)
    with desktops(*desks) as (ada, grace):
        begin(ada, grace, "story.docx", "secret")
        notes = ada.machine.scratch / "notes"
        command = ["xterm", "-T", "Terminal", "-e", f"cat > {notes}"]
        start(command, env=ada.machine.environment, stderr=subprocess.DEVNULL)
        ada.sees_title("Terminal")
        with typing(ada) as typed:
            take_over_and_save(ada, grace)
            grace.close()
            ada.machine.sees_free(ada.article)
            steadily("the terminal keeps the focus", lambda: "Terminal" in ada.title(), 2)
        ada.keys("Return")
        assert wait("the line is written", notes.read_text) == "".join(typed) + "\n"
        # Opening it again finds the window.
        ada.open(ada.name, "secret")
        ada.sees(DRAFT + HALF + REST, editable=True)
        assert ada.has_marker()


@pytest.mark.parametrize(
    "toolkit", ["gtk3", pytest.param("kf6", marks=[needs_kde_office, pytest.mark.only_debian13])])
def test_a_request_does_not_interrupt_typing_in_the_search_field(desks, grace, toolkit):
    """A request and its end change the bars while Ada types into the search field."""
    share(*desks)
    with desktops(desks[0], toolkit=toolkit) as (ada,):
        ada.create("story.odt", DRAFT)
        ada.open("story.odt")
        ada.append(HALF)
        ada.sees(HALF)
        grace.sees("Ada", "unsaved", article=ada.article)
        ada.keys("ctrl+f")
        wait("the search field is open", lambda: ada.ask("has_search_field"))
        ada.ask("finish_layout")
        with typing(ada):
            for command in ("ask", "unwait", "ask"):
                grace.run(command, ada.article)
                steadily("the article is unchanged", lambda: ada.sees(HALF)["text"] == DRAFT + HALF, 2)
        ada.keys("Escape")
        assert ada.sees(bar="Grace asks")["text"] == DRAFT + HALF


@pytest.mark.release
def test_a_take_over_finishes_while_she_is_in_a_dialog(desks):
    """Grace can edit at once. Ada's window takes no text, and is updated when her dialog has closed."""
    share(*desks)
    with desktops(*desks) as (ada, grace):
        for name, key in (("modal.odt", "alt+shift+p"), ("menu.odt", "shift+F10"), ("find.odt", "ctrl+h")):
            begin(ada, grace, name)
            # In a document that has replaced the Start Center, a menu does not give the focus back.
            ada.click_at(800, 500)
            ada.keys(key)
            wait("it is open", lambda: ada.ask("is_dialog_open"))
            take_over_and_save(ada, grace)
            if name == "find.odt":
                ada.switch_to(name)
                ada.sees(bar="when you close the dialog")
                ada.picture("find")
                ada.type(WORD)
                ada.keys("ctrl+s")
                steadily("it takes no text", lambda: ada.shows(modified=False), 2)
                ada.activate("Find and Replace")
            ada.keys("Escape")
            ada.sees(DRAFT + HALF + REST, editable=False)
            for desktop in (ada, grace):
                desktop.close()


def change_while_detached(ada, colleague, name):
    ada.create(name, DRAFT)
    ada.open(name)
    ada.append(HALF)
    ada.keys("ctrl+h")
    ada.sees_title("Find and Replace")
    colleague.sees("Ada", "unsaved", article=ada.article)
    colleague.byline("take", ada.article, "--yes")
    wait("the marker has gone", lambda: not ada.has_marker())
    ada.shortcuts("ctrl+a")
    ada.type("Monday")
    ada.choose("Replace All")
    ada.sees("met on .", modified=True)
    ada.choose("Close")
    ada.sees_title(name)
    ada.click_at(800, 500)
    ada.sees(button="Save a copy")


@pytest.mark.release
def test_a_window_without_its_file_cannot_save_to_it(desks, grace):
    """Replace All changes a window that has given up its file. She reloads one, and saves another."""
    share(*desks)
    with desktops(desks[0]) as (ada,):
        change_while_detached(ada, grace, "first.odt")
        ada.ask("post_command", ".uno:Reload")
        ada.choose("Yes")
        ada.sees(DRAFT + HALF, editable=False, button="Take over")
        ada.close()

        change_while_detached(ada, grace, "story.odt")
        saved = ada.file.read_bytes()
        grace.byline("release", ada.article)
        ada.sees(bar="cannot save to its file")
        ada.shortcuts("ctrl+s")
        steadily("it is not saved", lambda: ada.shows(modified=True), 2)
        ada.keys("ctrl+shift+s")
        ada.save_as(mine := ada.machine.scratch / "mine.odt")
        ada.sees_title(mine.name)
        assert "met on ." in ada.read(mine) and ada.file.read_bytes() == saved


def test_a_hand_over_keeps_her_cursor_and_view(desks, grace):
    """Through a hand-over and back, Ada sees the same lines, and types on where she was."""
    def is_in_place():
        now = ada.ask("place")
        return now["cursor"] == before["cursor"] and abs(now["top"] - before["top"]) <= line_twips

    line_twips = 300
    share(*desks)
    with desktops(desks[0]) as (ada,):
        ada.create("long.odt", "\r".join(f"Paragraph {number} of the story." for number in range(400)))
        ada.open("long.odt")
        ada.sees(editable=True)
        ada.ask("finish_layout")
        ada.append("!")
        ada.shortcuts(*["Prior"] * 4, "Up", "Home", "ctrl+Right")
        ada.type("new ")
        ada.sees("Paragraph new ")
        before = ada.ask("place")
        assert before["top"] > 100 * line_twips
        grace.sees("Ada", "unsaved", article=ada.article)
        grace.byline("take", ada.article, "--yes")
        ada.sees(editable=False, button="Take over")
        assert is_in_place(), (before, ada.ask("place"))
        grace.byline("release", ada.article)
        ada.sees(editable=True, bars="")
        assert is_in_place(), (before, ada.ask("place"))
        ada.type("words ")
        ada.sees("Paragraph new words ")
