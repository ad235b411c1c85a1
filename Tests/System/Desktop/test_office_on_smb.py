"""The extension on real cifs mounts, in two QEMU guests. LibreOffice runs there without a screen."""

import json
import subprocess
import time

import pytest
from harness import steadily
from kit import ROOT, eventually, start
from office_desktop import DRAFT, HALF, REST, RESTART_STATUS, desktops, on_host
from office_folders import run
from tools import EDITORS, needs

pytestmark = [needs(*EDITORS, ".build/guest"), pytest.mark.release, pytest.mark.alone]
NAME = "story.docx"
ARTICLE = f"Articles/{NAME}"
# Samba stays in the first host's namespace, which has this number once a guest has taken its address.
SERVER = 201
ASK_PROBE = """import _socket, sys
probe = _socket.socket(_socket.AF_UNIX)
if probe.connect_ex(sys.argv[1]) == 0:
    probe.sendall(sys.argv[2].encode() + b"\\n")
    print(open(probe.detach()).read())
"""


def lab(*arguments):
    subprocess.run([f"{ROOT}/scripts/lab", *map(str, arguments)], check=True, timeout=300)


def wait(what, probe):
    """Polls rarely, because each look costs the emulator a second."""
    return eventually(what, lambda: probe() or time.sleep(1), 150)


class Guest:
    """Continues with the profile of a desktop: creating one would take minutes under emulation."""

    def __init__(self, desktop, user):
        self.desktop, self.machine, self.office = desktop, desktop.machine, None
        desktop.variables["SAL_USE_VCLPLUGIN"] = "svp"
        lab("mount", self.machine.number, "smb", SERVER, self.machine.folder, user)
        start(on_host(self.machine, "bylined"), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.is_up()

    def is_up(self):
        if not self.office or self.office.poll() == RESTART_STATUS:
            self.office = self.desktop.soffice("--headless", PROBE_SOCKET=self.desktop.socket)
        assert self.office.poll() in (None, RESTART_STATUS)
        return self.ask("count_dialogs") is not None

    def watch_folder(self):
        wait("they meet", lambda: [one["state"] for one in self.byline("who") or []] == ["here", "here"])
        run(self.machine, "byline", "folder", "add", self.machine.folder, "--share")
        start(on_host(self.machine, "byline", "folder", "watch"), stdout=subprocess.DEVNULL)
        wait("it watches", lambda: self.byline("folder", "list")["folders"][0]["files"])

    def _json(self, *command):
        result = subprocess.run(on_host(self.machine, *command), capture_output=True, timeout=240)
        return json.loads(result.stdout) if result.returncode == 0 and result.stdout else None

    def byline(self, *arguments):
        return self._json("byline", *arguments, "--json")

    def ask(self, *question):
        text = json.dumps(question, default=str)
        answer = self._json("python3", "-ISc", ASK_PROBE, self.desktop.socket, text) or {}
        assert "error" not in answer, answer["error"]
        return answer.get("result")

    def shows(self, text, **fields):
        self.desktop.window = window = self.ask("look", NAME)
        return window and window["input"] and window["text"] == text and fields.items() <= window.items()

    def sees(self, text, **fields):
        wait(f"host {self.machine.number} shows {text!r} {fields}", lambda: self.shows(text, **fields))

    def sees_unsaved(self):
        wait("it is unsaved", lambda: '"unsaved"' in json.dumps(self.byline("locks")))

    def has_handle(self):
        return NAME in run(self.machine, "cat", "/proc/fs/cifs/open_files")


def boot(screens):
    """Serves the first machine's folder, and returns a guest for each desktop."""
    folder = screens[0].machine.folder
    for desktop in screens:
        desktop.quit()
        desktop.socket.unlink()
        desktop.machine.stop_daemon()
        desktop.machine.folder = folder
    folder.parents[1].chmod(0o755)
    subprocess.run(["chmod", "-R", "a+rwX", folder], check=True)
    lab("share", 1, folder)
    lab("guest", "1,2")
    guests = [Guest(desktop, user) for desktop, user in zip(screens, ("news", "games"), strict=True)]
    for guest in guests:
        guest.watch_folder()
        wait("LibreOffice runs", guest.is_up)
        guest.ask("trace")
    return guests


def test_a_read_only_window_keeps_no_file_open_and_a_take_over_moves_unsaved_text(desks):
    with desktops(*desks) as screens:
        screens[0].create(NAME, DRAFT)
        ada, grace = boot(screens)
        file = ada.machine.folder / NAME
        ada.ask("open", file)
        ada.sees(DRAFT, editable=True)
        ada.ask("append", HALF)
        grace.sees_unsaved()
        grace.ask("open", file)
        grace.sees(DRAFT, editable=False)
        assert ada.has_handle()
        wait("Grace has no handle", lambda: not grace.has_handle())

        assert ada.ask("save_anyway")
        steadily("Grace's window does not reload", lambda: grace.shows(DRAFT) and not grace.has_handle(), 8)
        ada.ask("append", REST)
        grace.sees_unsaved()
        assert grace.byline("take", ARTICLE, "--yes")
        grace.sees(DRAFT + HALF + REST, editable=True)
        ada.sees(DRAFT + HALF + REST, editable=False)
        wait("Ada has no handle", lambda: not ada.has_handle())
        grace.ask("append", " End.")
        assert grace.ask("save_anyway")
