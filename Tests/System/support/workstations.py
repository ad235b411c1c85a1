"""Lab hosts whose editors are ordinary users, each with the folder Articles and its watcher."""

import hashlib
import json
import os
import shutil
import signal
from pathlib import Path

import kit
from harness import PROGRAMS
from kit import ROOT, NotYet, eventually
from tools import skip_without_fuse

STORY = "story.md"
SCRIPTS = ROOT / "Tests/System/Folders/editors"
# Accounts that every Debian has.
ACCOUNTS = ("news", "games", "backup")
# It is generous, because several tests and LibreOffice share the processors.
PATIENCE = 25


def succeeded(result):
    """Returns the output. After a failure, a probe of `eventually` is tried again."""
    if result.returncode:
        raise NotYet(result)
    return result.stdout


def wait(what, probe):
    return eventually(what, probe, PATIENCE)


class Workstation:
    """Files are named relative to the folder. Methods that begin with `sees` or `is` wait."""

    def __init__(self, lab, host, folder):
        self.lab, self.host, self.folder, self.watcher = lab, host, folder, None
        self.account = account = ACCOUNTS[host.number - 1]
        self.home, self.programs = lab.scratch / account, lab.scratch / "bin"
        # The programs that `Folders.close` must kill, and the process that serves a mounted folder.
        self.offices, self.file_server = [], None
        succeeded(kit.run(["install", "-d", "-m", "2775", "-o", account, "-g", "users", self.home, folder]))
        succeeded(kit.run(["chown", "-R", account, host.home]))
        host.directory.parent.chmod(0o755)
        self.as_user = [
            "env", f"HOME={self.home}", f"PATH={self.programs}:/usr/bin:/bin", f"USER={account}",
            f"LOGNAME={account}", "SHELL=/bin/sh", "LANG=C.UTF-8", "setpriv", f"--reuid={account}",
            "--regid=users", "--clear-groups", "sh", "-c", 'umask 002; cd "$HOME"; exec "$@"', "-",
        ]
        host.wrapper = list(self.as_user)

    def __str__(self):
        return str(self.host)

    # Programs run as the editor.

    def attempt(self, script, *arguments, seconds=30):
        """Runs a shell command in the folder, which is its $0."""
        command = ["sh", "-ec", f'cd "$0"; {script}', self.folder, *arguments]
        return self.host.attempt(*self.as_user, *command, timeout=seconds)

    def sh(self, script, *arguments, **options):
        return succeeded(self.attempt(script, *arguments, **options))

    def start(self, *command, log="programs"):
        """Starts a program in her home, with a process group of its own."""
        return self.host.spawn(log, *self.as_user, *command, start_new_session=True)

    # Files.

    def path(self, name=STORY):
        return self.folder / name

    def read(self, name=STORY):
        try:
            return self.path(name).read_bytes()
        except FileNotFoundError as error:
            # Editors and sync tools rename the file away while they write.
            raise NotYet(error) from error

    def text(self, name=STORY):
        return self.read(name).decode(errors="replace")

    def revision(self, name=STORY):
        return hashlib.sha256(self.read(name)).hexdigest()[:16]

    def markers(self):
        """Those in the folder's top directory."""
        names = os.listdir(self.folder)
        return sorted(name for name in names if name.startswith((".~", ".#")) or name.endswith(".swp"))

    def sync_to(self, other, name=STORY):
        """Keeps the file's modification time, as a sync tool does."""
        other.sh('cp --preserve=timestamps "$1" .part; mv .part "$2"', self.path(name), name)

    def mount(self, source):
        """Mounts the share with FUSE. As with NFS, the kernel then reports only changes through this mount.

        `source` is what the mount table names instead of the server's directory.
        """
        # Unless its directory has a comma, bindfs names that as the source.
        server = self.lab.scratch / ("file,server" if source else "server")
        succeeded(kit.run(["install", "-d", "-m", "2775", "-g", "users", server]))
        options = ["-o", f"fsname={source}"] if source else []
        self.file_server = self.host.spawn("bindfs", "bindfs", "-f", server, self.folder, *options)
        eventually("it is mounted", lambda: self.host.attempt("mountpoint", self.folder).returncode == 0)

    # The watcher.

    def watcher_log(self):
        log = self.host.directory / "watcher.log"
        return log.read_text(errors="replace") if log.exists() else ""

    def start_watcher(self, *wrapper):
        """Waits until it has reported to the daemon."""
        def probe():
            has_begun = self.watcher_log().count("  watching ") > starts
            return has_begun and any(folder["files"] for folder in self.listing()["folders"][:1])

        starts = self.watcher_log().count("  watching ")
        self.watcher = self.start(*wrapper, "byline", "folder", "watch", log="watcher")
        wait(f"{self} watches the folder", probe)

    def stop_watcher(self, number=signal.SIGTERM):
        self.watcher.send_signal(number)
        self.watcher.wait(kit.command_seconds())
        self.watcher = None

    def restart_watcher(self, *wrapper):
        self.stop_watcher()
        self.start_watcher(*wrapper)

    # What Byline knows.

    def listing(self):
        return json.loads(succeeded(self.host.run("folder", "list", "--json")))

    def alerts(self, event=None):
        """The texts of the alerts so far."""
        return [alert["text"] for alert in self.listing()["alerts"] if event in (None, alert["event"])]

    def warnings(self):
        return [warning for folder in self.listing()["folders"] for warning in folder["warnings"]]

    def versions(self, name=STORY):
        """The kept versions of a file, as "reason revision"."""
        result = self.attempt('byline versions "./$1" --json', name)
        if not result.stdout.startswith("["):
            raise NotYet(result)
        return [f"{version['reason']} {version['revision']}" for version in json.loads(result.stdout)]

    def has_kept_save(self, name=STORY):
        """Whether the newest version is a save, with the file's text."""
        return self.versions(name)[-1:] == [f"saved {self.revision(name)}"]

    def locks(self):
        return self.host.get("locks")

    def lock(self, name=STORY):
        return self.host.lock(f"Articles/{name}")

    def token(self, name=STORY):
        return (self.lock(name) or {}).get("token")

    def last_revision(self, name=STORY):
        return ((self.lock(name) or {}).get("lastRevision") or {}).get("revision")

    def is_told(self, event, text, seconds=PATIENCE):
        def probe():
            return shows(text, self.alerts(event))

        eventually(f"{self} is told {text!r}", probe, seconds)

    def is_warned(self, text):
        wait(f"{self} is warned of {text!r}", lambda: shows(text, self.warnings()))

    def sees(self, editor, changes=None, name=STORY):
        return self.host.sees(editor, changes, article=f"Articles/{name}", seconds=PATIENCE)

    def sees_free(self, name=STORY):
        self.host.sees_free(f"Articles/{name}", PATIENCE)

    def sees_save(self, other, name=STORY):
        """Waits until the last recorded revision is that of the file on a workstation."""
        wait(f"{self} sees the save of {name}", lambda: self.last_revision(name) == other.revision(name))

    def sees_markers(self, count, seconds=None):
        eventually(f"{self} has {count} markers", lambda: len(self.markers()) == count, seconds)


