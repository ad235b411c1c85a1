"""Ada and Grace edit one document in two real LibreOffice windows, with the extension."""

import os
import signal

from harness import steadily
from kit import eventually, lab
from office_desktop import desktops, wait
from office_folders import share, sync

DRAFT = "The council met on Monday."
HALF = " After three hours, the mayor said that"
REST = " the bridge stays open."


def begin(ada, grace, name="story.odt", password=None):
    """Ada stops in mid-sentence, and Grace opens the document."""
    ada.create(name, DRAFT, password)
    wait("Grace has the file", (grace.machine.folder / name).exists)
    ada.open(name, password)
    ada.sees(DRAFT, editable=True)
    assert not ada.machine.lock(ada.article)
    ada.append(HALF)
    if name.endswith(".odt"):
        ada.sees(HALF)
    grace.machine.sees("Ada", "unsaved", article=ada.article)
    grace.open(name, password)
    assert "Ada has had" in grace.sees(DRAFT, editable=False, bar="unsaved changes")["bars"]


def take_over(ada, grace):
    grace.press("Take over")
    grace.sees(DRAFT + HALF, editable=True)
    ada.sees(DRAFT + HALF, editable=False, bar="Grace took over", button="Take over")
    wait("no bar follows", lambda: ada.shows() and ada.window["bars"].endswith("Your changes were saved."))


def finish_sentence(grace):
    grace.append(REST)
    grace.save()
    grace.sees(REST, modified=False)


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


def on_share(*machines):
    share(*machines)
    hand_over(*machines)


def under_wayland(*machines):
    share(*machines)
    hand_over(*machines, is_wayland=True)


def under_kde(*machines):
    share(*machines)
    hand_over(*machines, toolkit="kf6")


def with_syncthing(*machines):
    sync(*machines)
    hand_over(*machines)


def kills(*machines):
    """Ada's server dies with a yield unanswered, and her LibreOffice before Grace has the file."""
    share(*machines)
    with desktops(*machines) as (ada, grace):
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


def formats(*machines):
    """In Calc and Impress, Ada is still typing in the cell or the title."""
    share(*machines)
    with desktops(*machines) as (ada, grace):
        for suffix in ("docx", "ods", "xlsx", "odp", "pptx"):
            begin(ada, grace, f"Brücke (100%) #{suffix}.{suffix}")
            # A new time alone must not stop the save: an SMB server sets it late.
            os.utime(ada.file, (1e9, 1e9))
            take_over(ada, grace)
            for desktop in (ada, grace):
                assert desktop.ask("count_dialogs") == 0
                desktop.close()


def asking(*machines):
    share(*machines)
    with desktops(*machines) as (ada, grace):
        begin(ada, grace)
        # Starting LibreOffice with the file shows no "Document in Use" either.
        grace.quit()
        grace.launch(grace.file)
        grace.press("Wait")
        grace.press("Leave the line")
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


def readers(*machines):
    """An unchanged window blocks nobody, and one that its editor made read-only stays so."""
    share(*machines)
    with desktops(*machines) as (ada, grace):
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


def refusals(*machines):
    """With the save at a hand-over turned off, Ada's text is kept, and she cannot save over Grace's."""
    share(*machines)
    with desktops(*machines) as (ada, grace):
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


def autosave(*machines):
    """LibreOffice's timer, which cannot be set below a minute, does not save without the lock."""
    share(*machines)
    with desktops(machines[0]) as (ada,):
        ada.ask("save_every_minute")
        ada.name = "story.odt"
        ada.create(ada.name, DRAFT)
        ada.quit()
        ada.launch(ada.file)
        ada.sees_title(ada.name)
        ada.fill_screen()
        ada.append(HALF)
        ada.sees(HALF)
        machines[1].sees("Ada", "unsaved", article=ada.article)
        machines[1].byline("take", ada.article, "--yes", "--now")
        eventually("the timer tries to save", lambda: '"allowed": false' in ada.log.read_text(), 180)
        ada.sees(HALF, modified=True, bar="was not saved")
        assert ada.read(ada.file) == DRAFT


