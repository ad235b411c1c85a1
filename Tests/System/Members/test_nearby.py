"""Joining by six digits: through pipes, with two browsers, and from a caller that follows Protocol.md."""

import json
import re
import subprocess
import sys
import time

import pytest
from first_run import Desktop
from harness import steadily
from kit import ROOT, eventually, start
from page import Page, connected
from tools import needs

CALLER = ROOT / "Tests/System/Members/door_caller.py"
PIPES = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True}


class Talk:
    """A command whose standard streams are pipes."""

    def __init__(self, process):
        self.process, self.said = process, ""

    def says(self, pattern):
        for line in self.process.stderr:
            self.said += line
            if found := re.search(pattern, line):
                return found[0]
        raise AssertionError(f"no {pattern} in: {self.said}")

    def type(self, line):
        print(line, file=self.process.stdin, flush=True)

    def ends(self, status):
        assert self.process.wait(60) == status, self.said + self.process.stderr.read()
        return self.process.stdout.read()


def open_door(admin):
    door = Talk(admin.start("invite", "--nearby", **PIPES))
    door.says("Waiting")
    return door


def knock(desktop, *command):
    names = ["--name", "Noor", "--device", "laptop-7"]
    return Talk(start(desktop.command(*(command or ["byline", "join", "--nearby"]), *names), **PIPES))


def compare(door, visitor):
    door.type(visitor.says(r"\d{3} \d{3}$"))
    door.says("The digits match")
    visitor.says(r"\[y/N\]")


def test_a_newcomer_joins_by_six_digits_through_pipes_after_two_failed_tries(ada, grace):
    refused = grace.run("invite", "--nearby")
    assert refused.returncode != 0 and "only an admin" in refused.stderr, refused
    noor = Desktop(grace)
    nothing = noor.run("byline", "join", "--nearby", "--name", "Noor", "--timeout", "2s")
    assert nothing.returncode == 1 and "Add a colleague" in nothing.stderr, nothing
    assert "a code" in nothing.stderr

    door, visitor = open_door(ada), knock(noor)
    visitor.says("opened by Ada on host-1")
    digits = visitor.says(r"\d{3} \d{3}$")
    door.says("Noor on laptop-7 wants to join")
    door.type("12345")
    door.says("not six digits")
    door.type(str(9 - int(digits[0])) + digits[1:])
    door.says("Try 1 of 3")
    visitor.says("other digits")
    visitor.ends(1)

    visitor = knock(noor)
    compare(door, visitor)
    visitor.type("n")
    visitor.ends(1)
    door.says("Try 2 of 3")
    assert ada.byline("invites") == [] and not (noor.home / ".local/state/byline").exists()

    visitor = knock(noor)
    compare(door, visitor)
    visitor.type("y")
    assert "Joined the newsroom" in visitor.ends(0) and "Noor on laptop-7" in door.ends(0)
    assert ("Noor", "editor") in [(one["editor"], one["role"]) for one in ada.byline("members")]
    assert ada.byline("invites") == []

    door = open_door(ada)
    knock(noor, "bylined", "pair", "--seconds", "30")
    door.says("Noor on laptop-7 is already a member.*byline remove")


def leave_invite(ada, noor):
    """Returns the code of a newcomer who is interrupted just before her join."""
    door, visitor = open_door(ada), knock(noor, "bylined", "pair", "--seconds", "30")
    compare(door, visitor)
    visitor.type("y")
    return json.loads(visitor.ends(0))["code"]


def test_a_doors_unused_invite_ends_at_a_restart(ada, grace):
    noor = Desktop(grace)
    ada.byline("invite", "--expires", "1d")
    ordinary = ada.byline("invites")
    code = leave_invite(ada, noor)
    assert len(ada.byline("invites")) == 2
    ada.crash()
    ada.start_daemon()
    eventually("the restart withdraws it", lambda: ada.byline("invites") == ordinary)
    assert "withdrew" in noor.run("byline", "join", "-", "--name", "Noor", input=code).stderr


def test_a_doors_unused_invite_ends_after_five_minutes(ada, grace):
    leave_invite(ada, Desktop(grace))
    time.sleep(285)
    assert len(ada.byline("invites")) == 1
    eventually("five minutes withdraw it", lambda: ada.byline("invites") == [])


