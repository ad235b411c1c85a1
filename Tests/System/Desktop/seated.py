"""Editors at their screens, whose programs have no extension of Byline."""

import contextlib
import functools
import hashlib
import os
import shutil
import signal
import subprocess
import time

import office_folders
import page
from harness import STORY
from kit import start
from notifications import Notifications
from office_desktop import on_host, wait
from screen import Screen
from tools import skip_without_fuse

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
            start(on_host(self.machine, "sh", "-c", program, TMPDIR="/tmp"), stderr=subprocess.DEVNULL)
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
    skip_without_fuse()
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


def seat(machines, join_folders):
    """The body of a fixture that gives each machine a screen, and yields their `Desk`s."""
    with contextlib.ExitStack() as screens:
        desks = []
        for machine in machines:
            machine.stop_daemon()
            desks.append(Desk(machine, screens.enter_context(Screen(machine.scratch, machine.environment))))
            page.pages.append(desks[-1].screen)
        for machine in machines:
            wait("they meet", lambda one=machine: office_folders.is_connected(one))
        join_folders(*machines)
        yield desks
