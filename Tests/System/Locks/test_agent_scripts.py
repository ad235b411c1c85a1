"""A script that calls itself an agent leaves the user's locks alone."""

from editing import Editing
from harness import steadily
from kit import eventually

AGENT = "--agent", "linter"


def test_an_agent_can_neither_share_nor_end_nor_give_away_the_users_lock(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    lock = ada.byline("claim", "derby", "--reserve")["lock"]
    ada.output("claim", "ferry", *AGENT)
    for command in (
        "claim derby", "claim derby --wait 1s", "claim derby mayor", "ask derby", "take derby --force --yes",
        "release derby", "release ferry derby", "give derby Grace",
    ):
        ada.output(*command.split(), *AGENT, status=3)
    assert [one["article"] for one in ada.get("locks")] == ["derby", "ferry"]

    ada.shell("BYLINE_AGENT=linter byline release --all")
    assert not ada.lock("ferry")
    ada.output("claim", "mayor", *AGENT)
    ada.output("give", "--all", "Grace", *AGENT)
    ada.sees("Grace", article="mayor")
    kept = grace.sees("Ada", article="derby")
    assert (kept["claim"], kept["reserved"]) == (lock["claim"], True)


def test_an_agents_release_leaves_the_lock_to_the_user_who_has_opened_the_article(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    ada.output("claim", "derby", *AGENT)
    edit = Editing(ada, "derby")
    token = edit.begun()
    ada.output("release", "derby", *AGENT)
    steadily("the lock stays", lambda: ada.lock("derby")["token"] == token, 1)
    edit.quit()
    grace.sees_free("derby")


def test_an_agent_does_not_share_the_users_place_in_line(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    grace.output("claim", "derby")
    ada.sees("Grace", article="derby")
    ada.output("ask", "derby", "--within", "1h")
    eventually("Ada waits", lambda: grace.line("derby") == ["Ada"])
    for command in ("ask derby", "claim derby --wait", "release derby"):
        ada.output(*command.split(), *AGENT, status=3)
    grace.output("release", "derby")
    ada.sees("Ada", article="derby")
