"""Sets up what the boards show at first: a shared folder, three locks, a request and a conflict."""

import hashlib
import os
import shutil
import time
from pathlib import Path

from editor import Editor
from kit import eventually, meet, newsroom

ARTICLES = {
    "derby.md": "# Derby ends in a draw\n\nBoth goals came in the last five minutes.\n",
    "harbour.md": "# A new harbour bridge\n\nThe bridge will open in May.\n\nIt has cost four million.\n",
    "library.md": "# Library opens on Sundays\n\nThe trial will last until the summer.\n",
    "market.md": "# Market moves to the square\n\nThe stalls will open there on Saturday.\n",
    "school.md": "# School gets a new roof\n\nThe work will begin in the summer holidays.\n",
}
DISPUTED = "harbour.md"


def set_up(ada: Editor, grace: Editor, linus: Editor, folder: Path) -> None:
    editors = (ada, grace, linus)
    newsroom(*editors)

    folder.mkdir()
    # A file that is newer than the last save would count as made from that save.
    an_hour_ago = time.time() - 3600
    for name, text in ARTICLES.items():
        (folder / name).write_text(text)
        os.utime(folder / name, (an_hour_ago, an_hour_ago))
    ada.watch(folder, "--share")
    make_conflict(ada, grace, linus, folder)
    linus.watch(folder, "--share")

    ada.output("claim", folder / "school.md", "--desk", "city", "--title", "School gets a new roof")
    grace.output("claim", folder / "library.md", "--desk", "culture", "--title", "Library opens on Sundays")
    linus.output("claim", folder / "derby.md", "--desk", "sport", "--title", "Derby ends in a draw")
    meet(*editors)
    grace.output("ask", str(folder / "school.md"), "I have the head teacher's quote", "--within", "1d")
    meet(*editors)


def make_conflict(ada: Editor, grace: Editor, linus: Editor, folder: Path) -> None:
    """Grace edits a copy while Ada edits the original. Her text then arrives as Syncthing would bring it."""
    copy = grace.folder / folder.name
    shutil.copytree(folder, copy)
    watcher = grace.watch(copy, "--copy")
    edit(grace, copy / DISPUTED, "four million", "five million")
    watcher.terminate()
    watcher.wait()
    grace.output("folder", "remove", str(copy))
    meet(ada, grace, linus)
    edit(ada, folder / DISPUTED, "in May", "in June")
    meet(ada, grace, linus)

    grace.watch(folder, "--share")
    suffix = time.strftime(".sync-conflict-%Y%m%d-%H%M%S-GRACE22.md")
    (copy / DISPUTED).rename((folder / DISPUTED).with_suffix(suffix))
    shutil.rmtree(copy)
    eventually("both have found the conflict file", lambda: all(map(has_conflict_file, (ada, grace))))


def has_conflict_file(editor: Editor) -> bool:
    texts = [text for conflict in editor.byline("conflicts") for text in conflict["texts"]]
    return any(text["place"] == "conflictFile" for text in texts)


def edit(editor: Editor, file: Path, old: str, new: str) -> None:
    """Claims a file, replaces some words, and releases it."""
    editor.output("claim", str(file))
    eventually(f"{editor.editor} has kept the first text", lambda: editor.byline("versions", str(file)))
    file.write_text(file.read_text().replace(old, new))
    revision = hashlib.sha256(file.read_bytes()).hexdigest()[:16]
    eventually(f"{editor.editor}'s save is recorded", lambda: revision in editor.output("locks", "--json"))
    editor.output("release", str(file))
