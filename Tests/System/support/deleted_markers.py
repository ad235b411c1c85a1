"""On a share, Grace's program deletes the marker of Ada's, while Ada has unsaved text."""

import functools
import os
import subprocess
import time

import office_folders
from harness import STORY, steadily
from kit import start
from office_desktop import on_host, wait
from text_editor import DRAFT, SETTLING_SECONDS, play, revision, share, stalled_share

SENTENCE = " Ada's sentence."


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


def nano(ada, grace):
    open_in_terminal(ada, "nano")
    ada.xdotool("key", "End", "type", SENTENCE)
    peek_in_nano(ada, grace)
    saves_and_quits(ada, grace, ["ctrl+s"], ["ctrl+x"])


def vim(ada, grace):
    open_in_terminal(ada, "vim")
    ada.xdotool("type", f"A{SENTENCE}")
    ada.xdotool("key", "Escape")
    peek_in_nano(ada, grace)
    saves_and_quits(ada, grace, ["colon", "w", "Return"], ["colon", "q", "Return"])


def vim_after_restart(ada, grace):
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


def emacs_reverts(ada, grace):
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


def emacs_saves_old_buffer(ada, grace):
    steal_in_emacs(ada, grace)
    ada.xdotool("key", "ctrl+x", "ctrl+s")
    answer(ada, "yes\r", "y")
    grace.notifications.sees("Grace is told", lambda one: "Compare the two" in one.text)
    assert revision(f"{DRAFT} Grace.") in dict(grace.versions()), grace.versions()


def emacs_undoes_during_stall(ada, grace):
    office_folders.run(ada.machine, "byline", "folder", "add", ada.machine.folder, "--quiet-time", "5s")
    open_in_terminal(ada, "emacs")
    ada.xdotool("type", "x")
    grace.machine.sees("Ada", "unsaved")
    with stalled_share(ada):
        ada.xdotool("key", "ctrl+x", "u", "sleep", "1")
    grace.machine.sees_free(STORY)
    assert ada.program.poll() is None


def kate(ada, grace):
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


if __name__ == "__main__":
    scenarios = (
        nano, vim, vim_after_restart, kate, emacs_reverts, emacs_saves_old_buffer, emacs_undoes_during_stall)
    main({scenario.__name__: functools.partial(play, scenario, share) for scenario in scenarios})
