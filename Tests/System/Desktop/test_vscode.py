"""VS Code with the packaged extension: code-server in each host, and its window in a headless Chromium."""

import contextlib
import json
import os
import pathlib
import signal
import subprocess
import time
import urllib.parse

import pytest
from harness import PROGRAMS, STORY, steadily
from kit import ROOT, eventually, start
from office_folders import share
from page import Page
from tools import needs

pytestmark = [needs(".build/code-server/bin/code-server"), pytest.mark.alone]
CODE_SERVER = ROOT / ".build/code-server/bin"
ADDRESS = "127.0.0.1:8080"
SETTINGS = {
    "files.autoSave": "off",
    # The markers that Byline creates in a copy contain their article's name.
    "files.exclude": {"**/.*.md*": True},
    "files.simpleDialog.enable": True,
    "workbench.startupEditor": "none",
    "workbench.secondarySideBar.defaultVisibility": "hidden",
    "workbench.reduceMotion": "on",
    "chat.disableAIFeatures": True,
    "git.enabled": False,
    "security.workspace.trust.startupPrompt": "never",
}
STATUS = '.statusbar-item[id="byline.byline.byline"]'
TOAST = ".notification-toast .notification-list-item"
TEXT = ".editor-instance .view-lines"
TRAP = "[Read this](command:workbench.action.files.revert) $(check)"
CONTROL, SHIFT = 2, 8


