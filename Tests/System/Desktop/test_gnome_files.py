"""Grace browses her folder in a real GNOME Files, while Ada claims and releases."""

import json
import os
import pathlib
import shutil
import signal

import pytest
from harness import STORY
from kit import ROOT
from notifications import Notifications
from office_folders import GERMAN, restart
from screen import Screen, patiently
from tools import needs_desktop

pytestmark = [needs_desktop, pytest.mark.debian13]
ASK, WAIT, STOP = "Ask for This Article", "Wait for This Article", "Stop Waiting"
TAKE = "Take Over from Ada"
SETTINGS = """[org/gnome/nautilus/preferences]
default-folder-viewer='list-view'
[org/gnome/nautilus/list-view]
default-visible-columns=['name', 'Byline::holder']
"""


class Files:
    def __init__(self, screen, directory):
        self.screen = screen
        extensions = screen.home / ".local/share/nautilus-python/extensions"
        shutil.copytree(ROOT / "Sources/Editing/Extensions/FileManager", extensions)
        shutil.copy(pathlib.Path(__file__).with_name("file_manager_probe.py"), extensions)
        screen.write(".config/glib-2.0/settings/keyfile", SETTINGS)
        self.process = screen.start("nautilus", directory)

    def inspect(self, path, choice=None):
        answer = self.screen.home / "answer"
        answer.unlink(missing_ok=True)
        self.screen.write("draft", json.dumps([path.as_uri(), choice])).rename(self.screen.home / "request")
        patiently("Files responds", lambda: answer.exists() or self.process.poll() is not None)
        return json.loads(answer.read_text())

    def shows(self, path, holder, *menu):
        patiently(f"{path.name} shows {holder!r}, {menu}", lambda: self.inspect(path) == [holder, *menu])

    def choose(self, path, label):
        patiently(f"the menu offers {label}", lambda: label in self.inspect(path, label))


def use_menu(files, notifications, ada, grace):
    files.choose(grace.story, WAIT)
    files.shows(grace.story, "Ada (you are waiting)", ASK, STOP, TAKE)
    notifications.sees("she learns her place", lambda one: "in line" in one.text)
    files.choose(grace.story, STOP)
    files.shows(grace.story, "Ada", ASK, WAIT, TAKE)
    files.choose(grace.story, ASK)
    files.shows(grace.story, "Ada (you asked)", STOP, TAKE)
    patiently("Ada is asked", lambda: any(waiter["asks"] for waiter in ada.lock()["line"]))
    ada.byline("give", STORY, "Grace")
    files.shows(grace.story, "You")
    files.screen.photograph("files")
    grace.byline("release", STORY)
    files.shows(grace.story, "")


def survive_daemon_faults(files, held, grace):
    pid = grace.byline("status")["pid"]
    os.kill(pid, signal.SIGSTOP)
    try:
        files.shows(held, "Ada (last known)")
        (grace.folder / "new.md").touch()
        files.shows(grace.folder / "new.md", "")
    finally:
        os.kill(pid, signal.SIGCONT)
    files.shows(held, "Ada", ASK, WAIT, TAKE)
    grace.stop_daemon()
    files.shows(held, "Ada (last known)")
    grace.start_daemon()
    files.shows(held, "Ada", ASK, WAIT, TAKE)


def test_the_file_manager_shows_locks(ada, grace):
    for number in range(5000):
        (grace.folder / f"wire-{number}.md").touch()
    names = ("wire-4999.md", "Cafe\u0301 <b>100%.md", "zero\u200bwidth.md", f"{'very ' * 49}long.md")
    held = [grace.folder / name for name in names]
    for path in held:
        path.touch()
        ada.byline("claim", ada.folder / path.name)
    (grace.folder / os.fsdecode(b"caf\xe9.md")).touch()
    link = grace.folder / "link.md"
    link.symlink_to(held[0])
    with Screen(grace.scratch, grace.environment) as screen:
        notifications = Notifications(screen.bus)
        files = Files(screen, grace.folder)
        for path in (*held, link):
            files.shows(path, "Ada", ASK, WAIT, TAKE)
        files.shows(grace.story, "")
        ada.byline("claim", STORY)
        files.shows(grace.story, "Ada", ASK, WAIT, TAKE)
        use_menu(files, notifications, ada, grace)
        files.choose(held[1], WAIT)
        notifications.sees("a name is no markup", lambda one: "&lt;b&gt;100%" in one.text)
        survive_daemon_faults(files, held[0], grace)
        files.process.kill()
        patiently("the feed ends with Files", lambda: "python3" not in screen.processes().values())


def test_files_and_notifications_follow_the_daemons_language(ada, grace):
    with Screen(grace.scratch, grace.environment) as screen:
        notifications = Notifications(screen.bus)
        grace.environment = screen.environment
        # Only the daemon gets the locale.
        restart(grace, **screen.environment | GERMAN)
        ada.byline("claim", STORY)
        window = Files(screen, grace.folder)
        ask, take = "Diesen Artikel anfragen", "Von Ada übernehmen"
        window.shows(grace.story, "Ada", ask, "Auf diesen Artikel warten", take)
        window.choose(grace.story, "Auf diesen Artikel warten")
        window.shows(grace.story, "Ada (Sie warten)", ask, "Nicht mehr warten", take)
        notifications.sees("she learns her place", lambda one: "Nummer 1 in der Warteschlange" in one.text)
        ada.byline("release", STORY)
        notifications.sees("it is her turn", lambda one: f"Ada hat Ihnen {STORY} übergeben." in one.text)
