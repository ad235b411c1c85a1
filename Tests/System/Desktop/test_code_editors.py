"""Real editors in a terminal, configured with exactly the lines of the manual."""

import re
import subprocess

from harness import STORY, steadily
from kit import ROOT, eventually, start
from tools import EDITORS, needs

pytestmark = needs(
    *EDITORS, "/usr/bin/nvim", "/usr/share/doc/elpa-eglot", "/usr/share/doc/vim-ale", ".build/editors/bin/hx")


class Terminal:
    def __init__(self, machine, language, settings, command):
        page = (ROOT / "Sources/Documentation/editor/CodeEditors.md").read_text()
        file = machine.scratch / settings
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(re.search(f"```{language}\n(.*?)```", page, re.S)[1])
        self.machine, self.tmux = machine, ["tmux", "-u", "-S", str(machine.scratch / "tmux")]
        start([*self.tmux, "-D"], env=machine.environment, stdin=subprocess.DEVNULL)
        eventually("tmux runs", (machine.scratch / "tmux").exists)
        self.run("new-session", "-d", "-x", "400", "-y", "40", "-c", machine.folder, f"exec {command}")

    def run(self, *arguments):
        return subprocess.check_output([*self.tmux, *arguments], env=self.machine.environment, text=True)

    def type(self, *keys):
        for key in keys:
            self.run("send-keys", key)
            if key == "Escape":
                # Otherwise the terminal takes it and the next key for one sequence.
                steadily("the key arrives", lambda: True, 0.7)

    def screen(self):
        return self.run("capture-pane", "-p", "-J")

    def shows(self, text, after=()):
        def probe():
            # The keys erase a late answer to the last ones.
            if text in self.screen():
                return True
            self.type(*after)
            return text in self.screen()

        try:
            eventually(f"the screen shows {text}", probe, 40)
        except AssertionError:
            print(self.screen())
            raise

    def crash(self):
        subprocess.check_call(["kill", "-9", self.run("display-message", "-p", "#{pane_pid}").strip()])


def edit(ada, grace, terminal, insert, save, reload, take_over, look, write_other=()):
    """The same working day in every editor. The arguments are its keys."""
    terminal.shows("First draft.")
    grace.sees_viewing("Ada", [STORY])
    assert not ada.lock()
    terminal.type(*insert("One "))
    token = grace.sees("Ada", "unsaved")["token"]
    terminal.type(*save)
    ada.sees_written("One")
    grace.sees_save(ada)
    assert grace.sees("Ada", "saved")["token"] == token

    terminal.type(*insert("Two "))
    grace.sees("Ada", "unsaved")
    terminal.type(*write_other)
    steadily("the editor sends the last keys", lambda: True, 1.5)
    assert grace.byline("take", STORY, "--yes")["lock"]["handover"]["state"] == "unsaved"
    terminal.shows("took over at", after=look)
    kept = ada.kept_text()
    assert b"One " in kept and b"Two " in kept and kept.endswith(b"draft.\n"), kept

    grace.story.write_text("Grace's text.\n")
    grace.byline("saved", STORY, "--revision", grace.revision())
    grace.sync_to(ada)
    terminal.type(*reload)
    terminal.shows("Grace's text.")
    terminal.shows("Grace has had this document since", after=look)
    take_over()
    assert grace.sees("Ada")["token"] > token
    grace.sees("Ada", "unchanged")
    terminal.crash()
    grace.sees_free()


def vim_keys(text):
    return "0i" + text, "Escape"


def choose_take_over(terminal, *opening):
    terminal.type(*opening)
    terminal.shows("Take over from Grace")
    terminal.type("3", "Enter")


def test_neovim_claims_saves_loses_and_takes_over(ada, grace):
    terminal = Terminal(ada, "lua", ".config/nvim/init.lua", "/usr/bin/nvim story.md")
    edit(ada, grace, terminal, vim_keys, (":w", "Enter"), ("Enter", ":e!", "Enter"),
         lambda: choose_take_over(terminal, ":lua vim.lsp.buf.code_action()", "Enter"),
         look=("Enter", ":lua print((vim.diagnostic.get()[1] or {message=''}).message:sub(1, 99))", "Enter"),
         write_other=(f":w {ada.scratch}/other.md", "Enter"))