class Window(Page):
    """The workspace is not trusted."""

    def __init__(self, machine, query):
        self.machine, data = machine, machine.scratch / "code"
        (data / "User").mkdir(parents=True)
        (data / "User/settings.json").write_text(json.dumps(SETTINGS))
        # This is where `install --user` puts the programs, outside PATH.
        (machine.scratch / ".local").mkdir(exist_ok=True)
        (machine.scratch / ".local/bin").symlink_to(PROGRAMS)
        package = machine.scratch / "byline.vsix"
        subprocess.run([ROOT / "scripts/package.d/vscode-extension", package, "1.0.0"], check=True)
        environment = machine.environment | {"PATH": f"{CODE_SERVER}:/usr/bin:/bin"}
        command = [
            *machine.launcher(), "env", "-i", *(f"{name}={value}" for name, value in environment.items()),
            "code-server", "--user-data-dir", data, "--extensions-dir", data / "extensions",
        ]
        subprocess.run([*command, "--install-extension", package], check=True, timeout=120)
        options = ["--bind-addr", ADDRESS, "--auth", "none", "--disable-telemetry", "--disable-update-check"]
        log = machine.scratch / "code-server.log"
        with open(log, "w") as output:
            self.server = start([*command, *options], stdout=output, stderr=output, start_new_session=True)
        eventually("code-server listens", lambda: "listening on" in log.read_text(), 120)
        url = f"http://{ADDRESS}/?{urllib.parse.urlencode(query)}"
        super().__init__(url, machine.launcher(), machine.scratch / "browser")

    def close(self):
        os.killpg(self.server.pid, signal.SIGKILL)

    def photograph(self, name, variable="BYLINE_PICTURES"):
        if directory := os.environ.get(variable):
            os.makedirs(directory, exist_ok=True)
            pathlib.Path(directory, f"vscode-{name}-{self.machine.number}.png").write_bytes(self.picture())

    def shortcut(self, letter, modifiers=CONTROL):
        key = {"key": letter, "code": f"Key{letter.upper()}", "windowsVirtualKeyCode": ord(letter.upper())}
        for kind in ("rawKeyDown", "keyUp"):
            self.call("Input.dispatchKeyEvent", type=kind, modifiers=modifiers, **key)

    def command(self, title):
        self.shortcut("p", CONTROL | SHIFT)
        self.sees(".quick-input-list .monaco-list-row")
        self.paste(title)
        self.click(".quick-input-list .monaco-list-row", title)

    def open(self, name):
        self.click(".explorer-item", name)
        self.sees(".tab.active", name)

    def type(self, text):
        """Types at the end of the first line."""
        self.click(f"{TEXT} .view-line")
        self.sees(".editor-instance .monaco-editor.focused")
        self.paste(text)

    def press(self, title):
        self.click(f"{TOAST} .monaco-button", title)

    def choose(self, title):
        self.click(STATUS)
        self.sees(".quick-input-list", title)
        self.photograph("actions")
        self.click(".quick-input-list .monaco-list-row", title)

    def replace_all(self, old, new):
        self.command("Search: Replace in Files")
        self.fill(".search-container textarea", old)
        self.fill(".replace-container textarea", new)
        self.replace_result()

    def replace_result(self):
        self.sees(".search-view .messages", "1 result")
        self.click(".search-widget .codicon-search-replace-all")
        self.click(".monaco-dialog-box .monaco-button", "Replace")

    def explorer_menu(self, name, title):
        point = self.point(".explorer-item", name)
        for kind in ("mousePressed", "mouseReleased"):
            self.call("Input.dispatchMouseEvent", type=kind, button="right", clickCount=1, **point)
        self.point(".monaco-menu .action-item", title)
        self.sees(".monaco-menu .action-item.focused", title)
        self.key("Enter")

    def dismiss(self):
        self.command("Notifications: Clear All Notifications")

    def is_quiet(self):
        steadily("there is no notification", lambda: not self.texts(TOAST), 3)

    def sees_badge(self, name, badge):
        script = """(name) => [...document.querySelectorAll(".explorer-item")]
          .filter((item) => item.textContent === name)
          .map((item) => getComputedStyle(item, "::after").content)"""
        self.until(f"{name} has the badge {badge}", lambda: (f'"{badge}"' in self.run(script, name)))

    def sees_padlock(self, is_shown):
        """It is the only icon that a tab gets here."""
        script = """() => getComputedStyle(document.querySelector(".tab.active .tab-label"), "::after")
          .fontFamily.includes("codicon")"""
        self.until(f"the tab is read-only: {is_shown}", lambda: self.run(script) == is_shown)

    def refuses_typing(self):
        self.sees_padlock(True)
        self.type(" Refused")
        self.sees(".monaco-editor-overlaymessage", "read-only")
        assert "Refused" not in self.sees(TEXT)
        self.key("Escape")

    def accepts_typing(self, text):
        self.sees_padlock(False)
        self.type(text)
        self.sees(TEXT, text)

    def watches(self, folder):
        """VS Code starts to watch some time after its window is ready, and misses the changes until then."""
        def probe():
            files = pathlib.Path(f"/proc/{self.process_of('--type=fileWatcher')}/fdinfo")
            with contextlib.suppress(OSError):
                return any(f" ino:{folder.stat().st_ino:x} " in one.read_text() for one in files.iterdir())
            return False

        self.until(f"VS Code watches {folder.name}", probe)

    def process_of(self, argument):
        """Returns the id of code-server's process with this argument."""
        command = ["ps", "-ww", "-o", "pid=,args=", "-s", str(self.server.pid)]
        rows = [line.split() for line in subprocess.check_output(command, text=True).splitlines()]
        return next((int(row[0]) for row in rows if argument in row), None)


def test_the_first_key_claims_and_a_colleagues_window_is_read_only(desks):
    first, second = desks
    (first.folder / "ferry.md").write_text("The night ferry.\n")
    share(first, second)
    second.story = first.story
    query = {"folder": first.folder}
    with contextlib.closing(Window(first, query)) as ada, contextlib.closing(Window(second, query)) as grace:
        claim_and_ask(ada, grace)
        take_over(ada, grace)
        replace_in_files(ada, grace)


