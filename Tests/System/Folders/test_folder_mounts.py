"""A share that each host mounts, so that inotify misses the other host's changes."""

import signal

import pytest
from editor_programs import Vim, nobody_is_alarmed
from kit import eventually
from tools import needs, needs_editors
from workstations import wait

pytestmark = [needs_editors, needs("bindfs")]


def test_an_overwrite_names_its_writer_and_the_holders_saves_and_renames_raise_no_alert(folder):
    ada, grace = folder("--share", is_mounted=True)
    vim = Vim(ada)
    vim.append("More.", ":w")
    grace.sees("Ada", "saved")
    vim.append("Again.")
    for old, new in [("story.md", "lead.md"), ("lead.md", "story.md")]:
        ada.sh(f"mv {old} {new}")
        grace.sees("Ada", name=new)
        grace.sees_free(old)
    vim.command(":q!")
    grace.sees_free()

    ada.sh("mkdir desk; echo One > desk/a.md; byline claim desk/a.md")
    eventually("it is watched", lambda: ada.versions("desk/a.md"))
    ada.sh("echo Two > desk/a.md")
    eventually("it is saved", lambda: len(ada.versions("desk/a.md")) == 2)
    ada.sh("mv desk politics")
    name = "politics/a.md"
    lock = grace.sees("Ada", name=name)
    nobody_is_alarmed(ada, grace, seconds=4)
    grace.sh("echo Three > politics/a.md")
    grace.is_told("fileChanged", "overwritten on this machine while Ada")
    ada.is_told("fileChanged", "overwritten")
    reasons = ["replaced", "conflicting"]
    eventually("both texts are kept", lambda: [one.split()[0] for one in ada.versions(name)[-2:]] == reasons)
    assert ada.lock(name).get("lastRevision") == lock.get("lastRevision")
    assert len(ada.alerts("fileChanged")) == 1


@pytest.mark.parametrize("source", [None, "//server/news"])
def test_the_watcher_opens_no_document_on_a_file_system_that_may_be_smb(folder, source):
    ada, grace = folder("--share", is_mounted=True, source=source)
    for station in (ada, grace):
        station.restart_watcher("strace", "-D", "-f", "--seccomp-bpf", "-e", "trace=/^open", "-o", "opened")
    vim = Vim(ada)
    grace.sees("Ada")
    vim.append("More.", ":w")
    wait("the save is seen", lambda: "saved Articles/story.md" in ada.watcher_log())
    grace.sh("echo Other. > other.md")
    for files in ("story.md other.md", "other.md story.md"):
        assert ("while it is in use" in grace.sh(f"byline diff {files} 2>&1 || true")) == bool(source)
    vim.command(":q")
    grace.sees_free()
    for station in (ada, grace):
        # The safe mount shows that the trace would list the document.
        assert ("story.md" in station.sh("cat ~/opened")) == (not source)


def test_a_hung_file_server_is_reported_and_the_lock_survives_until_it_recovers(folder):
    ada, grace = folder("--share", is_mounted=True)
    vim = Vim(ada)
    lock = grace.sees("Ada")
    ada.file_server.send_signal(signal.SIGSTOP)
    try:
        ada.is_warned("does not answer")
    finally:
        ada.file_server.send_signal(signal.SIGCONT)
    vim.append("More.", ":w")
    assert grace.sees("Ada", "saved")["token"] == lock["token"]
