"""What several tests of an editor's own board prepare, and ask of its routes."""

import json
import subprocess

from conflicts import document, revision
from kit import ROOT, eventually
from page import record_opening

PLAN = "Articles/plan.odt"


def use_own_home(machine):
    """Restarts the daemon, whose folder dialog then searches the machine's scratch directory."""
    machine.stop_daemon()
    machine.start_daemon(**machine.environment)
    eventually("they meet", machine.sees_both)


def use_recording_program(machine):
    """Restarts the daemon on a desktop whose program for texts only notes what it is given."""
    kinds = ("plain", "markdown", "x-shellscript")
    opened = record_opening(machine.scratch, *(f"text/{kind}" for kind in kinds), "application/x-desktop")
    machine.stop_daemon()
    machine.start_daemon(**machine.environment, DISPLAY=":99", BYLINE_ALLOW_ORIGIN="https://cms.example")
    return opened


def fork(ada, grace, own, other):
    """Both save another text of the plan, and a sync tool puts Grace's beside Ada's."""
    for machine in (ada, grace):
        (machine.folder / "plan.odt").write_bytes(document("debates"))
        machine.watch_folder()
    for machine, words in ((ada, own), (grace, other)):
        machine.byline("claim", "plan.odt", "--wait")
        eventually("the first text is kept", lambda one=machine: one.byline("versions", "plan.odt"))
        (machine.folder / "plan.odt").write_bytes(document(*words))
        saved = revision(*words)
        for one in (ada, grace):
            eventually("the save is known", lambda one=one, saved=saved: saved in str(one.lock(PLAN)))
        machine.byline("release", "plan.odt")
    (ada.folder / ".download").write_bytes(document(*other))
    (ada.folder / ".download").rename(ada.folder / "plan.sync-conflict-20260115-091200-ABCDEFG.odt")
    eventually("the conflict file is found", lambda: "conflictFile" in json.dumps(ada.byline("conflicts")))


def ask(machine, path, body=None, *options, language=None):
    """Returns the status and the text of a response from the board's port, or from the socket."""
    sent = [] if body is None else ["--json", json.dumps(body)]
    sent += ["-H", f"Accept-Language: {language}"] if language else []
    where = options or ("--unix-socket", machine.home / "byline.sock")
    command = ["curl", "-s", "-w", "\n%{http_code}", *where, *sent, f"http://127.0.0.1:7948{path}"]
    output = subprocess.check_output([ROOT / "scripts/lab", "exec", str(machine.number), *command], text=True)
    text, _, status = output.rpartition("\n")
    return int(status), text


def on_document(article, verb):
    return f"/v1/documents/{article.replace('/', '%2F')}/{verb}"