def claim_and_ask(ada, grace):
    ada.open("story.md")
    ada.sees(STATUS, "Free")
    grace.open("ferry.md")
    grace.sees(STATUS, "Free")
    for window in (ada, grace):
        window.watches(ada.machine.folder)
    ada.machine.story.write_text("Second draft.\n")
    ada.sees(TEXT, "Second draft.")
    steadily("reading and reloading claim nothing", lambda: not grace.machine.lock(), 2)

    ada.type(" One")
    began = time.monotonic()
    grace.machine.sees("Ada", "unsaved")
    print(f"Grace saw the lock after {time.monotonic() - began:.2f} s")
    ada.sees(STATUS, "Yours")
    grace.sees_badge("story.md", "A")
    grace.sees('.explorer-item[aria-label*="• Ada"]', "story.md")
    grace.photograph("badge")

    grace.open("story.md")
    grace.sees(TOAST, "Ada has had this document", "Ask", "Wait", "Take over")
    grace.photograph("held")
    grace.refuses_typing()
    grace.dismiss()
    ada.shortcut("s")
    ada.machine.sees_written(" One")
    grace.sees(TEXT, "Second draft. One")
    grace.is_quiet()
    ada.is_quiet()

    grace.choose("Ask")
    ada.sees(TOAST, "Grace asks you", "Give", "Decline")
    ada.photograph("asked")
    ada.press("Give")
    ada.machine.sees("Grace")
    ada.refuses_typing()
    grace.accepts_typing(" Two")
    ada.machine.sees("Grace", "unsaved")


def take_over(ada, grace):
    grace.dismiss()
    ada.choose("Take over")
    grace.sees(TOAST, "Ada has had this document", "kept", "Save a copy")
    steadily("there is one notification", lambda: len(grace.texts(TOAST)) == 1, 3)
    grace.photograph("lost")
    grace.refuses_typing()
    assert b" Two" in grace.machine.kept_text()
    grace.shortcut("s")
    grace.choose("Save a copy")
    grace.sees(".quick-input-box input", "story.copy.md")
    grace.key("Enter")
    grace.sees(".tab.active", "story.copy.md")
    assert " Two" in (grace.machine.folder / "story.copy.md").read_text()
    assert " Two" not in grace.machine.story.read_text()

    ada.accepts_typing(" Three")
    ada.shortcut("s")
    grace.machine.sees("Ada", "saved")
    ada.sees_no(".tab.dirty")
    ada.click(".tab.active .tab-actions a")
    grace.machine.sees_free()
    grace.click(".tab", "story.md")
    grace.sees(TOAST, "Ada saved a newer version")
    grace.sees_padlock(False)
    grace.photograph("stale")
    grace.command("File: Revert File")
    grace.sees(TEXT, " Three")
    grace.command("View: Close All Editors")
    grace.machine.sees_free()


def replace_in_files(ada, grace):
    """No extension can refuse this save, so both texts must be kept."""
    ada.open("ferry.md")
    ada.accepts_typing(" Late")
    ada.shortcut("s")
    grace.machine.sees("Ada", "saved", article="Articles/ferry.md")
    grace.dismiss()
    grace.replace_all("night", "morning")
    ferry = ada.machine.folder / "ferry.md"
    eventually("the file is overwritten", lambda: "morning" in ferry.read_text())
    for window, word in ((ada, "night"), (grace, "morning")):
        eventually(f"the text with {word} is kept", lambda: word in kept_texts(window.machine, ferry))  # noqa: B023
    grace.sees(TOAST, "held by Ada")
    grace.photograph("overwritten")
    eventually("Ada is notified", lambda: "overwritten by Grace" in ada.machine.run("notices").stdout)


def kept_texts(machine, file):
    for version in machine.byline("versions", file):
        machine.run("restore", file, version["revision"])
    copies = list(file.parent.glob(f"{file.stem}.restored-*"))
    texts = "".join(copy.read_text() for copy in copies)
    for copy in copies:
        copy.unlink()
    return texts


def test_an_ordinary_day_causes_no_wrong_lock_or_notice(desks):
    """Ada's workspace gets a second folder. Grace has her own copy, and uses the command line."""
    first, second = desks
    for machine in desks:
        for name in ("ferry.md", "harbour.md", "notes.md"):
            (machine.folder / name).write_text(f"The night {name[:-3]}.\n")
        machine.watch_folder()
    sport = first.scratch / "Sport"
    sport.mkdir()
    (sport / ".byline").write_text("Sport\n")
    (sport / "match.md").write_text("Two goals.\n")
    workspace = first.scratch / "day.code-workspace"
    workspace.write_text(json.dumps({"folders": [{"path": "Articles"}]}))
    with contextlib.closing(Window(first, {"workspace": workspace})) as ada:
        ada.open("story.md")
        ada.sees(STATUS, "Free")
        ada.watches(first.folder)
        second.byline("claim", "Sport/match.md")
        workspace.write_text(json.dumps({"folders": [{"path": "Articles"}, {"path": "Sport"}]}))
        ada.sees_badge("match.md", "G")
        steps = read_changing_file, save_before_giving, ask_in_preview, replace_after_looking, compare, rename
        for step in steps:
            step(ada, second)
            ada.dismiss()
            ada.command("View: Close All Editors")