def shows(part, texts):
    """A probe: one of the texts has this part."""
    if not any(part in text for text in texts):
        raise NotYet(texts)
    return True


class Folders:
    """The fixture `folder`. Its methods return Ada's and Grace's workstations, which watch story.md."""

    def __init__(self, lab):
        self.lab, self.stations = lab, []
        # The checkout may be closed to other users.
        lab.scratch.chmod(0o755)
        (programs := lab.scratch / "bin").mkdir()
        for file in (Path(PROGRAMS, "byline"), Path(PROGRAMS, "bylined"), *SCRIPTS.glob("*.py")):
            try:
                os.link(file.resolve(), programs / file.name)
            except OSError:
                shutil.copy(file, programs)
        shutil.copytree(ROOT / "Sources/Editing/Comparison", lab.scratch / "share/byline/comparison")

    def __call__(self, options, policy="advisory", prepare=None, is_mounted=False, source=None):
        """`options` are those of `byline folder add`. The tests sync no markers, and say so.

        With --share both use one directory, or each a mount of it. `prepare` is a shell command that runs on
        each workstation before its folder is added.
        """
        if is_mounted:
            skip_without_fuse()
        lab = self.lab
        lab.up(2)
        lab.found("Ada", "Grace", policy=policy)
        for host in lab.hosts:
            place = "server" if "--share" in options and not is_mounted else host.device
            self.stations.append(Workstation(lab, host, lab.scratch / place / "Articles"))
            if is_mounted:
                self.stations[-1].mount(source)
        lab.start()
        if policy == "quorum":
            lab.vote()
        for station in self.stations:
            station.sh("[ -e story.md ] || echo 'First draft.' > story.md")
            if prepare:
                station.sh(prepare)
            station.sh(f"byline folder add . --markers-excluded {options}")
        for station in self.stations:
            station.start_watcher()
        return self.stations

    def on_server(self, file_system, prepare=None):
        """The workstations are QEMU guests, which mount the folder from host 3 with `smb` or `nfs`.

        A guest mounts it at the path that it has on the server, so `text` reads the server's disk. `prepare`
        runs before a workstation becomes a guest, and so at full speed.
        """
        lab, folder = self.lab, self.lab.scratch / "server/Articles"
        lab.up(3)
        lab.hosts.pop()
        lab.found("Ada", "Grace")
        self.stations = [Workstation(lab, host, folder) for host in lab.hosts]
        self.stations[0].sh("echo 'First draft.' > story.md")
        for station in self.stations if prepare else ():
            station.sh(prepare)
        lab("share", 3, folder)
        succeeded(kit.run([kit.LAB, "guest", "1,2"], timeout=None))
        for station in self.stations:
            lab("mount", station.host.number, file_system, 3, folder, station.account)
            station.host.launch_daemon()
        lab.meet(60)
        for station in self.stations:
            station.sh("byline folder add . --share")
            station.start_watcher()
        return self.stations

    def close(self):
        ended = [one.watcher_log() for one in self.stations if one.watcher and one.watcher.poll() is not None]
        for station in self.stations:
            for office in list(station.offices):
                office.kill()
        assert not ended, "a watcher has ended by itself"
