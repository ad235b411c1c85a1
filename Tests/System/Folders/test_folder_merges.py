"""Conflicts that Vim and Syncthing make are merged from the right text."""

import pytest
from editor_programs import Vim, arrives, start_syncthing
from harness import steadily
from kit import eventually
from tools import needs_editors

pytestmark = needs_editors


@pytest.fixture
def stations(folder):
    story = r"printf 'One.\n\nTwo.\n\nThree.\n' > story.md; mkdir .stfolder; touch -d 2026-01-01 story.md"
    return folder("--copy --write-ignores", prepare=story)


def edit(station, *substitutions):
    """Opens Vim, and saves after each substitution."""
    station.sees_markers(0, seconds=30)
    vim = Vim(station)
    eventually("she holds it", station.lock)
    for substitution in substitutions:
        before = station.text()
        vim.type(f":%s/{substitution}/", "Enter", ":w", "Enter")
        eventually("Vim saves", lambda before=before: station.text() != before)
        station.sees_save(station)
    return vim


def save_anyway(vim, old, new):
    vim.type(f":%s/{old}/{new}/", "Enter", ":w", "Enter")
    vim.shows("(y/n)")
    vim.type("y", "Enter")
    eventually("Vim saves", lambda: new in vim.station.text())
    vim.station.sees_save(vim.station)


def test_a_merge_does_not_restore_a_deleted_sentence_and_makes_an_older_window_stale(lab, stations):
    ada, grace = stations
    edit(ada, "One./One. Libel.").command(":q")
    grace.sees_free()
    grace.sh('cat "$1" > .part; mv .part story.md', ada.path())
    lab("cable", 1, "down")
    vim = edit(grace, "Three/Third", "Third/Grace")
    edit(ada, " Libel./", "One/First", "First/Ada").command(":q")
    ada.sees_free()
    lab("cable", 1, "up")
    lab.meet(40)
    start_syncthing(ada, grace)
    arrives(grace, "Ada.")
    grace.is_told("fileChanged", "sync conflict")

    save_anyway(vim, "Grace", "Later")
    grace.sh("byline merge story.md --yes")
    assert grace.sh("cat story*") == "Ada.\n\nTwo.\n\nLater.\n"
    versions = grace.sh("byline versions story.md")
    assert "the version of Ada" in versions and "you merged" in versions

    grace.is_told("fileStale", "you merged")
    save_anyway(vim, "Later", "Final")
    grace.is_told("fileChanged", "over the version that you merged")
    grace.sh("byline merge story.md --yes")
    assert grace.sh("cat story*") == "Ada.\n\nTwo.\n\nFinal.\n"
    conflicts = "byline conflicts --json"
    eventually("the conflict ends for both", lambda: ada.sh(conflicts) == grace.sh(conflicts) == "[]\n", 60)


def fork(lab, stations):
    """Both edit the story while they are apart. Afterwards it is free."""
    ada, grace = stations
    lab("cable", 1, "down")
    edit(grace, "Three/Grace").command(":q")
    edit(ada, "One/Ada").command(":q")
    for station in stations:
        station.sees_free()
    lab("cable", 1, "up")
    lab.meet(40)
    start_syncthing(ada, grace)
    # Looking for Ada's text in the file would count as opening it.
    grace.is_told("fileChanged", "sync conflict", seconds=60)


def test_a_merge_of_a_text_that_nobody_has_opened_raises_no_alert_and_leaves_no_lock(lab, stations):
    """A merge claims the article in a session, as a notification's Wait does."""
    ada, grace = stations
    fork(lab, stations)
    grace.sh("byline merge story.md --yes")
    arrives(ada, "Grace.")
    assert grace.alerts("fileStale") == []
    ada.sees_free()


def test_a_merge_does_not_count_as_opening_an_article_that_was_taken_over(lab, stations):
    ada, grace = stations
    fork(lab, stations)
    ada.sh("byline claim story.md")
    grace.sees("Ada")
    grace.sh("byline take story.md --yes; byline merge story.md --yes")
    arrives(ada, "Grace.")
    steadily("the lock stays", lambda: (grace.lock() or {}).get("untilOpened"), 3)
    grace.sh("byline edit story.md -- true")
    ada.sees_free()


def test_both_editors_are_notified_of_a_conflict_between_programs_without_markers(stations):
    ada, grace = stations
    ada.sh("sed -i s/One/Ada/ story.md")
    grace.sh("sed -i s/Three/Grace/ story.md")
    start_syncthing(ada, grace)
    for station in stations:
        station.is_told("fileChanged", "sync conflict", seconds=60)