def test_a_door_is_found_although_it_answers_from_another_subnet(ada, grace):
    """Only the answers from the other address of Ada's card arrive, and Noor cannot reach that one."""
    ada.stop_daemon()
    ada.execute("ip", "address", "add", "192.168.77.1/24", "dev", "eth0")
    drop = "ip saddr 10.77.0.1 udp sport 5353 drop"
    rules = f"table inet t {{ chain c {{ type filter hook input priority 0; {drop}; }}; }}"
    grace.execute("nft", rules)
    ada.start_daemon()
    door, visitor = open_door(ada), knock(Desktop(grace))
    visitor.says(r"opened by Ada on host-1 \(10\.77\.0\.1:")
    compare(door, visitor)


@needs("chromium")
def test_a_door_behind_a_firewall_is_reported_with_its_address(ada, grace):
    """Ada's machine admits mDNS, but no connection."""
    rules = "table inet t { chain c { type filter hook input priority 0; tcp dport 7947 drop; }; }"
    ada.execute("nft", rules)
    noor = Desktop(grace)
    open_door(ada)
    result = noor.run("byline", "join", "--nearby", "--name", "Noor", "--timeout", "15s")
    assert result.returncode == 1 and "heard at 10.77.0.1" in result.stderr, result
    page = noor.choose_in_menu()
    page.sees("#unreached", "10.77.0.1", "firewall")
    assert not page.texts("#no-doors")
    page.check("nearby-unreached")


def test_a_closed_door_says_nothing_and_callers_at_an_open_one_delay_nobody(ada, grace):
    identity = grace.scratch / "caller"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=caller",
                    "-keyout", f"{identity}.key", "-out", f"{identity}.pem"], check=True, capture_output=True)

    def caller(act):
        command = [*grace.launcher(), sys.executable, CALLER, act, identity]
        return Talk(start(command, **PIPES))

    def is_closed():
        return caller("byline-pair/1").ends(0) == caller("unknown/1").ends(0) == "None b''\n"

    assert is_closed()
    door = open_door(ada)
    assert "Ada" in caller("byline-pair/1").ends(0)
    door.process.kill()
    eventually("the door closes with its command", is_closed)

    door, flood = open_door(ada), caller("flood")
    flood.says("flooding")
    ada.byline("claim", "story")
    grace.sees("Ada", article="story")
    join = ["byline", "join", "-", "--name", "Linus", "--home", ada.scratch / "linus", "--peer", "10.77.0.1"]
    subprocess.run([*ada.launcher(), *join], input=ada.byline("invite")["code"].encode(), check=True)
    assert flood.process.poll() is None
    flood.ends(0)
    for number in (1, 2, 3):
        eve = caller("digits")
        door.type(eve.says(r"^\d{6}$"))
        eve.ends(0)
        door.says(f"Try {number} of 3")
    door.says("three tries have failed")
    door.ends(1)
    assert is_closed() and ada.byline("invites") == []


@needs("chromium")
@pytest.mark.parametrize("has_avahi", [False, True])
def test_a_newcomer_joins_by_six_digits_with_two_browsers(lab, ada, grace, has_avahi):
    if has_avahi:
        lab("avahi", 1, "start")
        lab("avahi", 2, "start")
        eventually("Ada uses it", lambda: ada.byline("status")["discovery"] == "avahi")
    noor = Desktop(grace)
    page, board = noor.choose_in_menu(), Page.on(ada)
    page.sees("#no-doors", "Add a colleague")
    page.fill("#welcome [name=name]", "<i>Noor</i>")
    page.check("nearby-welcome")

    # Another newsroom copies every name.
    twin = ["--home", ada.scratch / "twin"]
    ada.byline("init", ada.byline("status")["name"], "--name", "Ada", "--device", "host-1", *twin)
    start([*grace.launcher(), "bylined", "--no-board", *twin], stderr=subprocess.DEVNULL)
    eventually("it runs", lambda: ada.run("status", *twin).returncode == 0)
    false_door = ada.start("invite", "--nearby", *twin, **PIPES)
    board.click("#invite")
    board.click("dialog [data-verb=nearby]")
    page.until("both doors are listed", lambda: len(page.texts("#doors button")) == 2)
    page.check("nearby-doors")
    board.check("nearby-waiting")
    false_door.kill()
    board.key("Escape")
    page.sees_no("#doors button")

    board.click("#invite")
    board.click("dialog [data-verb=nearby]")
    for is_right in (False, True):
        page.click("#doors button")
        digits = page.sees("#digits", " ")
        board.sees("dialog", "<i>Noor</i> on host-2 wants to join", "digits that <i>Noor</i> sees now")
        assert is_right == ("Do not type them again" in board.sees("dialog"))
        board.paste(digits if is_right else str(9 - int(digits[0])) + digits[1:])
        board.check("nearby-asking")
        board.key("Enter")
        board.sees("dialog", "The digits match" if is_right else "try 1 of 3")
        page.sees("#matched" if is_right else "#welcome .problem", "Yes" if is_right else "other digits")
    page.check("nearby-digits")
    page.click("#matched")
    page.sees(connected("Ada"))
    board.sees("dialog", "is joining")


