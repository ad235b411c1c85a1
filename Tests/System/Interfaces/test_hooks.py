"""The daemon's hooks, and the example of a hook for git."""

import json
import shutil
import uuid

import pytest
from background import PROMPTLY
from kit import ROOT, eventually


def sees_file(host, name, text, seconds=5):
    file = host.home / name
    eventually(f"{name} of {host} has {text!r}", lambda: file.exists() and file.read_text() == text, seconds)


def claim(lab, host, article):
    assert host.answer("claim", article)["outcome"] == "held"
    lab.agree_on_lock(article)


def test_hooks_run_on_lock_events_and_status_reports_a_hook_that_fails(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    ada.hook("on-lost", 'cat > lost.json; echo "$BYLINE_HOME" > lost.home')
    ada.hook("on-claimed", 'echo "$BYLINE_EVENT $BYLINE_ARTICLE" >> claims')
    ada.hook("on-released", "exit 7")
    claim(lab, ada, "story")
    assert grace.answer("take", "story", "--yes")["outcome"] == "held"
    eventually("the hook ran", (ada.home / "lost.home").exists, 5)
    lost = json.loads((ada.home / "lost.json").read_text())
    assert (lost["event"], lost["reason"], lost["lock"]["holder"]["editor"]) == ("lost", "takenOver", "Grace")
    sees_file(ada, "lost.home", f"{ada.home}\n", PROMPTLY)
    assert grace.answer("release", "story")["outcome"] == "released"
    assert grace.answer("claim", "match")["outcome"] == "held"
    sees_file(ada, "claims", "claimed story\nclaimed match\n")
    eventually("status tells", lambda: "on-released exited with status 7" in ada.output("status"), 5)
    assert ada.status()["counters"]["hooks.failed"] == 1


def test_the_on_asked_and_on_given_hooks_run_on_a_request_and_a_hand_over(lab):
    def events(host, ran):
        sees_file(host, "ran", ran)
        return [json.loads(line) for line in (host.home / "events").read_text().splitlines()]

    ada, grace = lab.newsroom("Ada", "Grace")
    for host in lab.hosts:
        for name in ("on-asked", "on-given"):
            host.hook(name, 'cat >> events; echo "$BYLINE_EVENT $BYLINE_ARTICLE" >> ran')
    claim(lab, ada, "story")
    grace.output("ask", "story", "only a comma")
    (asked,) = events(ada, "asked story\n")
    assert (asked["by"]["editor"], asked["message"], asked.get("answer")) == ("Grace", "only a comma", None)
    ada.output("answer", "story", "--give")
    (given,) = events(grace, "given story\n")
    assert (given["by"]["editor"], given["lock"]["holder"]["editor"]) == ("Ada", "Grace")
    grace.output("give", "story", "Ada")
    assert [one["by"]["editor"] for one in events(ada, "asked story\ngiven story\n")] == ["Grace", "Grace"]


class Clone:
    """A clone of a bare repository of articles, with the example hook."""

    def __init__(self, host):
        self.host, self.path, bare = host, host.directory / "articles", host.directory / "articles.git"
        host.execute("git", "init", "--bare", "--initial-branch=main", bare)
        host.execute("git", "clone", bare, self.path)
        self.git("checkout -b main", "config user.name Ada", "config user.email ada@example.org")
        shutil.copy(ROOT / "scripts/hooks/pre-push", self.path / ".git/hooks")

    def git(self, *commands):
        for command in commands:
            self.host.execute("git", "-C", self.path, *command.split())

    def commit(self, *files):
        for file in files:
            (self.path / file).parent.mkdir(exist_ok=True)
            (self.path / file).write_text(f"{uuid.uuid4()}\n")
        self.git("add .", "commit -m Change")

    def push(self, branch="main"):
        return self.host.attempt("git", "-C", self.path, "push", "origin", branch)


@pytest.fixture
def clone(lab):
    """Ada's. Grace is on host 2."""
    return Clone(lab.newsroom("Ada", "Grace")[0])


def test_git_pushes_a_merge_or_rebase_of_a_colleagues_change_that_the_remote_already_has(lab, clone):
    clone.commit("front-page.md")
    clone.git("checkout -b draft")
    clone.commit("match.md")
    clone.git("push origin draft draft:rebased", "checkout main")
    clone.commit("front-page.md")
    clone.git("push origin main")
    claim(lab, lab[2], "front-page")

    clone.git("checkout -b discarding draft", "merge --no-edit -s ours main")
    assert clone.push("discarding:main").returncode != 0, "it undoes her change"
    assert clone.push("+main~1:refs/heads/main").returncode != 0, "so does a rewind"

    clone.git("checkout draft", "merge --no-edit main")
    assert clone.push("draft:fresh").returncode == 0, "a merge on a new branch"
    assert clone.push("draft").returncode == 0, "a merge"
    clone.git("checkout rebased", "rebase main")
    clone.commit("front-page.md")
    assert clone.push("+rebased").returncode != 0, "an own change on top of hers"
    clone.git("reset --hard HEAD~1")
    assert clone.push("+rebased").returncode == 0, "a rebase"


def test_git_refuses_a_push_only_if_it_changes_an_article_that_someone_else_holds(lab, clone):
    ada, grace = lab.hosts
    claim(lab, grace, "front-page")
    clone.commit("drafts/match.md")
    assert clone.push().returncode == 0, "nobody holds it"
    clone.commit("drafts/front page.md", "drafts/front-page.md")
    refused = clone.push()
    assert refused.returncode != 0 and "Grace on host-2 holds front-page" in refused.stderr
    assert "byline take" in refused.stderr and "front page" not in refused.stderr
    assert clone.push("main:other").returncode != 0, "a new branch brings it as well"

    claim(lab, grace, "caf\u00e9")
    clone.git("reset --hard origin/main")
    clone.commit("drafts/cafe\u0301.md")
    from_mac = clone.push()
    assert from_mac.returncode != 0 and "Grace on host-2 holds caf" in from_mac.stderr

    clone.git("reset --hard origin/main")
    clone.commit("drafts/front-page.md")
    clone.git("config byline.paths layout/")
    assert clone.push("main:other").returncode == 0, "it looks at layouts only"
    clone.git("config byline.paths drafts/")
    assert ada.answer("take", "front-page", "--yes")["outcome"] == "held"
    assert clone.push().returncode == 0, "it is Ada's own now"

    ada.stop_daemon()
    clone.commit("drafts/vote.md")
    clone.git("config byline.strict true")
    strict = clone.push()
    assert strict.returncode != 0 and "start bylined" in strict.stderr
    clone.git("config byline.strict false")
    unchecked = clone.push()
    assert unchecked.returncode == 0 and "unchecked" in unchecked.stderr
