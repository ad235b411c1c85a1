"""Ada and Grace work in their copies of a watched folder."""

import subprocess

from harness import STORY
from kit import eventually, start
from tools import needs

TEXT = "The council %s the budget.\n\nThe mayor is away.\n\nIt meets on %s.\n"


def sees_kept(machine):
    def is_kept():
        return machine.revision() in [one["revision"] for one in machine.byline("versions", machine.story)]

    eventually("the file's text is kept as a version", is_kept)


def replace(path, text):
    """Writes the file in one step, so that the watcher never sees a part of it."""
    download = path.with_name(".download")
    download.write_text(text)
    download.rename(path)


@needs("vim")
def test_vim_claims_a_file_until_it_quits(loopback):
    ada, grace = loopback.newsroom("Ada", "Grace")
    ada.watch_folder()
    command = [*ada.launcher(), "vim", "--not-a-term", "-u", "NONE", "-N", "-i", "NONE", ada.story]
    vim = start(
        command, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.STDOUT, bufsize=0
    )
    vim.stdin.write(b":normal A It was close.\n")
    grace.sees("Ada", "unsaved")
    assert grace.run("claim", STORY).returncode == 3
    vim.stdin.write(b":w\n")
    ada.sees_written("First draft. It was close.")
    grace.sees_save(ada)
    vim.stdin.write(b":q\n")
    grace.sees_free()
    sees_kept(ada)


def test_two_texts_are_merged(loopback):
    ada, grace = machines = loopback.newsroom("Ada", "Grace")
    for machine in machines:
        machine.story.write_text(TEXT % ("debates", "Monday"))
        machine.watch_folder()
    for author, words in ((ada, ("approves", "Monday")), (grace, ("debates", "Friday"))):
        author.byline("claim", STORY, "--wait")
        sees_kept(author)
        replace(author.story, TEXT % words)
        for machine in machines:
            machine.sees_save(author)
        author.byline("release", STORY)
        for machine in machines:
            machine.sees_free()
    conflict_file = ada.folder / "story.sync-conflict-20260115-091200-ABCDEFG.md"
    replace(conflict_file, grace.story.read_text())

    def has_base():
        texts = [text for conflict in ada.byline("conflicts") for text in conflict["texts"]]
        return any(text["place"] == "conflictFile" and text.get("base") for text in texts)

    eventually("the conflict file is listed with its base", has_base)
    assert ada.byline("merge", ada.story, "--yes")["merged"]
    assert ada.story.read_text() == TEXT % ("approves", "Friday")
    eventually("the conflict ends", lambda: not conflict_file.exists() and not ada.byline("conflicts"))