def fold_invitation(page, board):
    """Her complaint ends, and Enter and the only main button lead to the listed newsroom."""
    page.fill("[name=invitation]", "Hello")
    page.click("#join")
    page.sees("#welcome .problem", "not a whole invitation")
    page.fill("[name=invitation]", " ")
    page.sees_no("#welcome .problem")
    page.reload()
    page.sees("#welcome .problem", "not a whole invitation")
    board.click("#invite")
    board.click("dialog [data-verb=nearby]")
    page.sees("#doors .primary")
    assert len(page.texts("#welcome .primary")) == 1 and not page.texts("#invitation, #welcome .problem")
    page.check("nearby-listed")
    page.fill("#welcome [name=name]", " ")
    page.key("Enter")
    page.sees("#welcome .problem", "Type a name")
    page.paste("grace")
    page.key("Enter")
    page.sees("#digits", " ")


@needs("chromium")
def test_a_namesake_is_reported_and_the_next_colleague_joins_by_six_digits(ada, grace):
    """Grace has reinstalled her machine, and the next colleague is waiting."""
    desktop = Desktop(grace)
    page, board = desktop.choose_in_menu(), Page.on(ada)
    fold_invitation(page, board)
    board.sees("dialog .finding", "already in use: Grace on host-2", "remove the old one")
    board.check("nearby-namesake")

    # This closes her first tab.
    page = desktop.choose_in_menu()
    board.sees("dialog", "did not finish", "try 1 of 3")
    page.sees("#to-code")
    paste = """(text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text", text);
      document.activeElement.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
    }"""
    code = ada.byline("invite")["code"]
    page.run(paste, f"You are invited.\n{code}")
    page.sees("[name=invitation]", code)
    page.reload()
    page.click("#to-code")
    assert page.texts("#welcome .primary") == ["Join"] and page.texts("[name=invitation]:focus")
    page.check("nearby-unfolded")
    page.fill("#welcome [name=name]", "Noor")
    page.click("#doors button")
    digits = page.sees("#digits", " ")
    board.sees("dialog", "Noor on host-2 wants to join")
    assert not board.texts("dialog .finding")
    board.paste(digits)
    board.key("Enter")
    page.click("#matched")
    board.sees("dialog", "is joining")
    board.check("nearby-invited")
    board.click("dialog [data-verb=another]")
    page.sees(connected("Ada"))
    visitor = knock(desktop, "bylined", "pair", "--seconds", "30")
    visitor.says(r"\d{3} \d{3}$")
    board.sees("dialog", "Noor on laptop-7 wants to join")


@needs("chromium")
def test_a_newcomers_page_waits_for_her_turn_at_the_door(ada, grace):
    """Noor's page waits while a colleague joins, and across the closed door. A script does not wait."""
    noor = Desktop(grace)
    page, door = noor.choose_in_menu(), open_door(ada)
    page.sees("#doors button")
    first = knock(noor, "bylined", "pair", "--seconds", "30")
    compare(door, first)
    script = knock(noor, "bylined", "pair", "--seconds", "30")
    assert "somebody else is joining" in "".join(script.process.communicate(timeout=60))
    page.click("#doors button")
    page.sees("#pairing-step", "your turn")
    page.check("nearby-queue")
    first.type("y")
    door.ends(0)
    steadily("she waits at the closed door", lambda: "your turn" in str(page.texts("#pairing-step")), 5)
    door = open_door(ada)
    door.type(page.sees("#digits", " "))
    page.click("#matched")
    page.sees(connected("Ada"))
