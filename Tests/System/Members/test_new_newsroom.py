"""Ada, Grace and Linus replace their newsroom with one of another policy, while Noor is on holiday."""

import csv
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import time

import kit
import pytest
from first_run import ARTICLE, Desktop
from guests import GATEWAY
from harness import steadily
from kit import eventually, start


class Member(Desktop):
    def become_service(self):
        entry = self.home / ".config/autostart/byline.desktop"
        entry.parent.mkdir(parents=True)
        entry.touch()

    def refusal(self, *words, typed=""):
        result = self.run("byline", *words, input=typed)
        assert result.returncode != 0, result
        return result.stderr

    def holders(self):
        locks = self.byline("locks")
        return {lock["article"]: lock["holder"]["editor"] for lock in locks if lock["state"] == "held"}

    def sees_holders(self, expected):
        eventually(f"the holders are {expected}", lambda: self.holders() == expected)

    def claim(self, article):
        """Returns the token, once she may save."""
        token = self.byline("claim", article, "--wait")["lock"]["token"]
        eventually(f"she may save {article}", lambda: self.run("byline", "check", article).returncode == 0)
        return token

    def roles(self):
        return {one["editor"]: one["role"] for one in self.byline("members")}

    def is_warned(self):
        return self.status()["protection"].get("code") == "colleaguesMoved"

    def interrupt(self, number, *words):
        """Signals a command's process group during its swap, and returns its output."""
        command = self.command("byline", *words, "--replace", "--yes", "--json")
        process = start(command, stdout=subprocess.PIPE, text=True, start_new_session=True)
        while not (self.home / ".local/state/byline/next-newsroom/arriving").exists():
            assert process.poll() is None, "the command has ended before the signal"
            time.sleep(0.001)
        os.killpg(process.pid, number)
        return process.communicate(timeout=60)[0]

    def old_history(self):
        return (self.home / ".local/state/byline.left/history.csv").read_text()

    def open_document(self):
        """Leaves the traces of LibreOffice: a process of its name with the open file, and its marker."""
        program = shutil.copy("/bin/sh", self.home / "soffice.bin")
        marker = f",root,host-{self.machine.number},02.03.2026 12:00,file://{self.home}/.config/libreoffice/4;"
        script = 'exec 3<>budget.odt; printf %s "$0" >.~lock.budget.odt#; read line'
        start(self.command(program, "-c", script, marker), cwd=self.folder, stdin=subprocess.PIPE)


@pytest.fixture
def members(lab, monkeypatch):
    """`members(2)` returns two accounts without a newsroom, each on its own host."""
    monkeypatch.setattr(kit, "patience_seconds", 25)
    return lambda count: [Member(host) for host in lab.up(count)]


def found_old_newsroom(ada, grace, linus, noor):
    """Returns its recovery code."""
    recovery = ada.byline("init", "Gazette", "--name", "Ada")["recovery"]
    ada.start_daemon()
    for member, name in ((grace, "Grace"), (linus, "Linus"), (noor, "Noor")):
        member.byline("join", ada.invite(), "--name", name, "--device", f"{name}'s laptop")
        member.start_daemon()
    eventually("all meet", lambda: noor.status()["peers"] == 3)
    noor.stop_daemon()
    added = linus.run("byline", "folder", "add", linus.folder, "--copy", "--markers-excluded", input="")
    assert added.returncode == 0, added
    linus.start_daemon()
    eventually("he watches", lambda: linus.byline("folder", "list")["folders"][0]["files"])
    linus.open_document()
    ada.sees_holders({ARTICLE: "Linus"})
    return recovery


