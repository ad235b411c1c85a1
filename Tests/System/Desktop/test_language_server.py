"""`byline lsp`, with a client that sends exactly what each test needs."""

import subprocess
import time

import pytest
from code_editor import Editor
from harness import STORY, steadily
from kit import NotYet, eventually, start


@pytest.mark.parametrize("policy", ["advisory", "quorum"])
def test_the_server_claims_saves_and_releases_as_a_code_editor_works(ada, grace):
    editor = Editor(ada).open()
    grace.sees_viewing("Ada", [STORY])
    ada.story.write_text("Changed outside.\n")
    editor.shows("stale", "Reload the file")
    editor.reload()
    editor.shows_nothing()
    steadily("a reload claims nothing", lambda: not ada.lock(), 1)

    editor.type("New ")
    token = grace.sees("Ada", "unsaved")["token"]
    editor.type("", replacing=4)
    grace.sees("Ada", "unchanged")
    editor.type("New ")
    editor.save("New Changed outside.\n")
    grace.sees("Ada", "saved")
    grace.sees_save(ada)
    # Some editors reload by closing and opening.
    editor.document("didClose")
    editor.open()
    steadily("the lock stays", lambda: ada.lock()["token"] == token, 1.5)
    editor.document("didClose")
    grace.sees_free(seconds=8)
    grace.sees_viewing("Ada", [])

    (ada.folder / ".git").mkdir()
    for editor.path in (ada.scratch / "outside.md", ada.folder / ".git" / "COMMIT_EDITMSG"):
        editor.path.write_text("")
        editor.open().type("ignored")
    editor.path = ada.folder / "né w.md"
    editor.document("didOpen", {"text": ""})
    editor.type("A new file")
    grace.sees("Ada", "unsaved", article="Articles/né w.md")
    assert len(grace.byline("locks")) == 1

    # A save right before the exit is recorded, although the change arrives after the write.
    editor.path = ada.story
    editor.open().request("no/such/method")
    ada.story.write_text("Last.\n")
    editor.reload()
    editor.document("didSave")
    editor.quit()
    eventually("all is released", lambda: not grace.byline("locks"), 8)
    grace.byline("claim", STORY, "--wait")
    grace.sees_save(ada)


def test_code_actions_wait_ask_give_take_and_release(ada, grace):
    editor = Editor(ada).open()
    grace.byline("claim", STORY, "--wait")
    held = editor.shows("held", "Grace has had this document since ")
    assert (held["range"]["start"]["line"], held["severity"]) == (0, 2)
    editor.act("Wait in line")
    editor.shows("held", "number 1 in line")
    editor.act("Stop waiting")
    eventually("she has left", lambda: not grace.lock()["line"])
    editor.act("Ask Grace")
    eventually("Grace is asked", lambda: [one["asks"] for one in grace.lock()["line"]] == [True])
    grace.save_and_release("Grace's text.\n")
    grace.sees("Ada")
    editor.shows("stale", "has not reached this machine")
    grace.sync_to(ada)
    editor.shows("stale", "Reload the file")
    editor.reload()
    editor.shows_nothing()

    asking = grace.start("ask", STORY, "for the front page", "--wait", stdout=subprocess.DEVNULL)
    editor.shows("asked", '"for the front page"')
    editor.act("Decline")
    assert asking.wait(20) == 3
    editor.shows_nothing()
    asking = grace.start("ask", STORY, "--wait", stdout=subprocess.DEVNULL)
    editor.act("Give to Grace")
    assert asking.wait(20) == 0

    editor.type("Mine: ")
    assert editor.shows("held", "Do not save")["severity"] == 1
    editor.act("Take over from Grace")
    grace.sees("Ada", "unsaved")
    editor.act("Release")
    grace.sees_free()
    steadily("only a new change claims it again", lambda: not ada.lock(), 1.5)
    editor.type("!")
    grace.sees("Ada", "unsaved")
    # The client reconnects, and sends the unsaved text.
    editor.document("didClose")
    editor.document("didOpen", {"text": "!Mine: Grace's text.\n"})
    steadily("it is still unsaved", lambda: ada.lock()["changes"]["state"] == "unsaved", 1.5)
    editor.type("?")
    editor.document("didClose")
    grace.sees_free()
    assert ada.kept_text() == b"?!Mine: Grace's text.\n"