def passwords(*machines):
    """A save at a hand-over and a kept version stay encrypted, and a reload does not ask again."""
    share(*machines)
    with desktops(*machines) as (ada, grace):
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


def no_handle(*machines):
    """On SMB, a read-only window neither keeps the file open nor follows the holder's saves."""
    share(*machines, is_smb=True)
    with desktops(*machines) as (ada, grace):
        begin(ada, grace, "story.docx")
        assert ada.has_handle() and not grace.has_handle()
        take_over(ada, grace)
        assert not ada.has_handle()
        finish_sentence(grace)
        steadily("Ada's window does not reload", lambda: not ada.shows(REST), 5)
        grace.close()
        ada.sees(REST, editable=True)


def outages(*machines):
    """Ada can save while her server hangs or her daemon is away. Other files are never reported."""
    share(*machines)
    with desktops(machines[0]) as (ada,):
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
        machines[1].sees_free(ada.article)
        machines[1].byline("claim", ada.article)
        ada.open("story.odt")
        ada.sees(editable=False, button="Take over")
        os.kill(ada.machine.byline("status")["pid"], signal.SIGTERM)
        ada.sees(editable=True, bar="Grace had it last")
        ada.press("Start Byline")
        ada.sees(editable=False, button="Take over")


def unknown_api(*machines):
    """Ada's extension turns itself off in mid-sentence. Her watcher then protects her documents."""
    share(*machines)
    with desktops(machines[0]) as (ada,):
        for name in ("next.odt", "story.odt"):
            ada.create(name, DRAFT)
        ada.open("story.odt")
        ada.append(HALF)
        machines[1].sees("Ada", "unsaved", article=ada.article)
        ada.ask("remove_method")
        machines[1].byline("ask", ada.article, "--within", "1h")
        ada.sees(HALF, editable=True, bar="is off")
        ada.picture("off")
        wait("its server ends", lambda: not ada.server())
        finish_sentence(ada)
        assert ada.read(ada.file) == DRAFT + HALF + REST
        wait("the watcher records the save", lambda: machines[1].lock(ada.article)["lastRevision"])
        machines[1].sees("Ada", "possiblyUnsaved", article=ada.article)
        steadily("nobody is alarmed", lambda: not machines[1].byline("folder", "list")["alerts"], 3)
        assert machines[1].run("claim", ada.article).returncode == 3

        ada.open("next.odt")
        machines[1].sees("Ada", article=ada.article)
        ada.sees(DRAFT, editable=True, bars="")
        assert "getNothing" in ada.log.read_text()
        # Any other traceback fails the scenario.
        ada.log.write_text("")


def first_in(*machines):
    """Grace still holds yesterday's article, and Ada is the first in the office."""
    lab("router", "answering")
    share(*machines)
    with desktops(machines[0]) as (ada,):
        ada.create("story.odt", DRAFT)
        machines[1].byline("claim", "Articles/story.odt")
        machines[0].sees("Grace", article="Articles/story.odt")
        wait(
            "it is her office",
            lambda: any(one["known"] for one in machines[0].byline("networks")["networks"]),
        )
        for machine in machines:
            machine.stop_daemon()
        machines[0].start_daemon()
        wait("she is alone", lambda: machines[0].byline("status")["connectivity"] == "alone")

        ada.open("story.odt")
        window = ada.sees(DRAFT, editable=False, bar="cannot be reached", button="Take over anyway")
        assert "Ask" not in window["buttons"]
        ada.picture("first-in")
        ada.press("Take over anyway")
        ada.sees(DRAFT, editable=True)
        ada.picture("first-in-taken")
        finish_sentence(ada)
        machines[1].start_daemon()
        machines[1].sees("Ada", article=ada.article)


SCENARIOS = (
    on_share, with_syncthing, kills, formats, asking, readers, refusals, passwords, no_handle, outages,
    autosave, unknown_api, under_wayland, under_kde, first_in,
)

if __name__ == "__main__":
    main({scenario.__name__: scenario for scenario in SCENARIOS})
