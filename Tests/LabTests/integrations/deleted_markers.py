"""On a share, Grace's program deletes the marker of Ada's, while Ada has unsaved text."""

import functools
import os

from harness import STORY, main, steadily
from office_desktop import wait
from text_editor import DRAFT, SETTLING_SECONDS, play, revision, share

SENTENCE = " Ada's sentence."


def open_in_terminal(desk, program):
    desk.open(["xterm", "-T", desk.machine.story.name, "-e", program])


def keeps_lock_without(marker, ada, grace):
    wait("Ada's marker is deleted", lambda: not os.path.lexists(ada.machine.scratch / "server" / marker))

    def is_held_unsaved():
        lock = grace.machine.lock()
        return lock and (lock["holder"]["editor"], lock["changes"]["state"]) == ("Ada", "unsaved")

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
    main({scenario.__name__: functools.partial(play, scenario, share) for scenario in (nano, vim, kate)})