@pytest.mark.parametrize("policy", ["advisory", "quorum"])
def test_a_take_over_keeps_the_unsaved_text(ada, grace):
    ada.story.write_bytes("😀 one\r\ntwo\r\n".encode())
    editor = Editor(ada).open()
    editor.type("é", replacing=2)
    grace.sees("Ada", "unsaved")
    assert grace.byline("take", STORY, "--yes")["lock"]["handover"]["state"] == "unsaved"
    editor.shows("lost", "not saved to the file")
    assert ada.kept_text() == "é one\r\ntwo\r\n".encode()
    assert ada.story.read_bytes() == "😀 one\r\ntwo\r\n".encode()
    editor.save("é one\ntwo\n")
    eventually("the overwrite is reported", lambda: editor.messages("but it is held by Grace"))
    grace.byline("release", STORY)
    steadily("the loser does not claim it again", lambda: not ada.lock(), 1.5)


def test_only_a_save_of_the_editors_text_to_the_article_is_recorded(ada, grace):
    # A restarted server is sent the changed text.
    editor = Editor(ada)
    editor.document("didOpen", {"text": "Mine. First draft.\n"})
    grace.sees("Ada", "unsaved")
    # She writes another file, also after her own has changed on disk.
    editor.document("didSave")
    ada.story.write_text("Changed outside.\n")
    editor.shows("stale")
    time.sleep(2.5)
    editor.document("didSave")
    steadily("nothing is saved", lambda: ada.lock()["changes"]["state"] == "unsaved", 1.5)
    assert not ada.lock().get("lastRevision") and "stale" in editor.diagnostics()

    assert grace.byline("take", STORY, "--yes")["lock"]["handover"]["state"] == "unsaved"
    editor.shows("lost")
    assert ada.kept_text() == b"Mine. First draft.\n"
    ada.byline("undo", STORY)
    eventually("the loss is over", lambda: "lost" not in editor.diagnostics())
    grace.sees("Ada", "unsaved")

    # The last change arrives after the report of its save.
    editor.save("Late. Mine. First draft.\n")
    editor.type("Late. ")
    grace.sees_save(ada)
    grace.sees("Ada", "saved")


def test_a_take_over_while_cut_off_needs_a_second_choice(lab, ada, grace):
    grace.byline("claim", STORY, "--wait")
    ada.sees("Grace")
    grace.byline("release", STORY, "--note", "check the quotes")
    ada.sees_free()
    editor = Editor(ada).open()
    editor.type("New ")
    eventually("she gets the note", lambda: editor.messages("check the quotes"))
    editor.shows("note", "check the quotes")
    grace.sees("Ada", "unsaved")
    grace.byline("take", STORY, "--yes")
    editor.shows("lost")
    outdated = editor.action("Take over from Grace")

    lab("pair-block", 1, 2)
    eventually("she is cut off", lambda: ada.byline("status")["connectivity"] == "cutOff")
    eventually("she has stopped hearing Grace", lambda: ada.run("claim", STORY).stderr.count("--offline"))
    editor.action("Take over anyway from Grace on host-2, who may still be editing")
    # An older client has no other command, and repeats this one.
    editor.execute(outdated)
    eventually("she is warned", lambda: editor.messages("choose it again"))
    assert ada.lock()["holder"]["editor"] == "Grace"
    editor.execute(outdated)
    editor.shows("unverified")
    assert ada.lock()["holder"]["editor"] == "Ada"


def test_the_end_of_an_editor_or_its_server_frees_the_article(ada, grace):
    editor = Editor(ada).open()
    editor.type("Unsaved ")
    grace.sees("Ada", "unsaved")
    editor.process.stdin.close()
    grace.sees_free(seconds=8)
    assert ada.kept_text() == b"Unsaved First draft.\n"

    editor = Editor(ada).open()
    editor.type("Not closed ")
    grace.sees("Ada", "unsaved")
    editor.quit()
    grace.sees_free()
    assert ada.kept_text() == b"Not closed First draft.\n"

    grace.byline("claim", STORY, "--wait")
    editor = Editor(ada).open()
    editor.shows("held")
    editor.type("Not held ")
    editor.process.stdin.close()
    editor.process.wait(20)
    assert ada.kept_text() == b"Not held First draft.\n"
    grace.byline("release", STORY)

    # The editor dies, but another process keeps the server's input open.
    program = start(["sleep", "100"])
    Editor(ada, program.pid).open().type("Again ")
    grace.sees("Ada", "unsaved")
    program.kill()
    grace.sees_free(seconds=8)

    editor = Editor(ada).open()
    editor.type("Killed ")
    grace.sees("Ada", "unsaved")
    editor.process.kill()
    grace.sees_free()


