"""What real programs show to scripts: exit codes, JSON keys, events, hooks and socket paths.

Two daemons on loopback play one fixed scenario. Step names are the subjects in the frozen file, so
add steps but never rename or remove one.
"""

import json
import tempfile
from pathlib import Path
from typing import Any

from editor import Editor
from facts import Facts
from kit import end_children, eventually

# Programs branch on the values of these fields.
VOCABULARY = {"outcome", "refusal", "error", "event", "reason", "answer", "role", "policy"}
HOOKS = ["on-claimed", "on-released", "on-asked", "on-given", "on-lost"]
HOOK_SCRIPT = """#!/bin/sh
[ -e "$0.json" ] && exit
env >"$0.env" && cat >"$0.new" && mv "$0.new" "$0.json"
"""


def surface(programs: Path) -> Facts:
    with tempfile.TemporaryDirectory() as folder:
        ada, grace = (Editor(name, programs, Path(folder, name)) for name in ("Ada", "Grace"))
        try:
            return Scenario(ada, grace).play()
        finally:
            end_children()


class Scenario:
    def __init__(self, ada: Editor, grace: Editor) -> None:
        self.ada = ada
        self.grace = grace
        self.facts: Facts = set()

    def note(self, subject: str, value: Any) -> None:
        """Records the keys of every object in a JSON value."""
        if isinstance(value, list):
            for item in value:
                self.note(f"{subject}[]", item)
        elif isinstance(value, dict):
            for key, item in value.items():
                self.facts.add((subject, key))
                if key in VOCABULARY and isinstance(item, str):
                    self.facts.add((subject, f"{key}={item}"))
                # Which counters exist depends on timing.
                if key != "counters":
                    self.note(f"{subject}.{key}", item)

    def note_variables(self, subject: str, environment: str) -> None:
        names = (line.partition("=")[0] for line in environment.splitlines())
        self.facts.update((subject, f"${name}") for name in names if name.startswith("BYLINE_"))

    def text(self, step: str, editor: Editor, *arguments: str) -> str:
        result = editor.run(*arguments)
        self.facts.add((step, f"exit:{result.returncode}"))
        return result.stdout

    def command(self, step: str, editor: Editor, *arguments: str) -> Any:
        value = json.loads(self.text(step, editor, *arguments, "--json") or "null")
        self.note(step, value)
        return value

    def request(self, step: str, method: str, path: str, body: object = None) -> Any:
        response = self.ada.request(method, path, body)
        self.facts.add((step, f"status:{response.status}"))
        value = json.load(response)
        self.note(step, value)
        return value

    def event(self, editor: Editor, name: str) -> None:
        self.note(f"event {name}", editor.event(name))

    def play(self) -> Facts:
        self.found()
        self.grace.start("--peer", self.join())
        self.event(self.ada, "memberHere")
        self.fence(self.claim())
        self.ask_and_take()
        self.use_api()
        self.use_session()
        self.list_everything()
        self.read_hooks()
        self.facts.add(("bylined on SIGTERM", f"exit:{self.grace.stop_daemon()}"))
        self.event(self.ada, "memberGone")
        return self.facts

    def found(self) -> None:
        self.command("status without a daemon", self.ada, "status")
        self.command("init", self.ada, "init", "Gazette", "--name", "Ada")
        (self.ada.home / "hooks").mkdir(mode=0o700)
        for name in HOOKS:
            (self.ada.home / "hooks" / name).write_text(HOOK_SCRIPT)
            (self.ada.home / "hooks" / name).chmod(0o700)
        self.ada.start()
        self.event(self.ada, "snapshot")
        self.facts.update(("socket", name) for name, file in self.ada.sockets.items() if file.is_socket())

    def join(self) -> str:
        """Lets Grace join, and returns the address of Ada's daemon."""
        address = self.ada.address()
        code = self.command("invite", self.ada, "invite")["code"]
        options = ["--interface", "lo", "--peer", address]
        self.command("join", self.grace, "join", code, "--name", "Grace", "--device", "laptop", *options)
        return address

    def claim(self) -> str:
        """Ada claims the article `story`. Returns its token."""
        editors = (self.ada, self.grace)
        eventually("the daemons meet", lambda: all(each.byline("status")["peers"] for each in editors))
        answer = self.command("claim", self.ada, "claim", "story", "--desk", "news", "--title", "Story")
        self.event(self.grace, "claimed")
        self.command("locks of others", self.grace, "locks")
        self.command("claim refused", self.grace, "claim", "story")
        self.command("release refused", self.grace, "release", "story")
        self.command("release of a free article", self.grace, "release", "other")
        self.command("unwait refused", self.grace, "unwait", "story")
        self.command("take unconfirmed", self.grace, "take", "story")
        self.text("claim of a bad id", self.grace, "claim", "")
        self.text("edit refused", self.grace, "edit", "story", "-n", "--", "true")
        return str(answer["lock"]["token"])

    def fence(self, token: str) -> None:
        eventually("the lock is verified", lambda: self.grace.byline("locks")[0]["state"] == "held")
        self.command("check own", self.ada, "check", "story")
        self.command("check token", self.grace, "check", "story", "--token", token)
        self.command("check old token", self.grace, "check", "story", "--token", "1")
        self.command("check unknown token", self.grace, "check", "story", "--token", "999999")
        self.command("check free", self.grace, "check", "other")
        if self.text("check in words", self.ada, "check", "story").split()[-1:] == [token]:
            self.facts.add(("check in words", "ends-with-token"))
        self.request("POST check token", "POST", "/v1/locks/story/check", {"token": int(token)})
        self.request("POST check old token", "POST", "/v1/locks/story/check", {"token": 1})
        self.request("POST check huge token", "POST", "/v1/locks/story/check", {"token": 2**53})

    def ask_and_take(self) -> None:
        self.command("ask", self.grace, "ask", "story")
        self.event(self.ada, "asked")
        self.event(self.ada, "line")
        self.command("answer", self.ada, "answer", "story", "--decline")
        self.event(self.grace, "answered")
        self.command("take", self.grace, "take", "story", "--yes")
        self.event(self.grace, "taken")
        self.event(self.ada, "lost")
        self.command("notices", self.ada, "notices")
        self.command("give", self.grace, "give", "story", "Ada")
        self.event(self.ada, "given")
        self.command("release", self.ada, "release", "story", "--revision", "7")
        self.event(self.ada, "released")
        self.command("claim of an old copy", self.ada, "claim", "story", "--revision", "6")
        self.note_variables("edit", self.text("edit", self.ada, "edit", "draft", "--", "env"))
        self.text("edit with a failing command", self.ada, "edit", "draft", "--", "sh", "-c", "exit 9")

    def use_api(self) -> None:
        self.request("GET lock", "GET", "/v1/locks/story")
        self.request("GET free lock", "GET", "/v1/locks/other")
        self.request("GET unknown route", "GET", "/v1/nothing")
        self.request("POST bad body", "POST", "/v1/locks/other/claim", {"desk": 1})
        self.request("POST give to nobody", "POST", "/v1/locks/story/give", {"to": "Nobody"})
        self.request("POST seen", "POST", "/v1/notices/seen", {"notices": []})

    def use_session(self) -> None:
        lines = self.ada.request("POST", "/v1/sessions", {})
        events = (json.loads(line[len("data:") :]) for line in lines if line.startswith(b"data:"))
        opened = next(events)
        self.note("session opened", opened)
        session = opened["session"]
        self.request("POST claim", "POST", "/v1/locks/photo/claim", {"session": session})
        self.request("POST activity", "POST", f"/v1/sessions/{session}/activity", {"state": "active"})
        eventually("it is held", lambda: "photo" in [one["article"] for one in self.grace.byline("locks")])
        self.grace.run("take", "photo", "--yes")
        lost = next(event for event in events if event["event"] == "lost")
        self.note("session lost", lost)
        if lost.get("session") == session:
            self.facts.add(("session lost", "names-the-session"))
        self.request("DELETE session", "DELETE", f"/v1/sessions/{session}")

    def list_everything(self) -> None:
        for name in ("status", "who", "members", "locks", "board"):
            self.command(name, self.ada, name)
        self.command("devices", self.ada, "devices", "--add", "laptop")
        self.text("devices with an unknown name", self.ada, "devices", "--add", "nothing")
        eventually("both are stored", lambda: len(self.ada.byline("history", "photo")["tenures"]) == 2)
        self.command("history", self.ada, "history", "--evidence")
        header = self.text("history as CSV", self.ada, "history", "--csv").partition("\n")[0].split(",")
        self.facts.update(("history as CSV", f"{place}:{name.strip()}") for place, name in enumerate(header))

    def read_hooks(self) -> None:
        for name in HOOKS:
            event = self.ada.home / "hooks" / f"{name}.json"
            eventually(f"the hook {name} runs", event.exists)
            self.note(f"hook {name}", json.loads(event.read_text()))
            self.note_variables(f"hook {name}", event.with_suffix(".env").read_text())