def found_new_newsroom(grace, ada):
    old_token = grace.claim("leader")
    command = ("init", "Courier", "--policy", "quorum")
    assert "--replace" in grace.refusal(*command)
    question = grace.refusal(*command, "--replace")
    facts = [line for line in question.splitlines() if line.startswith("  - ")]
    assert all(any(part in fact for fact in facts) for part in ("Gazette", "leader", "not protected")), facts
    assert "--yes" in question and not any(";" in fact for fact in facts), question
    grace.byline("unsaved", "leader")
    assert "unsaved changes in leader" in grace.refusal(*command, "--replace", "--yes")
    grace.byline("unsaved", "leader", "--clear")
    assert grace.status()["name"] == "Gazette"

    grace.become_service()
    founded = grace.byline(*command, "--replace", "--yes")
    assert (founded["editor"], founded["device"]) == ("Grace", "Grace's laptop"), founded
    assert grace.status()["policy"] == "quorum"
    missing = founded["uninvited"]["colleagues"]
    assert [one["editor"] for one in missing] == ["Ada", "Linus", "Noor"], missing
    history = list(csv.reader(pathlib.Path(founded["former"], "history.csv").read_text().splitlines()))
    assert any("leader" in row and "Grace" in row for row in history), history
    eventually("her old lock is released", lambda: len(ada.byline("locks")) == 1)
    assert grace.claim("leader") > old_token


def hear_of_move_among_colleagues(ada):
    """Ada still hears Linus, so the move is only mentioned."""
    eventually("it is mentioned", lambda: "says that it has moved" in ada.run("byline", "status").stdout)
    assert not ada.is_warned()


def follow_with_open_document(linus, grace):
    expired = grace.invite("--expires", "1s")
    old_token = linus.claim("weather")
    eventually("the invite expires", lambda: not grace.byline("invites"))
    assert "--replace" in linus.refusal("join", expired)
    assert "expired" in linus.refusal("join", expired, "--replace", "--yes")
    assert linus.status()["name"] == "Gazette"
    assert linus.holders() == {ARTICLE: "Linus", "weather": "Linus"}

    linus.become_service()
    joined = linus.run("byline", "join", grace.invite(), "--replace", "--yes", check=True).stdout
    listed = re.findall(r"^  - (\w+) on ", joined.partition("Still to be invited")[2], re.MULTILINE)
    assert listed == ["Ada", "Noor"], joined
    grace.sees_holders({ARTICLE: "Linus", "leader": "Grace"})
    assert linus.claim("weather") > old_token


def follow_with_stopped_daemon(ada, grace):
    """Returns the directory with her old key."""
    ada.stop_daemon()
    former = pathlib.Path(ada.byline("join", grace.invite(), "--replace", "--yes")["former"])
    assert "weather" in (former / "history.csv").read_text()
    assert not ada.status()
    ada.start_daemon()
    eventually("all three meet", lambda: ada.status()["peers"] == 2)
    return former


def try_old_secrets(ada, grace, former, recovery):
    holders = grace.holders()
    assert "recovery code" in ada.refusal("recover", "--yes", typed=recovery)
    home = f"--home={former}"
    command = ada.command("bylined", home, "--port=0", "--no-board", "--peer=10.77.0.2:7947")
    daemon = start(command, stderr=subprocess.DEVNULL)
    eventually("the old daemon answers", lambda: ada.run("byline", "status", home).returncode == 0)
    ada.byline("claim", "letters", home)
    ada.byline("remove", "Grace", "--yes", home)
    steadily("the old key reaches nobody", lambda: ada.byline("status", home)["peers"] == 0, 5)
    old_locks = ada.byline("locks", home)
    assert [lock["article"] for lock in old_locks] == ["letters"], old_locks
    assert grace.roles() == {"Grace": "admin", "Linus": "editor", "Ada": "editor"}
    assert grace.holders() == holders
    daemon.terminate()
    daemon.wait()


def return_from_holiday(noor, grace):
    noor.start_daemon()
    eventually("she is warned", noor.is_warned)
    overview = noor.run("byline").stdout
    assert "may have moved" in overview and "Courier" not in overview, overview
    for command in ("claim", "why"):
        answer = noor.run("byline", command, "letters", check=True)
        assert "may have moved" in answer.stdout + answer.stderr, answer
    noor.byline("notices", "--dismiss-move")
    assert not noor.is_warned()
    noor.stop_daemon()
    noor.start_daemon()
    steadily("the warning stays dismissed", lambda: not noor.is_warned(), 10)
    noor.byline("join", grace.invite(), "--replace", "--yes")
    eventually("she is a member", lambda: "Noor" in grace.roles())


