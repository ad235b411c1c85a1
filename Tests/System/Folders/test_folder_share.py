"""Text editors on one directory that two hosts share."""

import signal

import pytest
from editor_programs import VIM, Terminal, Vim, alerts
from harness import steadily
from kit import eventually
from tools import needs_editors

pytestmark = needs_editors


@pytest.mark.parametrize(("policy", "polling"), [("advisory", "no-poll"), ("quorum", "poll")])
def test_vim_claims_at_opening_reports_changes_and_saves_and_releases_at_closing(folder, policy, polling):
    ada, grace = folder(f"--share --{polling}", policy=policy)
    first = ada.revision()
    vim = Vim(ada)
    lock = grace.sees("Ada", "unchanged")
    vim.append("More.")
    grace.sees("Ada", "unsaved")
    vim.command(":w")
    grace.sees("Ada", "saved")
    grace.sees_save(ada)
    second = ada.revision()
    assert grace.token() == lock["token"]
    assert ada.markers() == [".story.md.swp"], "nothing is planted on a share"
    vim.append("Last.", ":wq")
    grace.sees_free()
    last = ada.revision()
    assert ada.versions() == [f"opened {first}", f"saved {second}", f"saved {last}"]
    assert last in grace.sh("byline claim story.md")
    assert alerts(ada, grace) == []


def test_nano_holds_until_it_exits_and_emacs_until_the_quiet_time_after_its_save(folder):
    ada, grace = folder("--share --quiet-time 8s")
    nano = Terminal(ada, "nano --locking story.md")
    lock = grace.sees("Ada", "unchanged")
    nano.type("By nano. ")
    grace.sees("Ada", "unsaved")
    nano.type("C-s")
    grace.sees("Ada", "possiblyUnsaved")
    grace.sees_save(ada)
    assert grace.token() == lock["token"]
    nano.type("C-x")
    grace.sees_free()

    emacs = Terminal(grace, "emacs -nw -Q story.md")
    emacs.shows("By nano.")
    emacs.type("By Emacs. ")
    ada.sees("Grace", "unsaved")
    emacs.type("C-x", "C-s")
    ada.sees("Grace", "saved")
    ada.sees_free()
    assert grace.has_kept_save()
    emacs.type("Again. ")
    ada.sees("Grace", "unsaved")
    assert alerts(ada, grace) == []


def test_a_lock_survives_restarts_of_the_watcher_and_the_daemon_but_not_a_crash_of_vim(folder):
    ada, grace = folder("--share")
    vim = Vim(ada)
    vim.append("More.")
    lock = grace.sees("Ada", "unsaved")
    ada.stop_watcher(signal.SIGKILL)
    vim.command(":w")
    vim.shows("written")
    ada.start_watcher()
    grace.sees_save(ada)
    ada.host.crash()
    ada.host.start_daemon()
    steadily("the lock stays", lambda: grace.token() == lock["token"], 13)
    vim.append("Lost.")
    grace.sees("Ada", "unsaved")
    vim.kill()
    grace.sees_free()
    ada.restart_watcher()
    assert ada.markers() == [".story.md.swp"], "its recovery data stays"
    steadily("it claims nothing", lambda: not ada.locks(), 2)
    assert "nsaved changes by Ada" in grace.sh("byline claim story.md")


def test_an_overwrite_alerts_both_editors_and_both_texts_can_be_restored(folder):
    ada, grace = folder("--share")
    Vim(ada).append("Mine.", ":w")
    grace.sees("Ada", "saved")
    saved = ada.revision()
    grace.sh("echo Overwritten > story.md")
    ada.is_told("fileChanged", "overwritten outside Vim while you hold it")
    grace.is_told("fileChanged", "overwritten while Ada on host-1 holds it")
    assert ada.versions()[-2:] == [f"replaced {saved}", f"conflicting {ada.revision()}"]
    assert ada.last_revision() == saved
    grace.sh("rm story.md")
    ada.is_told("fileChanged", "was deleted")
    grace.is_told("fileChanged", "was deleted")
    for suffix in ("", "-2"):
        ada.sh(f"byline restore story.md {saved[:6]}")
        assert ada.text(f"story.restored-{saved[:8]}{suffix}.md") == "First draft. Mine.\n"
    assert ada.attempt("byline restore story.md zz").returncode == 1
    assert not ada.path().exists()


def test_a_reader_claims_only_when_she_types_and_gets_a_note_that_an_agent_has_passed_on(folder):
    ada, grace = folder("--share")
    ada.sh("byline claim story.md")
    grace.sees("Ada")
    vim = Terminal(grace, f"{VIM} -R story.md")
    grace.is_told("fileHeld", "Ada on host-1 has held")
    ada.sh("byline release story.md --note 'check the quotes'")
    grace.sees_free()
    steadily("she only reads", lambda: not ada.locks(), 3)
    ada.sh("byline guard story.md --for 1s")
    ada.sees_free()
    grace.sees_free()
    vim.type("A More.", "Escape")
    ada.sees("Grace", "unsaved")
    grace.is_told("fileNote", "check the quotes")


def test_markers_of_other_machines_claim_nothing_and_are_listed_as_open_outside_byline(folder):
    ada, _ = folder("--share")
    ada.sh(r"""touch 'Annual report.docx' layout.icml minutes.odt notes.md
        { head -c 54 /dev/zero; printf '\2\0J\0o\0'; head -c 102 /dev/zero; } > '~$nual report.docx'
        touch '~layout~x1y2z3.idlk'
        printf 'Max,news,laptop,01.02.2026 10:00,file:///x;' > '.~lock.minutes.odt#'
        printf 'b0VIM' > .notes.md.swp""")
    lines = [
        "No article is held.",
        "Articles/Annual report.docx is open outside Byline, in Microsoft Office (Jo).",
        "Articles/layout.icml is open outside Byline, in InCopy or InDesign.",
        "Articles/minutes.odt is open outside Byline, in LibreOffice (Max).",
    ]
    eventually("they are listed", lambda: list(filter(None, ada.sh("byline locks").splitlines())) == lines)
    ada.is_warned(".notes.md.swp is truncated or damaged")
    assert len(ada.markers()) == 2
    blocked = ada.attempt("byline guard 'Annual report.docx'")
    assert blocked.returncode == 2 and "open outside Byline" in blocked.stderr
    eventually("it is listed again", lambda: lines[1] in ada.sh("byline locks"))
    assert "in Microsoft Office (Jo)" in ada.attempt("byline claim 'Annual report.docx'").stderr
