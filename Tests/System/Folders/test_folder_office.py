"""LibreOffice, on a share and on two copies."""

import signal

import pytest
from editor_programs import Office, alerts
from harness import steadily
from kit import eventually
from tools import needs_editors
from workstations import wait

pytestmark = needs_editors
NAME = "story.odt"
MARKER = ".~lock.story.odt#"


def create(office):
    """Leaves story.odt in Ada's folder, closed and free."""
    ada = office.station
    office("new")
    office("type", "First draft.")
    office.save_as(NAME)
    ada.sees("Ada", name=NAME)
    ada.sees_save(ada, NAME)
    office("close")
    ada.sees_free(NAME)


def test_on_a_share_the_lock_survives_saves_and_a_crash_ends_it_although_the_marker_stays(folder):
    ada, grace = folder("--share")
    first, second = Office(ada), Office(grace)
    create(first)
    assert first.open(NAME) == "editable"
    lock = grace.sees("Ada", "possiblyUnsaved", NAME)
    for _ in range(3):
        first("type", " More.")
        assert first("save") == "saved"
        grace.sees_save(ada, NAME)
    assert second.open(NAME) == "read-only"
    grace.is_told("fileHeld", "Ada on host-1 has held Articles/story.odt")
    assert grace.token(NAME) == lock["token"]
    first.kill()
    grace.sees_free(NAME)
    assert ada.markers() == [MARKER]
    # LibreOffice uses that marker again, without writing it.
    steadily("it is free", lambda: not ada.locks(), 6)
    third = Office(ada)
    assert third.open(NAME) == "editable"
    grace.sees("Ada", name=NAME)
    third.save_as("story.md")
    grace.sees_save(ada)
    assert ada.alerts() + grace.alerts("fileChanged") == []


def test_in_a_copy_a_held_document_opens_read_only_and_a_take_over_blocks_saving(folder):
    ada, grace = folder("--copy")
    first, second = Office(ada), Office(grace)
    create(first)
    ada.sync_to(grace, NAME)
    first.open(NAME)
    first("type", " By Ada.")
    eventually("it is planted", lambda: grace.text(MARKER).startswith("Ada on host-1,"))
    assert second.open(NAME) == "read-only"
    second("close")

    # Ada takes the article back before it has changed, and may save again.
    own = ada.text(MARKER)
    grace.sh("byline take story.odt --yes --now")
    eventually("it is replaced", lambda: ada.text(MARKER).startswith("Grace on host-2,"))
    assert first("save") == "unsaved"
    ada.sh("byline undo")
    eventually("it is restored", lambda: ada.text(MARKER) == own)
    assert first("save") == "saved"
    grace.sees_save(ada, NAME)
    ada.sync_to(grace, NAME)

    first("type", " Unsaved.")
    grace.sh("byline take story.odt --yes --now")
    grace.sees_markers(0)
    assert second.open(NAME) == "editable"
    second("type", " By Grace.")
    second("save")
    ada.sees_save(grace, NAME)
    second("close")
    grace.sync_to(ada, NAME)
    ada.sees_free(NAME)
    ada.stop_watcher(signal.SIGKILL)
    ada.start_watcher()
    assert first("save") == "unsaved"
    ada.sh("byline claim story.odt")
    ada.is_told("fileStale", "Use Save As")
    assert first("save") == "unsaved"
    assert ada.revision(NAME) == grace.revision(NAME)
    assert first("text") == "First draft. By Ada. Unsaved."
    first.save_as("mine.odt")
    eventually("only her new marker is left", lambda: ada.markers() == [".~lock.mine.odt#"])
    assert alerts(ada, grace, event="fileChanged") == []


@pytest.mark.parametrize("mode", ["copy", "share"])
def test_a_save_after_a_move_is_reported_and_a_take_over_without_a_change_blocks_nothing(folder, mode):
    ada, grace = folder(f"--{mode}")
    create(office := Office(ada))
    if mode == "copy":
        ada.sync_to(grace, NAME)
    office.open(NAME)
    grace.sees("Ada", "possiblyUnsaved", NAME)
    assert "they may have unsaved changes" in grace.sh("byline ask story.odt")
    if mode == "copy":
        grace.sh("byline take story.odt --yes --now")
        eventually("it is replaced", lambda: ada.text(MARKER).startswith("Grace"))
        grace.sh("byline release story.odt")
        grace.sees("Ada", name=NAME)
        eventually("it is restored", lambda: not ada.text(MARKER).startswith("Grace"))
    else:
        grace.sh("byline unwait story.odt")

    def is_only_save_reported():
        # On a share, each watcher may report the move once, in its own time.
        told = [station.alerts("fileChanged") for station in (ada, grace)]
        moves = [sum("was renamed to" in text for text in texts) for texts in told]
        return max(moves) <= 1 and sum(map(len, told)) == sum(moves) + 1

    ada.sh("mkdir published; mv story.odt published/")
    grace.sees("Ada", name="published/story.odt")
    office("type", " Late.")
    assert office("save") == "saved"
    ada.is_told("fileChanged", "so Articles/published/story.odt lacks that change")
    grace.sees_save(ada, NAME)
    steadily("nobody is blamed", is_only_save_reported, 4)

    office("close")
    ada.stop_watcher()
    ada.host.stop_daemon()
    eventually("a shutdown right after closing leaves no lock", lambda: not grace.locks())


def test_libreoffice_refuses_to_save_after_a_take_over_that_its_machine_missed(folder):
    ada, grace = folder("--copy")
    create(office := Office(ada))
    ada.sync_to(grace, NAME)
    office.open(NAME)
    office("type", " By Ada.")
    grace.sees("Ada", name=NAME)
    own = ada.text(MARKER)
    ada.host.stop_daemon()
    grace.sh("""byline take story.odt --yes --now --offline
        byline edit story.odt -- sh -c 'echo >> story.odt'""")
    ada.host.start_daemon()
    wait("it is replaced", lambda: ada.text(MARKER).startswith("Grace on host-2,"))
    # As Syncthing does when it keeps old versions.
    ada.sh("mkdir .stversions; mv story.odt .stversions/story~20260101-090000.odt")
    grace.sync_to(ada, NAME)
    ada.restart_watcher()
    steadily("it stays replaced", lambda: ada.text(MARKER) != own, 5)
    assert office("save") == "unsaved"
    ada.sh("byline folder remove .")
    eventually("it is hers again", lambda: ada.text(MARKER) == own)
