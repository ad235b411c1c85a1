"""Two lab hosts whose daemons a scenario starts and stops, each with a copy of the folder Articles."""

import contextlib
import hashlib
import json
import os
import pathlib
import queue
import shutil
import subprocess
import sys
import tempfile
import threading
import time

ROOT = pathlib.Path(__file__).resolve().parents[4]
sys.path.append(str(ROOT / "scripts"))

import kit  # noqa: E402
from kit import children, eventually, lab, start  # noqa: E402, F401

PROGRAMS = os.environ["BYLINE_BIN"]
STORY = "Articles/story.md"
PATIENCE_SECONDS = kit.patience_seconds = 25


def steadily(what, probe, seconds):
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        assert probe(), f"not steadily: {what}"
        time.sleep(0.1)


class Machine(kit.Machine):
    def __init__(self, number, home, scratch, is_in_lab=True):
        host = number if is_in_lab else None
        super().__init__(f"Editor {number}", pathlib.Path(PROGRAMS), pathlib.Path(home), host)
        self.number = number
        self.scratch = scratch / str(number)
        self.folder = self.scratch / "Articles"
        self.folder.mkdir(parents=True)
        (self.folder / ".byline").write_text("Articles\n")
        self.story = self.folder / "story.md"
        self.story.write_text("First draft.\n")
        self.environment = ({} if is_in_lab else self.environment) | {
            "BYLINE_HOME": home, "HOME": str(self.scratch), "LANG": "C.UTF-8", "SHELL": "/bin/sh",
            "PATH": f"{PROGRAMS}:{ROOT}/.build/editors/bin:/usr/bin:/bin",
        }

    def command(self, *arguments):
        """The command line runs outside the lab, and reaches its daemon by the socket."""
        return ["byline", *map(str, arguments)]

    def start(self, *arguments, **options):
        return start(self.command(*arguments), env=self.environment, cwd=self.folder, **options)

    def lock(self, article=STORY):
        return next((lock for lock in self.byline("locks") if lock["article"] == article), None)

    def sees(self, editor, changes=None, agent=None, article=STORY):
        def probe():
            lock = self.lock(article)
            holder = lock and lock["state"] == "held" and (lock["holder"]["editor"], lock["holder"]["agent"])
            state = lock and lock.get("changes", {}).get("state")
            return holder == (editor, agent) and changes in (None, state) and lock

        return eventually(f"host {self.number} sees {editor} {agent} hold {article} {changes}", probe)

    def sees_both(self):
        return [member["state"] for member in self.byline("who")] == ["here", "here"]

    def sees_free(self, article=STORY, seconds=None):
        eventually(f"host {self.number} sees {article} free", lambda: not self.lock(article), seconds)

    def sees_viewing(self, editor, articles):
        def viewed():
            return next(member["viewing"] for member in self.byline("who") if member["editor"] == editor)

        eventually(f"{editor} views {articles}", lambda: viewed() == articles)

    def sees_written(self, text):
        def probe():
            # Vim and Helix rename the file away while they save.
            with contextlib.suppress(FileNotFoundError):
                return text in self.story.read_text()
            return False

        eventually(f"the file contains {text}", probe)

    def sees_save(self, other):
        def last():
            return ((self.lock() or {}).get("lastRevision") or {}).get("revision")

        eventually("the save is recorded", lambda: last() == other.revision())

    def revision(self):
        return hashlib.sha256(self.story.read_bytes()).hexdigest()[:16]

    def kept_text(self):
        """Restores the newest unsaved version, and returns its bytes."""
        def unsaved():
            return [one for one in self.byline("versions", self.story) if one["reason"] == "unsaved"]

        version = eventually("an unsaved version is kept", unsaved)[-1]["revision"]
        assert self.run("restore", self.story, version).returncode == 0
        copy = next(self.folder.glob("story.restored-*"))
        text = copy.read_bytes()
        copy.unlink()
        return text

    def save_and_release(self, text):
        self.story.write_text(text)
        self.byline("release", STORY, "--revision", self.revision())

    def sync_to(self, other):
        shutil.copy2(self.story, other.story)

    def watch_folder(self):
        assert self.run("folder", "add", ".", "--copy", "--markers-excluded").returncode == 0
        self.start("folder", "watch", stdout=subprocess.DEVNULL)
        eventually("it watches", lambda: self.byline("folder", "list")["folders"][0]["files"])


class Peer:
    """A JSON-RPC client of a server on standard input and output. Any other output fails the test."""

    def __init__(self, machine, *arguments):
        self.has_headers = arguments[0] == "lsp"
        self.process = machine.start(*arguments, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.responses, self.notifications, self.count = queue.Queue(), [], 0
        threading.Thread(target=self.read, daemon=True).start()

    def read(self):
        stream = self.process.stdout
        while line := stream.readline():
            if self.has_headers:
                assert line.startswith(b"Content-Length: ") and stream.readline() == b"\r\n", line
                line = stream.read(int(line[16:]))
            message = json.loads(line)
            batch = message if isinstance(message, list) else [message]
            assert all(one["jsonrpc"] == "2.0" for one in batch)
            if "method" in message:
                self.notifications.append(message)
            else:
                self.responses.put(message)

    def write(self, data):
        self.process.stdin.write(data)
        self.process.stdin.flush()

    def send_bytes(self, body):
        self.write(b"Content-Length: %d\r\n\r\n%s" % (len(body), body) if self.has_headers else body + b"\n")

    def notify(self, method, params=None, **fields):
        message = {"jsonrpc": "2.0", "method": method, "params": params, **fields}
        self.send_bytes(json.dumps(message).encode())

    def response(self):
        return self.responses.get(timeout=30)

    def request(self, method, params=None):
        self.count += 1
        self.notify(method, params, id=self.count)
        response = self.response()
        assert response["id"] == self.count, response
        return response

    def error_for(self, body):
        self.send_bytes(body)
        return self.response()["error"]["code"]

    def rejects_garbage(self, limit):
        assert self.error_for(b"{not json") == -32700
        assert self.error_for(b'"\xff\xfe"') in (-32700, -32600)
        assert self.error_for(b"[" * 100_000) == -32700
        for body in (b"[]", b"7", b"null", b"{}", b'{"jsonrpc": "1.0", "id": 1, "method": "ping"}',
                     b'{"jsonrpc": "2.0", "id": {}, "method": "ping"}', b" " * limit + b"{}"):
            assert self.error_for(body) == -32600, body[:40]
        assert self.request("no/such/method")["error"]["code"] == -32601


def connect(machines):
    for machine in machines:
        machine.start_daemon()
    for machine in machines:
        eventually("they meet", machine.sees_both)
    machines[0].byline("claim", "probe", "--wait")
    eventually("they are connected", lambda: machines[0].run("check", "probe").returncode == 0)
    machines[0].byline("release", "probe")


def main(scenarios, is_founded=True):
    """Runs the scenario named on the command line, which also names the hosts' homes."""
    name, *homes = sys.argv[1:]
    threading.excepthook = lambda failure: (print(failure, flush=True), os._exit(1))
    with tempfile.TemporaryDirectory(prefix="byline-integration-", ignore_cleanup_errors=True) as scratch:
        machines = [Machine(number, home, pathlib.Path(scratch)) for number, home in enumerate(homes, 1)]
        try:
            if is_founded:
                connect(machines)
            scenarios[name](*machines)
        finally:
            kit.end_children()