def test_the_saves_of_neovim_are_recorded_correctly_beside_the_watcher(ada, grace):
    """The watcher infers no save while the server reports, and "save as" frees the old name."""
    ada.watch_folder()
    terminal = Terminal(ada, "lua", ".config/nvim/init.lua", "/usr/bin/nvim story.md")
    grace.sees_viewing("Ada", [STORY])
    terminal.type(*vim_keys("One "), ":w", "Enter")
    ada.sees_written("One")
    grace.sees_save(ada)
    saved = grace.lock()["lastRevision"]
    terminal.type(*vim_keys("Two "))
    grace.sees("Ada", "unsaved")
    subprocess.check_call(["sed", "-i", "s/draft/version/", ada.story])
    alerts = eventually("she is told", lambda: ada.byline("folder", "list")["alerts"])
    assert ["overwritten outside your editor" in alert["text"] for alert in alerts] == [True], alerts
    assert grace.sees("Ada", "unsaved")["lastRevision"] == saved
    terminal.type(":saveas new.md", "Enter")
    grace.sees_free()
    terminal.type("Enter", *vim_keys("Three "))
    grace.sees("Ada", "unsaved", article="Articles/new.md")


def test_the_last_save_of_helix_is_recorded(ada, grace):
    """Helix kills its servers as soon as they have answered its shutdown."""
    ada.watch_folder()
    terminal = Terminal(ada, "toml", ".config/helix/languages.toml", "sh")
    for turn in range(4):
        terminal.type("hx story.md; echo ended$?", "Enter")
        grace.sees_viewing("Ada", [STORY])
        terminal.type(f"ggiTurn{turn} ", "Escape")
        grace.sees("Ada", "unsaved")
        terminal.type(":wq", "Enter")
        grace.sees_free(seconds=8)
        grace.sees_viewing("Ada", [])
        assert ada.revision() in grace.run("why", STORY).stdout
        terminal.shows("ended0")
        terminal.type("clear", "Enter")
    steadily("nobody is alarmed", lambda: not ada.byline("folder", "list")["alerts"], 3)


def test_save_as_in_emacs_frees_the_old_name(ada, grace):
    ada.watch_folder()
    terminal = Terminal(ada, "elisp", ".emacs", "emacs -nw --no-splash story.md")
    grace.sees_viewing("Ada", [STORY])
    terminal.type("One ")
    eventually("eglot reports the change", lambda: grace.sees("Ada", "unsaved")["context"].get("reports"))
    terminal.type("C-x", "C-w", "new.md", "Enter")
    grace.sees_free()


def test_emacs_claims_saves_loses_and_takes_over(ada, grace):
    def take_over():
        terminal.type("M-x", "eglot-code-actions", "Enter")
        terminal.shows("Pick an action")
        terminal.type("Take", "Tab", "Enter")

    terminal = Terminal(ada, "elisp", ".emacs", "emacs -nw --no-splash story.md")
    edit(ada, grace, terminal, lambda text: ("M-<", text), ("C-x", "C-s"),
         ("M-:", "(revert-buffer t t t)", "Enter"), take_over,
         look=("M-:", "(mapcar 'flymake-diagnostic-text (flymake-diagnostics))", "Enter"))


def test_helix_claims_saves_loses_and_takes_over(ada, grace):
    def take_over():
        terminal.type("Space", "a")
        terminal.shows("Take over from Grace")
        terminal.type("Down", "Down", "Enter")

    terminal = Terminal(ada, "toml", ".config/helix/languages.toml", "hx story.md")
    edit(ada, grace, terminal, lambda text: ("ggi" + text, "Escape"), (":w", "Enter"), (":reload", "Enter"),
         take_over, look=("gg",))


def test_vim_and_the_watcher_share_one_lock(ada, grace):
    """Vim has a marker, so the watcher and the server both hold the file."""
    ada.watch_folder()
    terminal = Terminal(ada, "vim", ".vimrc", "vim story.md")
    token = grace.sees("Ada")["token"]
    grace.sees_viewing("Ada", [STORY])
    terminal.type(*vim_keys("One "))
    grace.sees("Ada", "unsaved")
    terminal.type(":w", "Enter")
    ada.sees_written("One")
    grace.sees_save(ada)
    grace.sees("Ada", "saved")
    asking = grace.start("ask", STORY, "--wait", stdout=subprocess.DEVNULL)
    terminal.shows("Grace asks you for this document", after=(":echo ale#engine#GetLoclist(1)", "Enter"))
    terminal.type("Enter", ":ALECodeAction", "Enter")
    terminal.shows("Decline the request")
    terminal.type("3", "Enter")
    assert asking.wait(20) == 3

    terminal.type("Enter", ":ALEStopAllLSPs", "Enter")
    grace.sees_viewing("Ada", [])
    steadily("the watcher keeps the lock", lambda: ada.lock()["token"] == token, 2)
    terminal.type(":q", "Enter")
    grace.sees_free()
    assert len(grace.byline("history", STORY)["tenures"]) == 1
    assert not ada.byline("folder", "list")["alerts"] and not ada.byline("notices")
