"""The real programs that work in a workstation's folder, and what several tests expect of them."""

import contextlib
import itertools
import os
import re
import shutil
import signal
import uuid
from pathlib import Path

from harness import steadily
from kit import ROOT, NotYet, eventually
from syncthing import SYNCTHING
from workstations import STORY, shows, succeeded, wait

VIM = "vim -u NONE -N -i NONE"
SYNCTHING_2 = ROOT / ".build/syncthing/bin/syncthing"


class Terminal:
    """Runs a shell command in the folder."""

    def __init__(self, station, command):
        self.station, self.socket = station, station.home / f"tmux-{uuid.uuid4().hex[:8]}"
        station.sh('tmux -u -S "$1" new-session -d -x 200 -y 50 "exec $2"', self.socket, command)

    def tmux(self, *arguments):
        """Runs outside the folder, whose server may be away."""
        station = self.station
        return succeeded(station.host.attempt(*station.as_user, "tmux", "-S", self.socket, *arguments))

    def type(self, *keys):
        """Keys are as tmux names them: a text, or `Enter`, `Escape` or `C-x`."""
        for key in keys:
            self.tmux("send-keys", key)

    def shows(self, text):
        wait(f"the screen shows {text!r}", lambda: shows(text, [self.tmux("capture-pane", "-p", "-J")]))

    def kill(self):
        self.station.sh("""kill -9 "$(tmux -S "$1" display-message -p '#{pane_pid}')" """, self.socket)


class Vim(Terminal):
    def __init__(self, station, name=STORY):
        super().__init__(station, f"{VIM} '{name}'")

    def command(self, text):
        self.type(text, "Enter")

    def append(self, text, command=None):
        self.type(f"A {text}", "Escape")
        if command:
            self.command(command)


class Office:
    """A headless LibreOffice, with one document at a time. A workstation runs one at a time."""

    def __init__(self, station):
        self.station, self.pipe = station, f"byline{uuid.uuid4().hex[:8]}"
        options = "--headless", "--norestore", f"--accept=pipe,name={self.pipe};urp;"
        self.process = station.start("env", f"TMPDIR={station.home}", "soffice", *options)
        station.offices.append(self)

    def __call__(self, verb, argument=""):
        """Runs a command of editors/office.py, and returns its output."""
        # Its first start creates a profile, which takes long on a busy machine. A slow command must not be
        # cut short and repeated: LibreOffice would carry out both.
        limit, command = 100, (self.station.programs / "office.py", self.pipe, verb, argument)

        def probe():
            return [self.station.sh('/usr/bin/python3 "$@"', *command, seconds=limit)]

        return eventually("LibreOffice answers", probe, limit)[0].strip("\n")

    def open(self, name):
        return self("open", self.station.path(name))

    def save_as(self, name):
        self("save-as", self.station.path(name))

    def kill(self):
        self.station.offices.remove(self)
        sockets = re.findall(r"/tmp/OSL_PIPE\S+", self.station.host.attempt("cat", "/proc/net/unix").stdout)
        os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()
        for socket in sockets:
            Path(socket).unlink(missing_ok=True)


def start_syncthing(*stations, version=1):
    """Returns its processes. They use only the lab's network."""
    program, setup = "syncthing", "$1 generate --home ~/st --no-default-folder >&2; $1 serve --device-id"
    if version == 2:
        # The checkout may be closed to other users.
        program = shutil.copy(SYNCTHING_2, stations[0].home)
        setup = "$1 generate --home ~/st >&2; $1 device-id"
    devices, processes = "", []
    for station in stations:
        device = station.sh(f"{setup} --home ~/st", program).strip()
        devices += f'<device id="{device}"><address>tcp://{station.host.ip}:22000</address></device>'
    for station in stations:
        settings = SYNCTHING.format(folder=station.folder, devices=devices, number=station.host.number)
        station.sh('printf %s "$1" > ~/st/config.xml', settings)
        command = program, "serve", "--home", station.home / "st", "--no-browser", "--no-restart"
        processes.append(station.start("env", "STNOUPGRADE=1", "STMONITORED=1", *command, log="syncthing"))
    return processes


def arrives(station, text, name=STORY):
    eventually(f"{name} arrives on {station}", lambda: text in station.text(name), 60)


def alerts(*stations, event=None):
    return [text for station in stations for text in station.alerts(event)]


def nobody_is_alarmed(*stations, seconds, event=None, earlier=()):
    def probe():
        texts = alerts(*stations, event=event)
        assert texts == list(earlier), texts
        return True

    steadily("nobody is alarmed", probe, seconds)


def are_told_of_fork(*stations, seconds):
    for station in stations:
        def probe(station=station):
            return "Compare the two" in station.sh("byline notices --keep")

        eventually(f"{station} is told of the fork", probe, seconds)


@contextlib.contextmanager
def recorded_events(station, section):
    """Compares the changes in the folder with a section of file-events.txt."""
    recorded = (ROOT / "Tests/Editing/DocumentsTests/file-events.txt").read_text()
    expected = f"\n{recorded}".split(f"\n# {section}\n")[1].split("\n#")[0].strip().splitlines()
    script = station.programs / "file_events.py"
    recorder = station.host.begin(*station.as_user, "/usr/bin/python3", script, station.folder)
    eventually("it records", lambda: recorder.stdout.startswith("ready"))
    yield

    def probe():
        # The kernel merges repeated events only while nobody reads them.
        lines = recorder.stdout.replace("odt", "md").splitlines()[1:]
        if (events := [line for line, _ in itertools.groupby(lines)]) != expected:
            raise NotYet(events)
        return True

    eventually(f"{section} makes the recorded events", probe, 60)
    recorder.send(signal.SIGKILL)
