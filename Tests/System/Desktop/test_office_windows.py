"""Ada and Grace edit one document in two real LibreOffice windows, with the extension."""

import os
import signal

import pytest
from harness import steadily
from kit import eventually
from office_desktop import DRAFT, HALF, REST, begin, desktops, finish_sentence, take_over, wait
from office_folders import GERMAN, restart, share, sync
from tools import needs, needs_desktop, needs_kde_office, skip_without_fuse

pytestmark = [needs_desktop, pytest.mark.alone, pytest.mark.debian13]


def hand_over(*machines, **options):
    with desktops(*machines, **options) as (ada, grace):
        begin(ada, grace)
        ada.picture("typing")
        grace.picture("held")
        take_over(ada, grace)
        ada.picture("yielded")
        grace.picture("taken")
        finish_sentence(grace)
        ada.sees(DRAFT + HALF + REST, editable=False)
        for desktop in (ada, grace):
            assert desktop.ask("count_dialogs") == 0
            alerts = desktop.machine.byline("folder", "list")["alerts"]
            assert not {"fileChanged", "fileHeld"} & {alert["event"] for alert in alerts}, alerts
            desktop.quit()
        ada.machine.sees_free(ada.article)


@pytest.mark.parametrize("join", [share, sync])
def test_a_hand_over_loses_no_unsaved_text(desks, join):
    join(*desks)
    hand_over(*desks)


@needs_kde_office
@pytest.mark.only_debian13
@pytest.mark.parametrize("options", [{"is_wayland": True}, {"toolkit": "kf6"}], ids=["wayland", "kde"])
def test_a_hand_over_loses_no_unsaved_text_on_other_desktops(desks, options):
    share(*desks)
    hand_over(*desks, **options)


def test_crashes_during_a_hand_over_lose_no_unsaved_text(desks):
    """Ada's server dies with a yield unanswered, and her LibreOffice before Grace has the file."""
    share(*desks)
    with desktops(*desks) as (ada, grace):
        begin(ada, grace)
        ada.keys("ctrl+s")
        wait("Grace sees the save", lambda: grace.shows(HALF) and "unsaved" not in grace.window["bars"])
        ada.append(" nobody")
        ada.sees("nobody")
        grace.sees(bar="unsaved changes")
        ada.signal_server(signal.SIGSTOP)
        grace.press("Take over")
        ada.sees_holder("Grace")
        ada.signal_server(signal.SIGKILL)
        ada.sees("nobody", modified=True, button="Save a copy")
        assert ada.kept_text() == DRAFT + HALF + " nobody"

        ada.ask("write_recovery_files")
        ada.kill()
        # The bar is replaced when Ada's window is known to be gone.
        grace.sees(bar="or was when that crashed", button="Edit anyway")
        grace.picture("marker")
        grace.press("Edit anyway")
        grace.answer("Document in Use", "alt+o")
        grace.sees(DRAFT + HALF, editable=True)
        finish_sentence(grace)
        grace.quit()
        ada.machine.sees_free(ada.article)

        ada.recover()
        ada.sees("nobody", button="Save a copy")
        ada.picture("stale")
        ada.keys("ctrl+s")
        ada.sees("nobody", modified=True, bar="was not saved")
        assert ada.read(ada.file) == DRAFT + HALF + REST


@pytest.mark.release
def test_every_format_is_handed_over(desks):
    """In Calc and Impress, Ada is still typing in the cell or the title."""
    share(*desks)
    with desktops(*desks) as (ada, grace):
        for suffix in ("docx", "ods", "xlsx", "odp", "pptx"):
            begin(ada, grace, f"Brücke (100%) #{suffix}.{suffix}")
            # A new time alone must not stop the save: an SMB server sets it late.
            os.utime(ada.file, (1e9, 1e9))
            take_over(ada, grace)
            for desktop in (ada, grace):
                assert desktop.ask("count_dialogs") == 0
                desktop.close()


@pytest.mark.release
def test_the_bars_wait_ask_give_and_decline(desks):
    share(*desks)
    with desktops(*desks) as (ada, grace):
        begin(ada, grace)
        # Starting LibreOffice with the file shows no "Document in Use" either.
        grace.quit()
        grace.launch(grace.file)
        grace.press("Wait")
        grace.press("Stop waiting")
        grace.sees(button="Wait")
        grace.press("Ask")
        ada.sees(bar="Grace asks", button="In 10 min")
        ada.picture("asked")
        grace.sees(bar="You asked")
        grace.picture("asking")
        ada.press("Give")
        grace.sees(DRAFT + HALF, editable=True, bars="")
        grace.append(" the")
        ada.sees(editable=False, bar="unsaved changes")
        ada.press("Ask")
        grace.press("Decline")
        grace.sees(buttons={})
        ada.picture("declined")
        # After a click, keys go to the text again.
        grace.type(" bridge")
        grace.sees(HALF + " the bridge")


