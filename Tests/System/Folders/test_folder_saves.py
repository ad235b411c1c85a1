"""Saves at awkward moments, and by programs without markers."""

from editor_programs import Vim, are_told_of_fork, nobody_is_alarmed
from harness import GENEROUS, steadily
from kit import eventually
from tools import needs_editors
from workstations import wait

pytestmark = needs_editors


def test_a_save_right_before_the_release_is_recorded_and_kept_and_raises_no_alert(folder):
    ada, grace = folder("--share")
    ada.sh("byline edit story.md -- sh -c 'echo Edited >> story.md'")
    edited = ada.revision()
    assert f"saved {edited}" in ada.versions()
    grace.sees_free()
    assert edited in ada.sh("byline claim story.md")
    grace.sees("Ada")
    # Once her watcher has read both of these, it has read the claimed text too.
    for name in ("a.md", "b.md"):
        ada.sh('echo Text > "$1"; byline claim "$1"', name)
        eventually("it is watched", lambda name=name: ada.versions(name))
    ada.sh("echo First >> story.md")
    grace.sees_save(ada)
    waiting = grace.start("byline", "claim", grace.path(), "--wait")
    eventually("Grace waits", lambda: ada.host.line() == ["Grace"])
    ada.sh("echo Last >> story.md; byline release story.md")
    waiting.wait(GENEROUS)
    grace.sees_save(ada)
    assert ada.has_kept_save()
    nobody_is_alarmed(ada, grace, seconds=3, event="fileChanged")
    assert grace.host.holder() == "Grace", "Ada's save does not end Grace's lock"
    assert not any(version.startswith("saved") for version in grace.versions())


def test_a_save_in_vim_is_recorded_during_typing_and_typing_does_not_hide_an_overwrite(folder):
    ada, grace = folder("--copy --poll")
    vim = Vim(ada)
    grace.sees("Ada")
    vim.command(":exe 'normal A One' | write | exe 'normal A Two'")
    eventually("it is written", lambda: "One" in ada.text())
    grace.sees_save(ada)
    grace.sees("Ada", "unsaved")
    vim.command(":sleep 1 | call writefile(['Other'], 'story.md') | exe 'normal A Three' | preserve")
    ada.is_told("fileChanged", "overwritten outside Vim")


def test_saving_over_a_later_holders_text_notifies_both_editors_and_keeps_that_text(folder):
    ada, grace = folder("--copy")
    first = Vim(ada)
    first.append("By Ada.")
    grace.sees("Ada", "unsaved")
    grace.sees_markers(3)
    grace.sh("byline take story.md --yes --now")
    grace.sees_markers(0)
    second = Vim(grace)
    ada.sees("Grace", "unchanged")
    second.append("By Grace.", ":wq")
    ada.sees_free()
    grace.sync_to(ada)
    steadily("nothing is claimed", lambda: not ada.locks(), 2)
    first.command(":w!")
    first.shows("really want to write")
    first.type("y")
    are_told_of_fork(ada, grace, seconds=25)
    assert f"replaced {grace.revision()}" in ada.versions()


def test_the_holder_is_alerted_of_each_deletion_and_a_stopped_watchers_folder_is_unlisted(folder):
    def announced():
        return grace.sh("byline who --json").count('"folders"')

    ada, grace = folder("--copy")
    Vim(ada).append("More.")
    grace.sees("Ada", "unsaved")
    eventually("it is announced", lambda: announced() == 2)
    for count in (1, 2):
        grace.sees_markers(3)
        grace.sh("rm story.md")
        eventually("Ada is told", lambda count=count: len(ada.alerts("fileChanged")) == count)
        ada.sync_to(grace)
    ada.stop_watcher()
    wait("her folder is no longer announced", lambda: announced() == 1)


def test_a_claim_without_a_majority_is_reported_and_held_when_the_majority_is_back(folder):
    ada, grace = folder("--copy", policy="quorum")
    grace.host.stop_daemon()
    Vim(ada)
    ada.is_told("fileHeld", "is open, but you do not hold it")
    grace.host.start_daemon()
    grace.sees("Ada")
    eventually("the warning goes", lambda: not ada.warnings())