def test_a_reader_of_an_old_text_is_warned_and_the_newer_one_is_kept(ada, grace):
    reader = Editor(ada).open()
    grace.sees_viewing("Ada", [STORY])
    grace.byline("claim", STORY, "--wait")
    grace.save_and_release("Grace's text.\n")
    grace.sync_to(ada)
    reader.quit()
    reader = Editor(ada)
    reader.document("didOpen", {"text": "First draft.\n"})
    reader.shows("stale", "Grace saved")
    steadily("reading claims nothing", lambda: not ada.lock(), 1)
    reader.type("Mine. ")
    grace.sees("Ada", "unsaved")
    reader.save("Mine. First draft.\n")
    eventually("she is told", lambda: reader.messages("over the version that Grace"))
    assert grace.revision() in [one["revision"] for one in ada.byline("versions", ada.story)]


def test_the_lock_and_a_save_survive_a_restart_of_the_daemon(ada, grace):
    editor = Editor(ada).open()
    editor.type("New ")
    token = grace.sees("Ada", "unsaved")["token"]
    ada.stop_daemon()
    editor.shows("unverified", "not running")
    editor.save("New First draft.\n")
    time.sleep(2)
    assert len(eventually("she is told", lambda: editor.messages("the daemon is not running"))) == 1
    ada.start_daemon()
    assert grace.sees("Ada", "saved")["token"] == token
    grace.sees_save(ada)
    grace.sees_viewing("Ada", [STORY])
    editor.shows_nothing()
    steadily("the lock outlasts the session's grace", lambda: ada.lock()["token"] == token, 11)


def test_malformed_messages_cost_neither_the_lock_nor_the_text(ada, grace):
    editor = Editor(ada).open()
    editor.type("New ")
    token = grace.sees("Ada", "unsaved")["token"]
    editor.rejects_garbage(64 << 20)
    for damaged in (b"Content-Length: many\r\n\r\n{}", b"Hello: 2\r\n\r\n{}", b"Content-Length: -1\r\n\r\n"):
        editor.write(damaged)
        assert editor.response()["error"]["code"] == -32700
        assert editor.request("initialize", {})["error"]["code"] == -32600
    assert editor.request("textDocument/codeAction", {"textDocument": 1})["error"]["code"] == -32602
    command = {"command": "byline.take", "arguments": ["file:///nowhere"]}
    assert editor.request("workspace/executeCommand", command)["error"]["code"] == -32602

    far = {"line": 2**62, "character": 2**62}
    editor.document("didChange", contentChanges=[{"range": {"start": far, "end": far}, "text": "end"}])
    editor.document("didChange", {"version": 0}, contentChanges=[{"text": "First draft.\n"}])
    editor.document("didChange", contentChanges=[{"text": "a lone surrogate: \ud800"}])
    editor.type("This is not applied to a text that has missed a change. ")
    editor.document("didClose", {"uri": (ada.folder / "never.md").as_uri()})
    eventually("the errors are logged", lambda: len(editor.sent("window/logMessage")) == 3)
    assert grace.sees("Ada", "unsaved")["token"] == token
    editor.process.terminate()
    grace.sees_free(seconds=8)
    assert ada.kept_text() == b"New First draft.\nend"


def test_the_server_holds_100_changed_files_and_leaves_room_for_commands_and_event_streams(ada, grace):
    editor = Editor(ada)
    paths = [ada.folder / f"story-{number}.md" for number in range(100)]
    for editor.path in paths:
        editor.path.write_text("Text.\n")
        editor.open().type("New ")

    def has_all():
        if (count := len(grace.get("locks"))) != len(paths):
            raise NotYet(f"Grace sees {count} locks")
        return True

    eventually("all are claimed", has_all, 60)
    stream = ada.watch()
    ada.output("edit", "budget", "--", "true")
    stream.once("released", "budget")
    editor.quit()
    eventually("all are released", lambda: not grace.get("locks"), 60)
