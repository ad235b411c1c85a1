"""The commands of the README and of the integrator's first page, as they are written."""

import functools
import itertools
import re
import shlex
import subprocess

import kit
from harness import PROGRAMS
from kit import ROOT, eventually, start

END = "end of the line"


def block(language):
    """Returns the README's only code block in this language."""
    (text,) = re.findall(f"(?ms)^```{language}\n(.*?)^```", (ROOT / "README.md").read_text())
    return text


def test_the_terminal_session_is_what_the_programs_print(loopback):
    ada, grace, mia = loopback.newsroom("Ada", "Grace", "Mia")
    ada.byline("claim", "front-page")
    grace.byline("claim", "budget")
    mia.byline("away", "lunch, back at 14:00")
    steps = re.findall(r"(?ms)^Ada\$ byline (.*?)\n(.*?)(?=^Ada\$ |\Z)", block("console"))
    assert [command.split()[0] for command, _ in steps] == ["who", "claim", "take"]

    def printed(command):
        result = ada.run(*shlex.split(command))
        return result.stderr + result.stdout

    def shows_everyone():
        if (text := printed("who")) != steps[0][1]:
            raise kit.NotYet(text)
        return True

    eventually("Ada sees her colleagues as the README shows them", shows_everyone)
    for command, output in steps:
        assert printed(command) == output
    eventually("Grace has lost the article", lambda: not grace.byline("locks", "--mine"))


def test_the_lines_work_when_pasted_at_once_and_the_log_shows_the_protocol(loopback):
    clone = loopback.scratch / "a clone"
    (clone / ".build/plain").mkdir(parents=True)
    (clone / ".build/plain/release").symlink_to(PROGRAMS)
    # The settings keep the daemons on loopback, where only mDNS lets Grace join.
    environment = loopback.machine(BYLINE_DISCOVERY="embedded").environment | {
        "PATH": "/usr/bin:/bin", "TMPDIR": str(loopback.scratch), "COLUMNS": "200"}
    del environment["BYLINE_HOME"]
    # Reading the shell's output has no time limit of its own.
    shell = start(
        ["timeout", str(kit.patience_seconds), "bash", "--norc"], cwd=clone, env=environment, text=True,
        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    enter = functools.partial(type_into, shell)
    *commands, stop = block("sh").splitlines()
    printed = enter("\n".join(commands))
    assert "You hold front-page.\n" in printed
    assert re.search("(?m)^Grace .* front-page$", printed)
    (refusal,) = re.findall("(?m)^byline: .*", printed)
    assert refusal.startswith("byline: Grace holds front-page")

    enter("byline emit cms/flagged '{}' --home grace")
    enter("byline take front-page --yes --now --home ada")
    for line in (
        r"article=front-page author=Grace lamport=\d+ signature=verified via=\w+ .* received a claim",
        r"article=front-page author=Ada lamport=\d+ .* sent a take-over",
        r"author=Grace lamport=\d+ signature=verified via=(multicast|TCP) .* received a release",
        r"author=Grace lamport=\d+ type=cms/flagged .* dispatched an action",
    ):
        eventually(f"the log has {line}", lambda line=line: re.search(line, enter("cat ada.log")))
    assert not re.search("PrivateKey|sl-service", enter("cat ada.log"))
    second = enter("byline invite --home ada | byline join - --name Linus --home grace")
    assert "choose a new data directory with --home" in second
    assert re.search(r"started by hand.*`kill \d+`", enter("byline daemon stop --home ada"))
    assert enter(f"{stop}; wait") == ""


def type_into(shell, command):
    print(f"{command}\necho {END}", file=shell.stdin, flush=True)
    return "".join(itertools.takewhile(lambda line: line != END + "\n", shell.stdout))


def test_the_script_releases_its_article_after_a_failed_save_or_check_too(loopback):
    script = (ROOT / "Sources/Documentation/integrator/API.md").read_text().split("```sh\n")[1]
    (ada,) = loopback.newsroom("Ada")
    (save := ada.folder / "save").touch(0o755)
    # In the last round, revision 41 is outdated.
    for saving, status in (("exit 9", 9), ("exit 0", 0), ("exit 9", 3)):
        save.write_text(f"#!/bin/sh\n{saving}\n")
        result = kit.run(["sh", "-c", script.split("```")[0]], env=ada.environment, cwd=ada.folder)
        assert (result.returncode, ada.byline("locks")) == (status, []), result
