"""Ada and Grace edit a free article in GNOME Text Editor, which leaves no marker.

The scenarios look only at the article's metadata. A read would count as that of an editor's program.
"""

import contextlib
import functools
import hashlib
import os
import shutil
import signal
import subprocess
import time

import office_folders
from harness import STORY, steadily
from kit import start
from notifications import Notifications
from office_desktop import on_host, wait
from screen import Screen

DRAFT = "First draft."
# Longer than a watcher needs to find a colleague's text, or to judge a save.
SETTLING_SECONDS = 6
# The extractor exits when it is idle, and this bus starts no services.
TRACKER = ("/usr/libexec/tracker-miner-fs-3", "while sleep 1; do /usr/libexec/tracker-extract-3; done")


def revision(line):
    return hashlib.sha256(f"{line}\n".encode()).hexdigest()[:16]


class Desk:
    """An editor's screen, with her daemon's notifications."""

    def __init__(self, machine, screen):
        self.machine, self.screen, self.program = machine, screen, None
        self.notifications = Notifications(screen.bus)
        machine.environment = screen.environment
        machine.start_daemon(**screen.environment)

    def xdotool(self, *arguments):
        return self.screen.run("xdotool", *arguments).stdout

    def title(self):
        return self.xdotool("getwindowfocus", "getwindowname")

    def open(self, program=("gnome-text-editor",)):
        command = on_host(self.machine, *program, self.machine.story)
        self.program = start(command, stderr=subprocess.DEVNULL)
        wait("the article's window has the focus", lambda: self.machine.story.name in self.title())
        # The title appears before the text is loaded.
        time.sleep(SETTLING_SECONDS)

    def append(self, words):
        self.xdotool("key", "ctrl+End", "type", words)

    def save(self):
        before = self.stamp()
        self.xdotool("key", "ctrl+s")
        wait("the article is saved", lambda: self.stamp() not in (None, before))

    def close(self):
        self.xdotool("key", "ctrl+w", "sleep", "1", "key", "ctrl+q")
        wait("the program ends", lambda: self.program.poll() is not None)

    def stamp(self):
        """The article's size and time, or None while Syncthing replaces it."""
        command = on_host(self.machine, "stat", "--format=%s %.9Y", self.machine.story)
        return subprocess.run(command, capture_output=True, timeout=60).stdout or None

    def receives_text_of(self, colleague):
        wait("the colleague's text arrives", lambda: self.stamp() == colleague.stamp())
        time.sleep(SETTLING_SECONDS)

    def start_indexer(self):
        """Starts GNOME's indexer with its default settings, for which the folder is her Documents."""
        self.screen.write(".config/user-dirs.dirs", 'XDG_DOCUMENTS_DIR="$HOME/Articles"\n')
        for program in TRACKER:
            # Tracker skips the temporary directory, which here contains the folder.
            start(on_host(self.machine, "sh", "-c", program, TMPDIR="/var/tmp"), stderr=subprocess.DEVNULL)
            time.sleep(2)
        self.sees_indexed("draft")

    def give_indexer_usual_priority(self):
        """Tracker runs only on an idle processor, and the other labs leave none."""
        for pid, name in self.screen.processes().items():
            if name.startswith("tracker-"):
                for thread in map(int, os.listdir(f"/proc/{pid}/task")):
                    with contextlib.suppress(ProcessLookupError):
                        os.sched_setscheduler(thread, os.SCHED_OTHER, os.sched_param(0))
                        os.setpriority(os.PRIO_PROCESS, thread, 0)

    def sees_indexed(self, word):
        def is_found():
            self.give_indexer_usual_priority()
            found = self.screen.run("tracker3", "search", "--disable-snippets", "--disable-color", word)
            return self.machine.story.name in found.stdout

        wait(f"Tracker has indexed the word {word}", is_found)

    def versions(self):
        return [(one["revision"], one["reason"]) for one in self.machine.byline("versions", STORY)]

    def is_undisturbed(self):
        assert not self.notifications.shown, self.notifications.shown
        return not self.machine.byline("locks")


def share(*machines):
    """Each host has its own FUSE mount, which like NFS reports no change of another machine."""
    server = shutil.copytree(machines[0].folder, machines[0].scratch / "server")
    for machine in machines:
        machine.mount = start(on_host(machine, "bindfs", "-f", "-o", "nonempty", server, machine.folder))
        mounts = functools.partial(office_folders.run, machine, "cat", "/proc/mounts")
        wait("it is mounted", lambda mounts=mounts: str(server) in mounts())
        office_folders.watch(machine, "--share")


@contextlib.contextmanager
def stalled_share(desk):
    """Stops her mount until her watcher has reported that."""
    def state():
        return desk.machine.byline("folder", "list")["folders"][0].get("state")

    desk.machine.mount.send_signal(signal.SIGSTOP)
    try:
        wait("her watcher finds the share away", lambda: state() == "unavailable")
        yield
    finally:
        desk.machine.mount.send_signal(signal.SIGCONT)
    wait("her watcher finds the share again", lambda: state() == "watched")


def stall(ada, grace):
    def stall_graces_share():
        with stalled_share(grace):
            time.sleep(1)

    overwrite(ada, grace, after_opening=stall_graces_share)


def indexed_overwrite(ada, grace):
    def extract():
        """Tracker 3.4 often takes Syncthing's replacement for a deletion, and then does not read it."""
        assert "sentence" in grace.screen.run("tracker3", "extract", grace.machine.story).stdout

    grace.start_indexer()
    # Where both append, the comparison of words needs five of Ada's.
    overwrite(ada, grace, before_saving=extract, addition=" Ada adds a whole sentence here.")


def indexed_cut(ada, grace):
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


def turns(ada, grace):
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


def new_file(ada, grace):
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


def play(scenario, join_folders, *machines):
    with contextlib.ExitStack() as screens:
        desks = []
        for machine in machines:
            machine.stop_daemon()
            desks.append(Desk(machine, screens.enter_context(Screen(machine.scratch, machine.environment))))
        for machine in machines:
            wait("they meet", lambda one=machine: one.byline("status")["connectivity"] == "connected")
        join_folders(*machines)
        scenario(*desks)


if __name__ == "__main__":
    main({
        f"{scenario.__name__}_{place}": functools.partial(play, scenario, join_folders)
        for scenario in (overwrite, turns)
        for place, join_folders in (("on_share", share), ("with_syncthing", office_folders.sync))
    } | {
        "new_file_on_share": functools.partial(play, new_file, share),
        "overwrite_after_stall": functools.partial(play, stall, share),
        "overwrite_beside_tracker": functools.partial(play, indexed_overwrite, office_folders.sync),
        "cut_beside_tracker": functools.partial(play, indexed_cut, office_folders.sync),
    })