def test_three_members_move_to_a_new_newsroom_and_the_absent_fourth_is_warned(lab, members):
    ada, grace, linus, noor = members(4)
    lab("router", "answering")
    recovery = found_old_newsroom(ada, grace, linus, noor)
    found_new_newsroom(grace, ada)
    hear_of_move_among_colleagues(ada)
    follow_with_open_document(linus, grace)
    former = follow_with_stopped_daemon(ada, grace)
    try_old_secrets(ada, grace, former, recovery)
    return_from_holiday(noor, grace)


def test_an_interrupted_move_keeps_the_recovery_code_and_the_history_and_leaves_no_lock(lab, members):
    ada, grace, linus = members(3)
    lab("router", "answering")
    ada.found()
    for member, name in ((grace, "Grace"), (linus, "Linus")):
        member.byline("join", ada.invite(), "--name", name)
        member.start_daemon()
        member.become_service()
        member.claim(f"column of {name}")

    founded = json.loads(grace.interrupt(signal.SIGINT, "init", "Curier"))
    assert founded["recovery"] and "warning" not in founded, founded
    assert grace.status()["name"] == "Curier"
    assert "column of Grace" in grace.old_history()
    eventually("her old lock is released", lambda: len(ada.byline("locks")) == 1)

    assert not linus.interrupt(signal.SIGKILL, "join", grace.invite())
    linus.start_daemon()
    assert linus.status()["name"] == "Curier"
    assert "column of Linus" in linus.old_history()
    eventually("his old lock is released", lambda: not ada.byline("locks"))


def test_a_founder_who_starts_afresh_twice_still_warns_her_first_newsroom(members):
    ada, grace = members(2)
    ada.found()
    grace.byline("join", ada.invite(), "--name", "Grace")
    for name in ("Curier", "Courier"):
        grace.byline("init", name, "--replace", "--yes")
    grace.start_daemon()
    eventually("she is warned", ada.is_warned)


def test_a_home_that_is_a_mount_point_keeps_its_daemon_and_the_invitation(members):
    """Files cannot be moved out of a home that is a mount point."""
    ada, grace = members(2)
    ada.found()
    home = grace.home / ".local/state/byline"
    home.mkdir(parents=True, mode=0o700)
    grace.run("mount", "--bind", home, home, check=True)
    grace.byline("init", "Courier", "--name", "Grace")
    grace.start_daemon()
    before, code = grace.status(), ada.invite()
    assert "mount point" in grace.refusal("join", code, "--replace", "--yes")
    assert all(grace.status()[field] == before[field] for field in ("pid", "newsroom"))
    assert list(ada.roles()) == ["Ada"]
    grace.byline("join", code, "--name", "Grace", "--home", grace.home / "other")


def test_a_host_who_moves_is_told_of_her_guest_and_the_guests_article(members):
    (ada,) = members(1)
    ada.found()
    ada.run("byline", "seats", "enable", "--url", GATEWAY, check=True)
    eventually("the gateway runs", lambda: ada.byline("seats", "list").get("pid"))
    code = ada.byline("seats", "add", "Mia")["url"].partition("#code=")[2]

    def post(path, body, *options):
        answer = ada.run("curl", "-ksS", "--json", json.dumps(body), *options, GATEWAY + path, check=True)
        return json.loads(answer.stdout)

    token = post("/v1/board/token", {"code": code})["token"]
    post("/v1/locks/mayor/claim", {}, "--oauth2-bearer", token)
    ada.sees_holders({"mayor": "Mia"})
    command = ("init", "Courier", "--replace")
    eventually("her article is named", lambda: "become free: mayor" in ada.refusal(*command))
    assert "Mia, as a guest" in ada.run("byline", *command, "--yes", check=True).stdout
