"""Working days on which a lock from a colleague must not end too early."""

import re

import pytest
from code_editor import Editor
from editor_programs import Terminal, Vim, nobody_is_alarmed
from harness import STORY, steadily
from kit import ROOT, eventually
from tools import needs_editors
from workstations import wait

pytestmark = needs_editors


def take_over(ada, grace):
    """Ada takes the story from Grace. Returns the token."""
    grace.sh("byline claim story.md")
    ada.sees("Grace")
    ada.sh("byline take story.md --yes")
    grace.sees("Ada")
    wait("the markers of Grace's lock are gone", lambda: not ada.markers())
    return ada.token()


def keeps(station, token, name="story.md"):
    steadily("the lock stays", lambda: station.token(name) == token, 3)


def is_opened(station, name="story.md"):
    wait("the lock lasts while it is open", lambda: "lasting" not in (station.lock(name) or {"lasting": 1}))


def neovim(station):
    """It has no swap file, so only the language server knows of it."""
    page = (ROOT / "Sources/Documentation/editor/CodeEditors.md").read_text()
    station.sh('printf %s "$1" > ~/init.lua', re.search("```lua\n(.*?)```", page, re.S)[1])
    return Terminal(station, "nvim -n -u ~/init.lua story.md")


@pytest.mark.parametrize("program", [Vim, neovim])
def test_a_lock_survives_a_reload_although_a_colleague_waits(folder, program):
    ada, grace = folder("--copy")
    token = take_over(ada, grace)
    terminal = program(ada)
    is_opened(ada)
    grace.start("byline", "claim", grace.path(), "--wait")
    wait("Grace waits", lambda: ada.host.line() == ["Grace"])
    terminal.type("A Discarded.", "Escape")
    grace.sees("Ada", "unsaved")
    terminal.type(":e!", "Enter")
    grace.sees("Ada", "unchanged")
    keeps(ada, token)
    terminal.type(":q", "Enter")
    ada.sees("Grace")


def test_after_a_take_over_an_outdated_buffer_can_be_closed_and_opened_again(ada, grace):
    ada.watch_folder()
    editor = Editor(ada).open()
    grace.byline("claim", STORY)
    grace.story.write_text("Grace's text.\n")
    grace.byline("saved", STORY, "--revision", grace.revision())
    grace.sync_to(ada)
    editor.shows("held")
    token = ada.byline("take", STORY, "--yes")["lock"]["token"]
    editor.shows("stale", "Reload the file")
    editor.document("didClose")
    grace.sees_viewing("Ada", [])
    steadily("the lock stays", lambda: (ada.lock() or {}).get("token") == token, 3)
    editor.open()
    eventually("the buffer joins the lock", lambda: "untilOpened" not in ada.lock())
    editor.document("didClose")
    grace.sees_free()


@pytest.mark.parametrize("options", ["--copy", "--share"])
def test_saves_by_an_unseen_program_keep_a_lock_from_a_colleague_and_are_recorded(folder, options):
    ada, grace = folder(options, prepare="echo Draft. > given.md")
    take_over(ada, grace)
    grace.sh("byline claim given.md; byline give given.md Ada")
    for name in ("story.md", "given.md"):
        token = ada.sees("Ada", name=name)["token"]
        wait("its text is kept", lambda name=name: ada.versions(name))
        for save in ('echo More. >> "$1"', 'sed -i s/More/Last/ "$1"'):
            ada.sh(save, name)
            grace.sees_save(ada, name)
        keeps(ada, token, name)
        assert ada.lock(name)["untilOpened"]
    nobody_is_alarmed(ada, grace, seconds=1, event="fileChanged")


def test_a_rename_before_opening_keeps_each_lifetime(folder):
    ada, grace = folder("--copy", prepare="echo One > claimed.md; echo Two > reserved.md")
    take_over(ada, grace)
    ada.sh("byline claim claimed.md; byline claim reserved.md --reserve")
    names = ("story.md", "claimed.md", "reserved.md")
    for name in names:
        wait("its text is kept", lambda name=name: ada.versions(name))
        ada.sh('mv "$1" "new-$1"', name)
        grace.sees("Ada", name=f"new-{name}")
        grace.sees_free(name)
    assert [ada.lock(f"new-{name}").get("untilOpened") for name in names] == [True, None, None]
    for name in reversed(names):
        vim = Vim(ada, f"new-{name}")
        wait("the watcher has seen Vim", lambda name=name: ada.lock(f"new-{name}").get("context"))
        vim.command(":q")
    grace.sees_free("new-story.md")
    keeps(ada, ada.sees("Ada", name="new-claimed.md")["token"], "new-claimed.md")
    assert grace.lock("new-reserved.md")["reserved"]
