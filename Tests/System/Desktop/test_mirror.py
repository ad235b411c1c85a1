"""What a program derives from the events always ends equal to a fresh snapshot."""

import json
import subprocess
import threading

from harness import STORY
from kit import eventually, start

RESTARTS = 4
MEMBER_FIELDS = ("state", "editor", "role", "away", "folders", "viewing")
LOCK_FIELDS = ("state", "claim", "established", "changes", "lastRevision", "away", "handover")


class Mirror:
    def __init__(self, machine):
        self.members, self.locks = {}, {}
        command = ["curl", "-sN", "--unix-socket", machine.home / "byline.sock", "http://localhost/v1/events"]
        self.reader = start(command, stdout=subprocess.PIPE, text=True)
        threading.Thread(target=self.follow, daemon=True).start()
        eventually("it has a snapshot", lambda: self.members)

    def follow(self):
        for event in (json.loads(line[5:]) for line in self.reader.stdout if line.startswith("data:")):
            for lock in filter(None, [event.get("lock"), *event.get("locks", [])]):
                self.locks[lock["article"]] = [lock.get(name) for name in LOCK_FIELDS]
            self.members |= {
                one["member"]: [one.get(name) for name in MEMBER_FIELDS] for one in event.get("presence", [])
            }

    def is_current(self, machine):
        fresh = Mirror(machine)
        fresh.reader.kill()
        return (self.members, self.locks) == (fresh.members, fresh.locks)


def test_a_copy_of_the_locks_stays_correct_through_a_colleagues_quick_restarts(ada, grace):
    def is_watching():
        return any(one.get("folders") and one["state"] == "here" for one in grace.byline("who"))

    ada.watch_folder()
    ada.byline("claim", STORY)
    ada.byline("unsaved", STORY)
    mirror = Mirror(grace)
    for _ in range(RESTARTS):
        eventually("Grace knows the folder", is_watching)
        eventually("the mirror is current", lambda: mirror.is_current(grace))
        ada.stop_daemon()
        ada.start_daemon()
    eventually("Grace knows the folder", is_watching)
    eventually("the mirror is current", lambda: mirror.is_current(grace))
