"""Prepares two desks: joins their folders, as a share or with Syncthing, and restarts their daemons."""

import shutil
import subprocess

from kit import eventually, start
from office_desktop import on_host, wait
from syncthing import SYNCTHING

GERMAN = {"LC_ALL": "de_DE.UTF-8"}


def run(machine, *command):
    result = subprocess.run(on_host(machine, *command), capture_output=True, text=True, timeout=60)
    assert result.returncode == 0, result
    return result.stdout.strip()


def is_connected(machine):
    return machine.byline("status")["connectivity"] == "connected"


def restart(machine, **settings):
    machine.stop_daemon()
    machine.start_daemon(**settings)
    eventually("they meet", lambda: is_connected(machine))


def watch(machine, *options):
    run(machine, "byline", "folder", "add", machine.folder, *options)
    machine.watcher = start(on_host(machine, "byline", "folder", "watch"), stdout=subprocess.DEVNULL)
    wait("it watches", lambda: machine.byline("folder", "list")["folders"][0]["files"])


def mount_as_smb(machine):
    """Covers the folder, in the lab host only, with a mount that Byline takes for SMB."""
    options = "fsname=//server/share,attr_timeout=0,entry_timeout=0,nonempty"
    # bindfs replaces that name with its source's, unless the source's has a comma.
    source = machine.scratch / "file,server"
    run(machine, "mount", "--bind", "--mkdir", machine.folder, source)
    start(on_host(machine, "bindfs", "-f", "-o", options, source, machine.folder))
    wait("it is mounted", lambda: "//server/share" in run(machine, "cat", "/proc/mounts"))


def share(first, second, is_smb=False):
    second.folder = first.folder
    for machine in (first, second):
        if is_smb:
            mount_as_smb(machine)
        watch(machine, "--share")


def sync(first, second):
    shutil.copy2(first.story, second.story)
    for machine in (first, second):
        (machine.folder / ".stfolder").mkdir()
        watch(machine, "--copy", "--write-ignores")
    start_syncthing(first, second)


def start_syncthing(*machines):
    devices = ""
    for machine in machines:
        home = f"--home={machine.scratch}/syncthing"
        run(machine, "syncthing", "generate", home, "--no-default-folder", "--skip-port-probing")
        device = run(machine, "syncthing", "serve", home, "--device-id")
        devices += f'<device id="{device}"><address>tcp://10.77.0.{machine.number}:22000</address></device>'
    for machine in machines:
        home = machine.scratch / "syncthing"
        settings = SYNCTHING.format(folder=machine.folder, devices=devices, number=machine.number)
        (home / "config.xml").write_text(settings)
        command = ["syncthing", "serve", f"--home={home}", "--no-browser", "--no-restart"]
        start(on_host(machine, *command, STNOUPGRADE=1, STMONITORED=1), stdout=subprocess.DEVNULL)