def test_a_lock_from_a_colleague_ends_with_a_tab_but_not_with_a_document_without_one(desks):
    first, second = desks
    second.byline("claim", STORY)
    second.byline("give", STORY, "Ada")
    first.sees("Ada")
    with contextlib.closing(Window(first, {"folder": first.folder})) as ada:
        ada.sees_badge("story.md", "A")
        # The Markdown extension loads the document.
        ada.explorer_menu("story.md", "Open Preview")
        ada.sees(".tab.active", "Preview story.md")
        steadily("the article is not opened", lambda: first.lock().get("untilOpened"), 5)
        ada.command("View: Close All Editors")
        ada.open("story.md")
        eventually("the article is opened", lambda: not first.lock().get("untilOpened"))
        ada.command("View: Close All Editors")
        second.sees_free()


def read_changing_file(ada, grace):
    for number in range(60):
        ada.machine.story.write_text(f"Draft {number}.\n")
        assert not grace.lock()
    ada.sees(TEXT, "Draft 59.")
    ada.is_quiet()
    ada.sees(STATUS, "Free")
    ada.photograph("read")
    assert "unsaved" not in [one["reason"] for one in ada.machine.byline("versions", ada.machine.story)]


def save_before_giving(ada, grace):
    ada.open("story.md")
    ada.accepts_typing(" One")
    grace.sees("Ada", "unsaved")
    grace.byline("ask", STORY)
    ada.sees(TOAST, "Grace asks you", "Save first", "Give without saving")
    ada.click(STATUS)
    ada.sees(".quick-input-list", "Release without saving")
    ada.photograph("save-first")
    ada.key("Escape")
    ada.dismiss()
    ada.shortcut("s")
    grace.sees("Ada", "saved")
    ada.press("Give")
    grace.sees("Grace")
    assert " One" in ada.machine.story.read_text()
    grace.byline("release", STORY)


def ask_in_preview(ada, grace):
    ada.open("match.md")
    ada.sees(".tab.active .italic")
    ada.press("Ask")
    ada.sees_no(".tab.active .italic")
    ada.open("notes.md")
    ada.sees(".tab", "match.md")
    eventually("Ada is in line", lambda: grace.lock("Sport/match.md")["line"])
    steadily("she stays in line", lambda: grace.lock("Sport/match.md")["line"], 2)
    ada.photograph("preview")


def replace_after_looking(ada, grace):
    ferry = ada.machine.folder / "ferry.md"
    grace.byline("claim", "Articles/ferry.md")
    ada.open("ferry.md")
    ada.sees_padlock(True)
    ada.command("View: Close All Editors")
    ada.dismiss()
    grace.byline("release", "Articles/ferry.md")
    ada.machine.sees_free("Articles/ferry.md")
    ada.replace_all("night ferry", "morning ferry")
    ada.sees(TOAST, "did not save a change to ferry.md")
    ada.sees(".tab.active", "ferry.md")
    ada.sees(STATUS)
    ada.sees_padlock(False)
    ada.photograph("dropped")
    if "morning" in ada.sees(TEXT, "ferry"):
        ada.shortcut("s")
    else:
        ada.click(".codicon-search-refresh")
        ada.replace_result()
    eventually("the correction lands", lambda: "morning" in ferry.read_text())
    ada.command("View: Show Explorer")


def compare(ada, grace):
    grace.byline("claim", "Articles/harbour.md")
    ada.sees_badge("harbour.md", "G")
    for name, title in (("harbour.md", "Select for Compare"), ("notes.md", "Compare with Selected")):
        ada.explorer_menu(name, title)
    ada.sees(TOAST, "harbour.md: Grace has had this document")
    ada.click(".editor.original .view-line")
    ada.sees(STATUS, "Grace")
    ada.photograph("comparison")


