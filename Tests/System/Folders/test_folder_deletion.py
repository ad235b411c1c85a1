"""`byline versions --delete` leaves no copy of a shredded note in the data directory."""

import contextlib

from harness import steadily
from kit import eventually

SECRET = "The source is Mia."


def copies(desk):
    def has_secret(file):
        # The watcher may delete a file meanwhile.
        with contextlib.suppress(FileNotFoundError):
            return file.is_file() and SECRET.encode() in file.read_bytes()

    return list(filter(has_secret, desk.home.rglob("*")))


def write_note(desk):
    note = desk.folder / "note.md"
    note.write_text("")
    desk.output("edit", note, "--", "sh", "-c", 'echo "$0" >"$1"', SECRET, note)
    return note


def shred(desk, note):
    eventually("Byline has kept the text", lambda: copies(desk))
    desk.execute("shred", "-u", note)
    desk.output("versions", f"Articles/{note.name}", "--delete", "--yes")


def test_without_a_watcher_a_shredded_note_is_gone_at_once(ada):
    ada.output("folder", "add", ".", "--copy", "--markers-excluded")
    shred(ada, write_note(ada))
    assert copies(ada) == []


def test_with_a_watcher_a_shredded_note_is_gone_within_four_seconds(ada):
    (ada.folder / ".stfolder").mkdir()
    ada.watch_folder()
    note = write_note(ada)
    # The watcher also stores the text of a file that is read, to keep it if the file is overwritten.
    ada.execute("cat", note)
    shred(ada, note)
    eventually("the text is gone", lambda: not copies(ada), 4)
    steadily("it does not return", lambda: not copies(ada), 4)