@pytest.mark.release
def test_a_reader_blocks_nobody(desks):
    """An unchanged window blocks nobody, and one that its editor made read-only stays so."""
    share(*desks)
    with desktops(*desks) as (ada, grace):
        ada.create("story.odt", DRAFT)
        ada.open("story.odt")
        ada.sees(editable=True)
        grace.machine.sees_viewing("Ada", [ada.article])
        # If both opened it within a few seconds, each would give way to the other.
        steadily("reading locks nothing", lambda: not grace.machine.lock(ada.article), 6)
        assert "outside" not in grace.machine.run("locks").stdout
        grace.open("story.odt")
        grace.sees(editable=True)
        ada.sees(editable=False, button="Edit")
        ada.picture("reader")
        ada.press("Edit")
        ada.sees(editable=True)
        grace.sees(editable=False, button="Take over")
        ada.close()
        grace.sees(editable=True)
        grace.keys("ctrl+shift+m")
        grace.sees(editable=False)
        steadily("it stays read-only", lambda: grace.shows(editable=False), 3)
        assert ada.ask("count_dialogs") == grace.ask("count_dialogs") == 0
        grace.close()
        ada.machine.sees_viewing("Grace", [])


@pytest.mark.release
def test_a_loser_cannot_save_over_the_holders_text(desks):
    """With the save at a hand-over turned off, Ada's text is kept, and she cannot save over Grace's."""
    share(*desks)
    with desktops(*desks) as (ada, grace):
        def is_refused(times):
            wait("the save is refused", lambda: ada.log.read_text().count('"allowed": false') >= times)
            ada.sees(HALF, modified=True, bar="was not saved")
            assert ada.file.read_bytes() == original

        begin(ada, grace)
        ada.ask("configure", "/org.byline.Settings/Handover", "Save", False)
        original = ada.file.read_bytes()
        grace.press("Take over")
        ada.sees(HALF, modified=True, bar="kept your text", button="Save a copy")
        ada.picture("lost")
        assert "Ada has changes" in grace.sees(bar="Ada still has this document open")["bars"]
        grace.picture("left-behind")
        assert ada.kept_text() == DRAFT + HALF
        ada.keys("ctrl+s")
        is_refused(1)
        ada.picture("refused")
        ada.ask("command", ".uno:SaveAll")
        is_refused(2)
        ada.keys("ctrl+w")
        ada.answer("Save Document?", "alt+s")
        is_refused(3)
        ada.keys("ctrl+shift+s")
        ada.save_as(ada.file)
        ada.choose("Yes")
        is_refused(4)

        ada.press("Save a copy")
        ada.save_as(copy := ada.machine.scratch / "copy.odt", "Save")
        wait("the copy is written", lambda: copy.exists() and ada.shows(HALF))
        assert ada.read(copy) == DRAFT + HALF
        ada.sees_title(ada.name)
        ada.keys("ctrl+shift+s")
        ada.name = "mine.odt"
        ada.save_as(ada.file)
        ada.sees_title("Byline")
        ada.choose("Yes")
        ada.sees(HALF, modified=False, buttons={})
        grace.sees(DRAFT, editable=True)


@pytest.mark.release
def test_the_timer_does_not_save_without_the_lock(desks, grace):
    """LibreOffice's timer, which cannot be set below a minute, does not save without the lock."""
    share(*desks)
    with desktops(desks[0]) as (ada,):
        ada.ask("save_every_minute")
        ada.name = "story.odt"
        ada.create(ada.name, DRAFT)
        ada.quit()
        ada.launch(ada.file)
        ada.sees_title(ada.name)
        ada.fill_screen()
        ada.append(HALF)
        ada.sees(HALF)
        grace.sees("Ada", "unsaved", article=ada.article)
        grace.byline("take", ada.article, "--yes", "--now")
        eventually("the timer tries to save", lambda: '"allowed": false' in ada.log.read_text(), 180)
        ada.sees(HALF, modified=True, bar="was not saved")
        assert ada.read(ada.file) == DRAFT


@pytest.mark.release
def test_a_document_stays_encrypted(desks):
    """A save at a hand-over and a kept version stay encrypted, and a reload does not ask again."""
    share(*desks)
    with desktops(*desks) as (ada, grace):
        for name in ("story.odt", "other.docx"):
            begin(ada, grace, name, "secret")
            take_over(ada, grace)
            assert ada.read(ada.file) is None
            grace.append(REST)
            grace.sees(REST)
            ada.sees_holder("Grace", "unsaved")
            ada.machine.byline("take", ada.article, "--yes", "--now")
            assert grace.kept_text() is None
            assert grace.kept_text("secret") == DRAFT + HALF + REST


@pytest.mark.release
@needs("bindfs")
def test_on_smb_a_read_only_window_keeps_no_handle(desks):
    """On SMB, a read-only window neither keeps the file open nor follows the holder's saves."""
    skip_without_fuse()
    share(*desks, is_smb=True)
    with desktops(*desks) as (ada, grace):
        begin(ada, grace, "story.docx")
        assert ada.has_handle() and not grace.has_handle()
        take_over(ada, grace)
        assert not ada.has_handle()
        finish_sentence(grace)
        steadily("Ada's window does not reload", lambda: not ada.shows(REST), 5)
        grace.close()
        ada.sees(REST, editable=True)


