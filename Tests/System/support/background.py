"""Programs that run beside a test, and whose output it reads meanwhile."""

import json
import subprocess
import uuid

from kit import NotYet, eventually, start

# The limit for what must not wait for a timeout of the daemon; the shortest is 5 s. A lower limit would
# measure how busy the machine is.
PROMPTLY = 4


class Background:
    def __init__(self, command, directory, **options):
        name = uuid.uuid4().hex
        self.output, self.errors = directory / f"{name}.out", directory / f"{name}.err"
        with self.output.open("wb") as output, self.errors.open("wb") as errors:
            self.process = start(command, stdin=subprocess.DEVNULL, stdout=output, stderr=errors, **options)

    @property
    def stdout(self):
        return self.output.read_text(errors="replace")

    @property
    def stderr(self):
        return self.errors.read_text(errors="replace")

    @property
    def is_running(self):
        return self.process.poll() is None

    def send(self, signal):
        self.process.send_signal(signal)

    def end(self, seconds=PROMPTLY):
        """Waits for the result. As in a shell, a signal makes the status 128 plus its number."""
        def has_ended():
            if self.is_running:
                raise NotYet(f"it said {self.stderr!r}")
            return True

        eventually(f"{self.process.args} ends", has_ended, seconds)
        code = self.process.returncode
        status = code if code >= 0 else 128 - code
        return subprocess.CompletedProcess(self.process.args, status, self.stdout, self.stderr)

    def stop(self):
        self.process.terminate()
        return self.end(60)


class Watch(Background):
    """`byline watch --json`. It waits for the snapshot, so that no later event is missed."""

    def __init__(self, command, directory, **options):
        super().__init__(command, directory, **options)
        assert eventually("the watch has its snapshot", self.events, 5)[0]["event"] == "snapshot"

    def events(self, name=None, article=None):
        events = map(json.loads, self.stdout.split("\n")[:-1])
        named = [one for one in events if name in (None, one["event"])]
        return [one for one in named if article in (None, one.get("article"))]

    def once(self, name, article):
        """Waits for an event about an article, which must have come only once."""
        (event,) = eventually(f"the watch reports {name}", lambda: self.events(name, article), 5)
        return event
