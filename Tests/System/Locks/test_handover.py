"""Text is saved before a lock moves, as the command line shows it."""

import itertools
import os

import pytest
from editing import Editing
from kit import eventually


def shows(host, text, *command):
    eventually(f"{host} shows {text!r}", lambda: text in host.run(*command).stdout, 30)


@pytest.mark.parametrize("policy", ["advisory", "quorum"])
def test_a_hook_saves_before_a_take_over_and_the_loser_takes_the_article_back(lab, policy):
    ada, grace = lab.newsroom("Ada", "Grace", policy=policy)
    ada.hook("on-yield", 'byline saved "$BYLINE_ARTICLE" --revision 42')
    ada.output("claim", "story")
    ada.output("unsaved", "story")
    shows(grace, "unsaved", "locks")
    shows(grace, "story (unsaved)", "who")
    assert "Ada on host-1 saved it as revision 42." in grace.output("take", "story", "--yes")
    shows(ada, "You saved it as revision 42", "history", "story")
    shows(ada, "byline undo story", "notices", "--keep")
    shows(ada, "Grace took it over from you", "why", "story")
    handover = ada.byline("undo")["lock"]["handover"]
    assert "unknown whether Grace on host-2 had unsaved changes" in handover["text"]
    shows(grace, "Ada took it back at", "notices", "--keep")
    shows(ada, "You can save it", "why", "story")
    ada.output("undo", status=3)


def test_edit_runs_its_on_yield_command_and_reports_a_failure(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    for article, command, result in (
        ("saves", "byline saved saves --revision 7", "saved it as revision 7"),
        ("fails", "false", "unsaved changes by ada may remain on host-1"),
    ):
        edit = Editing(ada, article, "--on-yield", command)
        shows(grace, f"{article} (possibly unsaved)", "who")
        assert result in grace.output("take", article, "--yes").lower(), edit.stderr
        edit.process.terminate()


def answer_prompt(host, reply, *command):
    """Runs `byline` in a terminal, in which the reply has been typed."""
    keyboard, terminal = os.openpty()
    with open(keyboard, "wb", buffering=0) as keys, open(terminal) as stdin:
        keys.write(f"{reply}\n".encode())
        return host.run(*command, stdin=stdin)


def test_take_asks_before_it_leaves_a_crashed_colleagues_unsaved_changes_behind(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    ada.output("claim", "story", "clean")
    ada.output("unsaved", "story")
    grace.sees("Ada", "unsaved", article="story")
    ada.crash()
    eventually("Ada is offline", lambda: grace.presence()["Ada"] == "gone")
    grace.output("take", "clean")

    assert grace.answer("take", "story")["refusal"] == "needsConfirmation"
    refused, declined = grace.run("take", "story"), answer_prompt(grace, "n", "take", "story")
    assert refused.returncode == 3 and "[y/N]" in declined.stderr, (refused, declined)
    for said in (refused.stderr, declined.stderr):
        assert "unsaved changes" in said and "may be working" not in said and "byline ask" not in said, said
    assert grace.holder("story") == "Ada"
    assert answer_prompt(grace, "y", "take", "story").returncode == 0
    assert grace.holder("story") == "Grace"


def test_take_does_not_ask_about_the_unsaved_changes_of_an_agent_or_a_linked_machine(lab):
    desktop, laptop, grace = lab.newsroom("Ada", "Ada", "Grace")
    for one, other in ((desktop, laptop), (laptop, desktop)):
        one.output("devices", "--add", other.device)
    desktop.output("claim", "story")
    grace.output("claim", "ferry", "--agent", "linter")
    for host, article, agent in ((desktop, "story", None), (grace, "ferry", "linter")):
        host.output("unsaved", article)
        laptop.sees(host.editor, "unsaved", agent, article)
        assert laptop.byline("take", article, "--now")["lock"]["holder"]["self"]


def test_a_scripts_unsaved_changes_keep_a_lock_from_a_colleague_when_a_program_closes_it(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    grace.output("claim", "story")
    grace.output("give", "story", "Ada")
    ada.sees("Ada", article="story")
    stream = ada.begin("curl", "-sN", "--unix-socket", ada.socket_path(), "http://localhost/v1/events")
    eventually("the stream has begun", lambda: "caughtUp" in stream.stdout)
    ada.output("edit", "story", "--", "byline", "unsaved", "story")
    assert {"lasting": True, "untilOpened": True}.items() <= ada.lock("story").items()
    assert "untilOpened" not in grace.sees("Ada", "unsaved", article="story")

    def reported():
        states = ('"untilOpened"' in line for line in stream.stdout.splitlines() if '"claim":' in line)
        return [state for state, _ in itertools.groupby(states)]

    eventually("both changes are reported", lambda: reported() == [True, False, True])
    ada.output("saved", "story")
    ada.output("edit", "story", "--", "true")
    grace.sees_free("story")
