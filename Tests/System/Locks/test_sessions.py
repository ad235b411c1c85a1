"""Locks that last as long as a command or a connection."""

import signal

from background import PROMPTLY
from editing import Editing
from harness import steadily
from kit import eventually

# The ten seconds after which a session's claims are released, plus a tick and time to propagate.
RELEASED = 11


def test_edit_holds_the_article_while_its_command_runs_and_others_wait_in_line(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    first = Editing(ada, "story", "--title", "Deficit")
    token = first.begun()
    lock = lab.agree_on_lock("story")
    assert (lock["holder"]["editor"], lock["token"]) == ("Ada", token)
    refused = grace.run("edit", "story", "-n", "--", "true")
    assert refused.returncode == 3 and "Ada" in refused.stderr
    grace.output("edit", "story", "-w", "1s", "-E", "77", "--", "true", status=77)
    second = Editing(grace, "story", "-w", "20s")
    second.says("Ada holds it")
    assert first.quit() == 5, "the command's own exit status"
    assert second.begun() > token
    assert lab.agree_on_lock("story")["holder"]["editor"] == "Grace"
    second.send(signal.SIGINT)
    second.quit()
    lab.everywhere("nobody holds it", lambda host: not host.lock("story"), PROMPTLY)


def test_killing_edit_with_9_frees_the_article_within_ten_seconds_and_not_at_once(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    assert ada.answer("claim", "kept")["outcome"] == "held"
    edit = Editing(ada, "story")
    edit.begun()
    edit.send(signal.SIGKILL)
    steadily("it may come back", lambda: ada.lock("story"), 8)
    grace.sees_free("story", 6)
    assert grace.answer("claim", "story")["outcome"] == "held"
    assert grace.holder("kept") == "Ada", "no session, no end"


def test_a_daemon_that_restarts_while_the_command_runs_finds_the_session_again(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    edit = Editing(ada, "story")
    token = edit.begun()
    ada.sees_stored("story")
    ada.crash()
    ada.start_daemon()
    edit.says("your lock of story is not confirmed")
    steadily("the lock stays", lambda: ada.lock("story")["token"] == token, RELEASED + 2)
    assert edit.quit() == 5
    grace.sees_free("story", PROMPTLY)


def test_edit_reports_a_lost_lock_and_on_loss_term_terminates_the_command(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    warned = Editing(ada, "story")
    ended = Editing(ada, "picture", "--on-loss", "term")
    deaf = Editing(ada, "caption", "--on-loss", "term", on_term="")
    for edit in (warned, ended, deaf):
        edit.begun()
    for article in ("story", "picture", "caption"):
        lab.agree_on_lock(article)
        assert grace.answer("take", article, "--yes")["outcome"] == "held"
    assert ended.end().returncode == 5
    steadily("the deaf one has 5 s", lambda: deaf.is_running, 3)
    deaf.end(6)
    assert deaf.process.returncode == 128 + signal.SIGKILL, "only the command is killed"
    for edit in (warned, ended, deaf):
        edit.says("Grace took over")
    steadily("the other command goes on", lambda: "is still running" in warned.stderr, 1)
    assert warned.quit() == 5
    assert ada.holder("story") == "Grace"


def test_an_article_moves_to_the_newer_of_two_sessions_and_then_back_to_the_older(lab):
    (ada,) = lab.newsroom("Ada")
    first = Editing(ada, "story", "--on-loss", "term")
    token = first.begun()
    second = Editing(ada, "story")
    assert second.begun() == token
    first.says("moved to another of your sessions until that session ends")
    second.quit()
    assert ada.lock("story")["token"] == token
    first.says("moved back to one of your earlier sessions")
    assert first.is_running, "nothing was lost"
    first.quit()
    assert not ada.lock("story")


def test_a_session_can_be_opened_used_and_closed_with_curl(lab):
    (ada,) = lab.newsroom("Ada")
    script = r"""
        url=http://localhost/v1 socket="--unix-socket $BYLINE_HOME/byline.sock"
        exec 3< <(curl -sN $socket -d '{}' $url/sessions)
        while read -r -u 3 key data; do [[ $key == data: ]] && break; done
        id=$(grep -o '[0-9a-f]\{32\}' <<< "$data")
        curl -s $socket -d "{\"session\":\"$id\"}" $url/locks/story/claim
        echo; byline locks --json
        curl -s $socket -X DELETE $url/sessions/$id
        echo; byline locks --json
        curl -s $socket -X DELETE $url/sessions/$id
        echo; curl -s $socket -d "{\"session\":\"$id\"}" $url/locks/story/claim
        echo; curl -s $socket -d '{"session":"5E"}' $url/sessions
        kill $!"""
    said = filter(None, ada.attempt("bash", "-c", script).stdout.splitlines())
    claimed, locks, closed, left, closed_again, late, malformed = said
    assert '"outcome":"held"' in claimed and '"article":"story"' in locks
    assert (closed, left) == ('{"released":["story"]}', "[]")
    assert '"error":"noSession"' in closed_again and '"error":"noSession"' in late
    assert '"error":"badRequest"' in malformed


def test_colleagues_see_who_is_viewing_an_article_while_the_command_runs(lab):
    ada, grace = lab.newsroom("Ada", "Grace")

    def seen():
        return next(member for member in grace.get("presence") if member["editor"] == "Ada")

    view = ada.background("view", "story")
    eventually("Grace sees it", lambda: seen()["viewing"] == ["story"] and seen().get("activity") == "active",
               PROMPTLY)
    assert not grace.lock("story"), "viewing claims nothing"
    ada.crash()
    ada.start_daemon()
    eventually("also after a restart", lambda: seen()["viewing"] == ["story"], 8)
    view.send(signal.SIGINT)
    eventually("and then no more", lambda: seen()["viewing"] == [], PROMPTLY)
    assert view.end().returncode == 0
