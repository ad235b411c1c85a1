"""A save or a reload by Byline destroys nothing, in any format."""

import os
import shutil
import zipfile

import pytest
from harness import steadily
from office_desktop import DRAFT, HALF, REST, begin, desktops, take_over, wait
from office_folders import share, watch
from tools import needs_desktop

# A holder has five seconds for several stores.
pytestmark = [needs_desktop, pytest.mark.alone, pytest.mark.debian13]
INPUT_LINE = (700, 141)


def kept_content(desktop, suffix):
    kept = desktop.kept_file()
    assert kept.suffix == suffix
    return zipfile.ZipFile(kept).read("content.xml").decode()


def test_a_second_sheet_of_a_csv_file_is_not_lost(desks):
    """A CSV file is handed over while it can hold everything, and is left alone once it cannot."""
    share(*desks)
    with desktops(*desks) as (ada, grace):
        ada.machine.folder.joinpath("poll.csv").write_text("Votes\n")
        ada.open("poll.csv")
        ada.append(" counted\nNorth")
        grace.machine.sees("Ada", "unsaved", article=ada.article)
        grace.open("poll.csv")
        grace.press("Take over")
        grace.sees("Votes counted", editable=True)
        original = ada.file.read_bytes()
        assert b"North" in original

        grace.append("\n\nSouth\n")
        grace.ask("add_sheet")
        grace.type("Turnout")
        ada.sees(bar="unsaved changes")
        ada.press("Take over")
        grace.sees(modified=True, bar="cannot hold all of your text", button="Save a copy")
        ada.sees(bar="Grace has changes that are not in this document")
        grace.picture("second-sheet")
        content = kept_content(grace, ".ods")
        assert "South" in content and "Turnout" in content
        assert ada.file.read_bytes() == original

        grace.keys("ctrl+shift+s")
        grace.save_as(grace.file)
        grace.choose("Yes")
        grace.keep_format()
        grace.sees_title("Byline")
        grace.picture("save-as")
        grace.answer("Byline", "Return")
        grace.sees(modified=True, bar="not saved, because Ada holds it")
        assert ada.file.read_bytes() == original


@pytest.mark.release
def test_a_reload_keeps_what_her_own_save_has_dropped(desks, grace):
    """She has saved a footnote into a text file, which drops it. The reload must not."""
    share(*desks)
    with desktops(desks[0]) as (ada,):
        ada.create("brief.txt", DRAFT)
        ada.open("brief.txt")
        ada.append(HALF)
        ada.sees(HALF)
        ada.ask("command", ".uno:InsertFootnote")
        ada.type("Source")
        ada.save()
        ada.sees(modified=False)
        grace.sees("Ada", "saved", article=ada.article)
        grace.byline("take", ada.article, "--yes")
        ada.sees(HALF, editable=False)
        assert "Source" in kept_content(ada, ".odt")


@pytest.mark.release
def test_a_merge_waits_for_her_window_which_then_shows_the_result(desks):
    """A merge waits for the changes in her window, and an unchanged window gets the result."""
    files = [machine.folder / "brief.txt" for machine in desks]
    for machine, file in zip(desks, files, strict=True):
        file.write_text("One.\n\nTwo.\n")
        os.utime(file, (1e9, 1e9))
        watch(machine, "--copy", "--markers-excluded")
    for machine, edit in zip(desks, ("s/One/Ada/", "s/Two/Grace/"), strict=True):
        assert machine.run("edit", "brief.txt", "--", "sed", "-i", edit, "brief.txt").returncode == 0
    shutil.copy(files[1], files[0].with_name("brief.sync-conflict-20270115-091200-ABCDEFG.txt"))
    wait("Ada knows", lambda: "conflictFile" in str(desks[0].byline("conflicts")))
    with desktops(desks[0]) as (ada,):
        ada.open("brief.txt")
        ada.sees("Ada.", editable=True)
        ada.append("!")
        ada.sees_holder("Ada", "unsaved")
        refusal = ada.machine.run("merge", "brief.txt", "--yes")
        assert refusal.returncode == 1 and "save and close it first" in refusal.stderr, refusal
        ada.shortcuts("ctrl+z")
        ada.sees(modified=False)
        wait("it is merged", lambda: ada.machine.run("merge", "brief.txt", "--yes").returncode == 0)
        ada.sees("Grace.", editable=True, modified=False)
        assert ada.file.read_text() == "Ada.\n\nGrace.\n"
        steadily("no alarm", lambda: "overwritten" not in ada.machine.run("folder", "list").stdout, 3)


@pytest.mark.release
def test_a_csv_file_is_handed_over_from_behind_another_window(desks, grace):
    """A CSV file is handed over from behind another window, and comes back as CSV."""
    share(*desks)
    with desktops(desks[0]) as (ada,):
        ada.machine.folder.joinpath("poll.csv").write_text("Votes\n")
        ada.open("poll.csv")
        ada.append(" counted\n")
        grace.sees("Ada", "unsaved", article=(article := ada.article))
        ada.create("notes.odt", DRAFT)
        ada.open("notes.odt")
        grace.byline("take", article, "--yes")
        ada.name = "poll.csv"
        wait("the marker has gone", lambda: not ada.has_marker())
        assert "Votes counted" in ada.file.read_text()
        ada.switch_to("poll.csv")
        ada.sees("Votes counted", editable=False)


def test_a_cancelled_reload_loses_no_text(desks):
    """A reload whose question she cancels leaves the old text, and says so."""
    share(*desks)
    with desktops(desks[0]) as (ada,):
        ada.create("story.odt", DRAFT)
        ada.open("story.odt")
        ada.sees(editable=True)
        ada.create("story.odt", DRAFT + HALF, "secret")
        encrypted = ada.file.read_bytes()
        ada.answer("Enter Password", "Escape")
        ada.sees(DRAFT, bar="may be out of date")
        ada.press("Try again")
        ada.answer("Enter Password", "Escape")
        ada.sees(DRAFT, button="Try again")
        ada.append(REST)
        ada.keys("ctrl+s")
        ada.sees(DRAFT + REST, bar="was not saved")
        assert ada.file.read_bytes() == encrypted


def test_unfinished_input_in_the_input_line_is_handed_over(desks):
    """Her first change is typed into Calc's input line, whose keys no handler sees."""
    share(*desks)
    with desktops(*desks) as (ada, grace):
        ada.create("budget.ods", DRAFT)
        ada.open("budget.ods")
        ada.sees(editable=True)
        ada.keys("F2")
        steadily("a cursor in a cell is no change", lambda: not ada.machine.lock(ada.article), 2)
        ada.keys("Escape")
        ada.click_at(*INPUT_LINE)
        ada.type(HALF[:12])
        grace.machine.sees("Ada", "unsaved", article=ada.article)
        grace.open("budget.ods")
        grace.press("Ask")
        wait("Ada is asked", lambda: "asks you" in ada.log.read_text())
        ada.type(HALF[12:])
        grace.sees(bar="You asked for it")
        take_over(ada, grace)


@pytest.mark.release
def test_a_word_file_is_kept_as_opendocument_before_a_save(desks):
    share(*desks)
    with desktops(*desks) as (ada, grace):
        begin(ada, grace, "story.docx")
        take_over(ada, grace)
        kept = ada.kept_file()
        assert kept.suffix == ".odt" and ada.read(kept) == DRAFT + HALF
