"""Ada and Grace edit a free article in GNOME Text Editor, which leaves no marker.

The tests look only at the article's metadata. A read would count as that of an editor's program.
"""

import time

import office_folders
import pytest
from harness import STORY, steadily
from office_desktop import wait
from office_folders import sync
from seated import DRAFT, SETTLING_SECONDS, TRACKER, revision, seat, share, stalled_share
from tools import needs, needs_desktop

pytestmark = [pytest.mark.lab, needs_desktop, needs("gnome-text-editor", "bindfs")]


def joined_by(*ways):
    return pytest.mark.parametrize("desks", ways, indirect=True)


@pytest.fixture
def desks(request, desks):
    yield from seat(desks, request.param)


def overwrite(
    ada, grace, after_opening=lambda: None, before_saving=lambda: None, addition=" Ada's sentence."
):
    ada.open()
    grace.open()
    after_opening()
    ada.append(addition)
    ada.save()
    grace.receives_text_of(ada)
    assert ada.is_undisturbed() and grace.is_undisturbed()
    before_saving()
    grace.append(" Grace's reply.")
    grace.save()
    lost = revision(DRAFT + addition)
    grace.notifications.sees("Grace is told", lambda one: "lacks the changes that arrived" in one.text)
    told = ada.notifications.sees("Ada is told", lambda one: "over your version" in one.text)
    assert "Grace" in told.text and "Earlier versions" in told.text, told
    assert (lost, "replaced") in ada.versions(), ada.versions()
    ada.receives_text_of(grace)
    assert [len(desk.notifications.shown) for desk in (ada, grace)] == [1, 1]
    assert not ada.machine.byline("history", STORY)["tenures"]


@joined_by(share, sync)
def test_a_save_from_an_old_window_warns_both_and_the_replaced_text_is_kept(ada, grace):
    overwrite(ada, grace)


@joined_by(share)
def test_a_stalled_share_does_not_hide_an_overwrite(ada, grace):
    def stall_graces_share():
        with stalled_share(grace):
            time.sleep(1)

    overwrite(ada, grace, after_opening=stall_graces_share)


@needs(TRACKER[0])
@joined_by(sync)
def test_a_search_indexer_does_not_hide_an_overwrite(ada, grace):
    def extract():
        """Tracker 3.4 often takes Syncthing's replacement for a deletion, and then does not read it."""
        assert "sentence" in grace.screen.run("tracker3", "extract", grace.machine.story).stdout

    grace.start_indexer()
    # Where both append, the comparison of words needs five of Ada's.
    overwrite(ada, grace, before_saving=extract, addition=" Ada adds a whole sentence here.")


@needs(TRACKER[0])
@joined_by(sync)
def test_a_search_indexer_does_not_make_an_overwrite_of_a_cut(ada, grace):
    grace.start_indexer()
    ada.open()
    for word in ("ferries", "buses", "trams"):
        ada.xdotool("key", "ctrl+End", "Return", "type", f"The city will pay for six new {word} in May.")
        ada.save()
        grace.receives_text_of(ada)
    grace.open()
    grace.xdotool("key", "ctrl+End", "shift+Home", "BackSpace", "BackSpace")
    grace.save()
    ada.receives_text_of(grace)
    steadily("nobody is disturbed", lambda: ada.is_undisturbed() and grace.is_undisturbed(), SETTLING_SECONDS)
    text = office_folders.run(ada.machine, "cat", ada.machine.story)
    assert text.endswith("buses in May."), text
    assert sorted(reason for _, reason in grace.versions()) == ["opened", "saved"], grace.versions()


@joined_by(share, sync)
def test_editors_who_take_turns_get_no_notification_and_no_lock(ada, grace):
    ada.open()
    ada.append(" One.")
    ada.save()
    grace.receives_text_of(ada)
    grace.open()
    ada.save()
    grace.receives_text_of(ada)
    ada.close()
    grace.append(" Two.")
    grace.save()
    ada.receives_text_of(grace)
    grace.close()
    ada.open()
    ada.append(" Three.")
    ada.save()
    grace.receives_text_of(ada)
    steadily("nobody is disturbed", lambda: ada.is_undisturbed() and grace.is_undisturbed(), SETTLING_SECONDS)
    assert not ada.machine.byline("history", STORY)["tenures"]
    text = office_folders.run(grace.machine, "cat", grace.machine.story)
    assert text == f"{DRAFT} One. Two. Three.", text


@joined_by(share)
def test_the_first_save_of_a_claimed_new_file_on_a_share_is_the_holders(ada, grace):
    article = "Articles/new.md"
    ada.machine.story = ada.machine.folder / "new.md"
    office_folders.run(ada.machine, "byline", "claim", ada.machine.story)
    ada.open()
    ada.append("One.")
    ada.save()
    saved = wait("her save is recorded", lambda: grace.machine.lock(article).get("lastRevision"))
    assert (saved["revision"], saved["by"]["editor"]) == (revision("One."), "Ada"), saved
    time.sleep(SETTLING_SECONDS)
    assert not ada.notifications.shown + grace.notifications.shown