def rename(ada, grace):
    """She renames the article first with unsaved text, and then without."""
    ada.open("notes.md")
    ada.accepts_typing(" Late")
    grace.sees("Ada", "unsaved", article="Articles/notes.md")
    for old, new, changes in (("notes.md", "boats.md", "unsaved"), ("boats.md", "ships.md", None)):
        ada.explorer_menu(old, "Rename")
        ada.fill(".explorer-item input", new)
        ada.key("Enter")
        grace.sees("Ada", changes, article=f"Articles/{new}")
        (grace.folder / old).rename(grace.folder / new)
        grace.sees_free(f"Articles/{old}")
        ada.is_quiet()
        grace.sees("Ada", changes, article=f"Articles/{new}")
        ada.click(f"{TEXT} .view-line")
        ada.shortcut("s")
        ada.sees_no(".tab.dirty")
    ada.sees(STATUS, "Yours")
    ada.photograph("renamed")
    notices = "".join(machine.run("notices").stdout for machine in (ada.machine, grace))
    assert "notes.md" not in notices and "boats.md" not in notices, notices


def test_the_lock_and_the_window_survive_outages(ada, grace):
    """Ada has opened a single file."""
    payload = json.dumps([["openFile", f"vscode-remote://{ADDRESS}{ada.story}"]])
    with contextlib.closing(Window(ada, {"ew": "true", "payload": payload})) as window:
        window.sees(STATUS, "Free")
        window.accepts_typing(" Unsaved")
        grace.sees("Ada", "unsaved")
        grace.byline("ask", STORY, TRAP)
        window.sees(TOAST, "Grace asks you", "command:workbench")
        assert not window.texts(f"{TOAST} .notification-list-item-message a")
        window.photograph("trap")
        keep_the_lock(window, grace)

        grace.byline("take", STORY, "--yes")
        window.refuses_typing()
        hang_the_server(window)
        lose_the_server(window)
        ada.stop_daemon()
        window.sees_padlock(False)
        window.sees(TOAST, "Byline is not running", "Start Byline")
        window.photograph("no-daemon")
        ada.start_daemon(LC_ALL="de_DE.UTF-8")
        window.sees_padlock(True)
        window.sees(TOAST, "Grace hat dieses Dokument", "Kopie speichern")
        window.photograph("german")

        # Once Grace has released it, only a new extension host can lift the dead one's read-only.
        host = window.process_of("--type=extensionHost")
        os.kill(host, signal.SIGSTOP)
        grace.byline("release", STORY)
        os.kill(host, signal.SIGKILL)
        window.accepts_typing(" Again")


def hang_the_server(window):
    old = window.process_of("lsp")
    os.kill(old, signal.SIGSTOP)
    window.until("another server runs", lambda: window.process_of("lsp") not in (None, old))
    window.sees(STATUS, "Grace")


def lose_the_server(window):
    programs = window.machine.scratch / ".local/bin"
    programs.unlink()
    os.kill(window.process_of("lsp"), signal.SIGKILL)
    window.sees_padlock(False)
    window.sees(TOAST, "Byline is not installed")
    window.photograph("not-installed")
    programs.symlink_to(PROGRAMS)
    window.sees_padlock(True)
    window.dismiss()


def keep_the_lock(window, grace):
    """Grace waits in line, so she would get the lock in any gap."""
    token = grace.lock()["token"]
    for interrupt in (
        lambda: os.kill(window.process_of("--type=extensionHost"), signal.SIGKILL),
        lambda: window.command("Developer: Reload Window"),
    ):
        old = window.process_of("lsp")
        interrupt()
        eventually("the server has ended", lambda: not os.path.exists(f"/proc/{old}/fd/0"))  # noqa: B023
        window.until("a server runs again", lambda: window.process_of("lsp"))
        window.sees(STATUS, "Yours")
        window.sees(TEXT, " Unsaved")
        assert grace.sees("Ada", "unsaved")["token"] == token
    steadily("the lock is resumed, not only left over", lambda: grace.lock()["token"] == token, 65)
