"""On a share, Grace's program deletes the marker of Ada's, while Ada has unsaved text."""

import os
import subprocess
import time

import office_folders
import pytest
from harness import STORY, steadily
from kit import start
from office_desktop import on_host, wait
from seated import DRAFT, SETTLING_SECONDS, revision, seat, share, stalled_share
from tools import needs, needs_desktop

pytestmark = [pytest.mark.lab, needs_desktop, needs("kate", "bindfs")]
SENTENCE = " Ada's sentence."


@pytest.fixture
def desks(desks):
    yield from seat(desks, share)


def open_in_terminal(desk, program):
    desk.open(["xterm", "-T", desk.machine.story.name, "-e", program])


def keeps_lock_without(marker, ada, grace, state="unsaved"):
    wait("Ada's marker is deleted", lambda: not os.path.lexists(ada.machine.scratch / "server" / marker))

    def is_held_unsaved():
        lock = grace.machine.lock()
        return lock and (lock["holder"]["editor"], lock["changes"]["state"]) == ("Ada", state)

    steadily("Ada holds her unsaved article", is_held_unsaved, SETTLING_SECONDS)


def saves_and_quits(ada, grace, save, leave):
    def last_save():
        return (grace.machine.lock().get("lastRevision") or {}).get("revision")

    ada.xdotool("key", *save)
    wait("Ada's save is recorded", lambda: last_save() == revision(DRAFT + SENTENCE))
    ada.xdotool("key", *leave)
    grace.machine.sees_free(STORY)
    assert not ada.notifications.shown, ada.notifications.shown


def peek_in_nano(ada, grace):
    grace.machine.sees("Ada", "unsaved")
    open_in_terminal(grace, "nano")
    grace.xdotool("key", "y", "sleep", "2", "key", "ctrl+x")
    wait("Grace's nano ends", lambda: grace.program.poll() is not None)
    keeps_lock_without(".story.md.swp", ada, grace)


def test_the_holder_keeps_her_lock_without_the_marker_of_nano(ada, grace):
    open_in_terminal(ada, "nano")
    ada.xdotool("key", "End", "type", SENTENCE)
    peek_in_nano(ada, grace)
    saves_and_quits(ada, grace, ["ctrl+s"], ["ctrl+x"])


def test_the_holder_keeps_her_lock_without_the_marker_of_vim(ada, grace):
    open_in_terminal(ada, "vim")
    ada.xdotool("type", f"A{SENTENCE}")
    ada.xdotool("key", "Escape")
    peek_in_nano(ada, grace)
    saves_and_quits(ada, grace, ["colon", "w", "Return"], ["colon", "q", "Return"])


def test_she_keeps_it_also_after_a_restart_of_her_watcher(ada, grace):
    open_in_terminal(ada, "vim")
    ada.xdotool("type", f"A{SENTENCE}")
    ada.xdotool("key", "Escape")
    peek_in_nano(ada, grace)
    ada.machine.watcher.terminate()
    ada.machine.watcher.wait()
    start(on_host(ada.machine, "byline", "folder", "watch"), stdout=subprocess.DEVNULL)
    grace.machine.sees("Ada", "possiblyUnsaved")
    # Longer than the daemon waits for a session to return.
    time.sleep(SETTLING_SECONDS)
    keeps_lock_without(".story.md.swp", ada, grace, "possiblyUnsaved")
    saves_and_quits(ada, grace, ["colon", "w", "Return"], ["colon", "q", "Return"])


def answer(desk, *replies):
    for reply in replies:
        desk.xdotool("sleep", "1", "type", reply)
    time.sleep(1)


def steal_in_emacs(ada, grace):
    """Grace takes over, steals Ada's marker, saves and quits. Returns Ada's notifications so far."""
    open_in_terminal(ada, "emacs")
    ada.xdotool("key", "ctrl+e", "type", " Unsaved.")
    grace.machine.sees("Ada", "unsaved")
    grace.machine.byline("take", STORY, "--yes", "--now")
    open_in_terminal(grace, "emacs")
    grace.xdotool("key", "ctrl+e")
    answer(grace, " ", "s", "Grace.")
    grace.xdotool("key", "ctrl+x", "ctrl+s")
    wait("Grace's save is recorded", lambda: ada.machine.lock().get("lastRevision"))
    grace.xdotool("key", "ctrl+x", "ctrl+c")
    ada.machine.sees_free(STORY)
    time.sleep(SETTLING_SECONDS)
    return [len(desk.notifications.shown) for desk in (ada, grace)]


def test_emacs_claims_again_after_its_marker_was_stolen(ada, grace):
    before = steal_in_emacs(ada, grace)
    ada.xdotool("key", "Escape", "x")
    answer(ada, "revert-buffer\r", "yes\r")
    ada.xdotool("key", "ctrl+a", "ctrl+e", "type", SENTENCE)
    grace.machine.sees("Ada", "unsaved")
    time.sleep(3)
    ada.xdotool("key", "ctrl+x", "ctrl+s")
    saved = revision(f"{DRAFT} Grace.{SENTENCE}")
    wait("Ada's save is recorded", lambda: grace.machine.lock()["lastRevision"]["revision"] == saved)
    time.sleep(SETTLING_SECONDS)
    shown = [desk.notifications.shown for desk in (ada, grace)]
    assert [len(one) for one in shown] == before, shown
    assert not ada.machine.byline("conflicts") + grace.machine.byline("conflicts")


def test_the_save_of_an_old_buffer_is_judged_after_its_marker_was_stolen(ada, grace):
    steal_in_emacs(ada, grace)
    ada.xdotool("key", "ctrl+x", "ctrl+s")
    answer(ada, "yes\r", "y")
    grace.notifications.sees("Grace is told", lambda one: "Compare the two" in one.text)
    assert revision(f"{DRAFT} Grace.") in dict(grace.versions()), grace.versions()


def test_a_change_that_she_undoes_while_the_share_is_away_leaves_no_lock(ada, grace):
    office_folders.run(ada.machine, "byline", "folder", "add", ada.machine.folder, "--quiet-time", "5s")
    open_in_terminal(ada, "emacs")
    ada.xdotool("type", "x")
    grace.machine.sees("Ada", "unsaved")
    with stalled_share(ada):
        ada.xdotool("key", "ctrl+x", "u", "sleep", "1")
    grace.machine.sees_free(STORY)
    assert ada.program.poll() is None


def test_the_holder_keeps_her_lock_without_the_marker_of_kate(ada, grace):
    ada.open(["kate", "--block"])
    ada.xdotool("key", "End", "type", SENTENCE)
    grace.machine.sees("Ada", "unsaved")
    marker = ".story.md.kate-swp"
    wait("Kate writes its swap file", lambda: (ada.machine.scratch / "server" / marker).stat().st_size)
    grace.open(["kate", "--block"])
    grace.screen.photograph("kate-offers-to-discard")
    grace.xdotool("key", "alt+d")
    keeps_lock_without(marker, ada, grace)
    saves_and_quits(ada, grace, ["ctrl+s"], ["ctrl+q"])
