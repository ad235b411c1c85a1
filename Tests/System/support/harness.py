"""The machine of every test: that of scripts/kit.py, with what only tests ask of it."""

import contextlib
import hashlib
import json
import os
import pathlib
import shutil
import signal
import subprocess
import time

import kit
from background import PROMPTLY, Background, Watch
from kit import ROOT, NotYet, eventually, start

PROGRAMS = os.environ.get("BYLINE_BIN") or str(ROOT / ".build/release")
STORY = "Articles/story.md"
# The limit for a wait whose length is not under test, so that a busy machine cannot fail it.
GENEROUS = 60
# Those of the running test. If it fails, its report has their logs.
machines = []


def steadily(what, probe, seconds):
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        assert probe(), f"not steadily: {what}"
        time.sleep(0.1)


class Machine(kit.Machine):
    """Methods whose names begin with `sees` wait, and fail the test if they wait in vain."""

    def __init__(self, number, home, scratch, is_in_lab=True):
        host = number if is_in_lab else None
        super().__init__(f"Editor {number}", pathlib.Path(PROGRAMS), pathlib.Path(home), host)
        self.number, self.scratch, self.is_desk = number, scratch / str(number), False
        self.scratch.mkdir(exist_ok=True)
        # Logs and sockets that only this machine needs can go here. Its programs start here too.
        self.directory = self.folder
        self.log = self.directory / "bylined.log"
        self.ip = f"10.77.0.{number}" if is_in_lab else "127.0.0.1"
        # The variables of the daemons that start from now on, and a command that runs them.
        self.settings, self.wrapper = {}, []
        # How long a daemon may take to start or to stop. None is the test's patience.
        self.daemon_seconds = 5
        machines.append(self)

    def furnish(self):
        """Makes this a desk: it has the folder Articles, and a small environment of its own.

        Its `byline` runs beside the test, where it sees the test's mounts, displays and buses, and reaches
        the daemon by the socket. So a desk in the lab must not join, or do anything else on the network.
        """
        self.is_desk, self.daemon_seconds = True, None
        self.folder = self.scratch / "Articles"
        self.folder.mkdir()
        (self.folder / ".byline").write_text("Articles\n")
        self.story = self.folder / "story.md"
        self.story.write_text("First draft.\n")
        self.environment = ({} if self.host else self.environment) | {
            "BYLINE_HOME": str(self.home), "HOME": str(self.scratch), "LANG": "C.UTF-8", "SHELL": "/bin/sh",
            "PATH": f"{PROGRAMS}:{ROOT}/.build/editors/bin:/usr/bin:/bin",
        }
        return self

    # Programs. `run`, `output` and `byline` run `byline`, and `execute` any program that must succeed.

    def command(self, *arguments):
        return ["byline", *map(str, arguments)] if self.is_desk else super().command(*arguments)

    def answer(self, *arguments):
        """Like `byline`, whatever the exit status."""
        result = self.run(*arguments, "--json")
        assert result.stdout, result
        return json.loads(result.stdout)

    def attempt(self, *command, **options):
        """Runs any program to its end, whatever its exit status."""
        return kit.run([*self.launcher(), *map(str, command)], **options)

    def shell(self, script):
        return self.execute("bash", "-ec", script)

    def start(self, *arguments, **options):
        """Starts `byline` with the caller's streams."""
        return start(self.command(*arguments), env=self.environment, cwd=self.folder, **options)

    def background(self, *arguments):
        """Starts `byline`, and records its output."""
        return Background(self.command(*arguments), self.directory, env=self.environment, cwd=self.folder)

    def begin(self, *command):
        """Starts any program, and records its output."""
        return Background([*self.launcher(), *map(str, command)], self.directory)

    def watch(self, *options):
        return Watch(self.command("watch", "--json", *options), self.directory, env=self.environment)

    # The daemon.

    def launch_daemon(self, *options, **settings):
        """Starts it without waiting."""
        assert not self.daemon or self.daemon.poll() is not None, f"{self} runs a daemon already"
        variables = [f"{name}={value}" for name, value in (self.settings | settings).items()]
        self.daemon = self.spawn("bylined", "env", *variables, *self.wrapper, "bylined", *map(str, options))

    def start_daemon(self, *options, **settings):
        self.launch_daemon(*options, **settings)
        eventually(f"the daemon of {self} answers", self.status, self.daemon_seconds)

    def start_in_vain(self, *options):
        """Returns the result of a daemon that must give up."""
        result = self.begin("bylined", *options).end(5)
        assert result.returncode < 128, f"the daemon crashed: {result}"
        return result

    def stop_daemon(self):
        if daemon := self.daemon:
            daemon.terminate()
            self.daemon = None
            assert daemon.wait(self.daemon_seconds or kit.command_seconds()) == 0

    def crash(self):
        self.daemon.kill()
        self.daemon.wait()
        self.daemon = None

    def hook(self, name, script):
        (self.home / "hooks").mkdir(0o700, exist_ok=True)
        (self.home / "hooks" / name).write_text(f"#!/bin/sh\n{script}\n")
        (self.home / "hooks" / name).chmod(0o700)

    def suspend(self):
        self.daemon.send_signal(signal.SIGSTOP)

    def resume(self):
        self.daemon.send_signal(signal.SIGCONT)

    # Queries use the socket, because starting `byline` for each poll would take time from the daemons.

    def read(self, path):
        """If the daemon does not answer, a probe of `eventually` is tried again."""
        if (self.directory / "guest").exists():
            # The socket of a QEMU guest exists only inside it.
            result = self.attempt("curl", "-sS", "--unix-socket", self.socket_path(), f"http://localhost{path}")
            if result.returncode:
                raise NotYet(f"the daemon of {self} does not answer: {result.stderr}")
            return result.stdout
        try:
            response = self.request("GET", path)
            text = response.read().decode()
        except OSError as error:
            raise NotYet(f"the daemon of {self} does not answer: {error}") from error
        if response.status != 200:
            raise NotYet(f"the daemon of {self} answers {path} with {response.status}: {text}")
        return text

    def get(self, resource):
        return json.loads(self.read(f"/v1/{resource}"))

    def post(self, resource, **body):
        """Returns the answer, whatever its status."""
        return json.load(self.request("POST", f"/v1/{resource}", body))

    def status(self):
        return self.get("status")

    def warnings(self, words):
        return [warning for warning in self.byline("status")["warnings"] if words in warning]

    def presence(self):
        """The state of each editor: here, quiet or gone."""
        return {member["editor"]: member["state"] for member in self.get("presence")}

    def voters(self):
        return sorted(member["editor"] for member in self.byline("members") if member.get("votes"))

    def lock(self, article=STORY):
        return next((lock for lock in self.get("locks") if lock["article"] == article), None)

    def holder(self, article=STORY):
        return (lock := self.lock(article)) and lock["holder"]["editor"]

    def line(self, article=STORY):
        """The editors who wait, or None if nobody holds the article."""
        return (lock := self.lock(article)) and [waiter["who"]["editor"] for waiter in lock["line"]]

    def check(self, article, lock=None):
        """Returns the exit status of `byline check`."""
        named = ["--token", lock["token"], "--claim", lock["claim"]] if lock else []
        return self.run("check", article, *named).returncode

    def sees_check(self, article, status, connectivity, seconds=None):
        def probe():
            result = self.run("check", article, "--json")
            answer = json.loads(result.stdout or "{}")
            if (result.returncode, answer.get("connectivity")) != (status, connectivity):
                raise NotYet(result)
            return True

        eventually(f"check exits with {status}, {connectivity}", probe, seconds)

    def sees_holder(self, article, editor):
        """Unlike `sees`, it allows little time, and any state of the lock but pending."""
        def probe():
            lock = self.lock(article)
            return lock and lock["holder"]["editor"] == editor and lock["state"] != "pending"

        eventually(f"{self} hears that {editor} has {article}", probe, PROMPTLY)

    def sees_stored(self, article):
        """Waits until her claim survives a crash. It is reported before it is on disk."""
        eventually(f"{self} has stored {article}", lambda: (self.lock(article) or {}).get("established"))

    def sees_network_learned(self):
        words = "a colleague is on this network"
        eventually(f"{self} knows its network", lambda: words in self.log.read_text(), 15)

    def sees(self, editor, changes=None, agent=None, article=STORY, seconds=None):
        """Waits until the editor holds the article, and returns the lock."""
        def probe():
            lock = self.lock(article)
            holder = lock and lock["state"] == "held" and (lock["holder"]["editor"], lock["holder"]["agent"])
            state = lock and lock.get("changes", {}).get("state")
            if holder != (editor, agent) or changes not in (None, state):
                raise NotYet(lock)
            return lock

        return eventually(f"{self} sees {editor} {agent} hold {article} {changes}", probe, seconds)

    def sees_both(self):
        return [member["state"] for member in self.byline("who")] == ["here", "here"]

    def sees_free(self, article=STORY, seconds=None):
        eventually(f"host {self.number} sees {article} free", lambda: not self.lock(article), seconds)

    def sees_viewing(self, editor, articles):
        def viewed():
            return next(member["viewing"] for member in self.byline("who") if member["editor"] == editor)

        eventually(f"{editor} views {articles}", lambda: viewed() == articles)

    # A desk's files.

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