@pytest.mark.release
def test_she_can_save_during_an_outage(desks, grace):
    """Ada can save while her server hangs or her daemon is away. Other files are never reported."""
    share(*desks)
    with desktops(desks[0]) as (ada,):
        for name in ("../private.odt", "story.odt"):
            ada.create(name, DRAFT)
            ada.open(name)
        assert "private" not in ada.log.read_text()
        ada.signal_server(signal.SIGSTOP)
        ada.append(HALF)
        ada.keys("ctrl+s")
        ada.sees(HALF, modified=False, bar="not answering")
        ada.picture("no-server")
        ada.signal_server(signal.SIGKILL)
        ada.sees(bars="")
        ada.machine.stop_daemon()
        ada.sees(bar="Byline is not running")
        finish_sentence(ada)
        ada.picture("no-daemon")
        assert ada.read(ada.file) == DRAFT + HALF + REST
        ada.press("Start Byline")
        ada.sees(bars="")

        ada.close_one("private.odt")
        grace.sees_free(ada.article)
        grace.byline("claim", ada.article)
        ada.open("story.odt")
        ada.sees(editable=False, button="Take over")
        os.kill(ada.machine.byline("status")["pid"], signal.SIGTERM)
        ada.sees(editable=True, bar="Grace had it last")
        ada.press("Start Byline")
        ada.sees(editable=False, button="Take over")


@pytest.mark.release
def test_the_extension_turns_itself_off_if_libreoffice_lacks_a_method(desks, grace):
    """Ada's extension turns itself off in mid-sentence. Her watcher then protects her documents."""
    share(*desks)
    with desktops(desks[0]) as (ada,):
        for name in ("next.odt", "story.odt"):
            ada.create(name, DRAFT)
        ada.open("story.odt")
        ada.append(HALF)
        grace.sees("Ada", "unsaved", article=ada.article)
        ada.ask("remove_method")
        grace.byline("ask", ada.article, "--within", "1h")
        ada.sees(HALF, editable=True, bar="is off")
        ada.picture("off")
        wait("its server ends", lambda: not ada.server())
        finish_sentence(ada)
        assert ada.read(ada.file) == DRAFT + HALF + REST
        wait("the watcher records the save", lambda: grace.lock(ada.article)["lastRevision"])
        grace.sees("Ada", "possiblyUnsaved", article=ada.article)
        steadily("nobody is alarmed", lambda: not grace.byline("folder", "list")["alerts"], 3)
        assert grace.run("claim", ada.article).returncode == 3

        ada.open("next.odt")
        grace.sees("Ada", article=ada.article)
        ada.sees(DRAFT, editable=True, bars="")
        assert "getNothing" in ada.log.read_text()
        # Any other traceback fails the test.
        ada.log.write_text("")


@pytest.mark.release
def test_the_first_in_the_office_can_take_over_anyway(lab, desks, grace):
    """Grace still holds yesterday's article, and Ada is the first in the office."""
    lab("router", "answering")
    share(*desks)
    with desktops(desks[0]) as (ada,):
        ada.create("story.odt", DRAFT)
        grace.byline("claim", "Articles/story.odt")
        ada.machine.sees("Grace", article="Articles/story.odt")
        wait(
            "it is her office",
            lambda: any(one["known"] for one in ada.machine.byline("networks")["networks"]),
        )
        for machine in desks:
            machine.stop_daemon()
        ada.machine.start_daemon()
        wait("she is alone", lambda: ada.machine.byline("status")["connectivity"] == "alone")

        ada.open("story.odt")
        window = ada.sees(DRAFT, editable=False, bar="may still be editing", button="Take over anyway")
        assert "Ask" not in window["buttons"]
        ada.picture("first-in")
        ada.press("Take over anyway")
        ada.sees(DRAFT, editable=True)
        ada.picture("first-in-taken")
        finish_sentence(ada)
        grace.start_daemon()
        grace.sees("Ada", article=ada.article)


def test_the_bars_follow_the_daemons_language(desks):
    """Only the daemon gets the locale."""
    for machine in desks:
        restart(machine, **machine.environment | GERMAN)
    share(*desks)
    with desktops(*desks) as (ada, grace):
        ada.create("story.odt", DRAFT)
        ada.open("story.odt")
        ada.append(HALF)
        ada.sees(HALF)
        grace.machine.sees("Ada", "unsaved", article=ada.article)
        grace.open("story.odt")
        grace.sees(DRAFT, editable=False, bar="Ada hat ungespeicherte Änderungen.")
        grace.picture("german-held")
        grace.press("Anfragen")
        ada.sees(bar="Grace fragt dieses Dokument an.", button="Übergeben")
        ada.picture("german-asked")
        grace.picture("german-waiting")
        grace.press("Übernehmen")
        grace.sees(DRAFT + HALF, editable=True)
        ada.sees(editable=False, bar="Was Sie geändert haben, wurde gespeichert.")
        ada.picture("german-yielded")
        grace.signal_server(signal.SIGSTOP)
        grace.append(" more")
        grace.save()
        grace.sees(bar="Byline antwortet nicht.")
        grace.picture("german-no-server")
