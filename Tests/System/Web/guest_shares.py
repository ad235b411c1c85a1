"""Folders in which a guest works. The test writes her saves, and the owner files of her Word."""

import contextlib
import os
import subprocess

from harness import steadily
from kit import eventually, start

# Longer than a watcher's report takes to reach a guest.
QUIET_SECONDS = 6
# The file server's account for the guests.
NOBODY = 65534
OPEN_ALERTS = """async () => {
  const { request } = await import("./api.js");
  return (await request("/v1/folders")).openAlerts.map(({ article }) => article);
}"""


def article(name):
    return f"Articles/{name}"


def inside(machine, *command):
    """Markers name their host, so watchers and editors need the machine's name."""
    variables = [f"{key}={value}" for key, value in machine.environment.items()]
    return [*machine.launcher(), "env", *variables, *command]


def watch(machine, *options):
    assert machine.run("folder", "add", ".", *options).returncode == 0
    start(inside(machine, "byline", "folder", "watch"), stdout=subprocess.DEVNULL)
    eventually("it watches", lambda: machine.byline("folder", "list")["folders"][0]["files"])


def watch_share(ada, grace, *names):
    grace.folder, grace.story = ada.folder, ada.story
    for name in names:
        (ada.folder / name).write_text(f"The text of {name}.\n")
    for machine in (ada, grace):
        watch(machine, "--share")


def watch_copies(ada, grace, *names):
    for machine in (ada, grace):
        for name in names:
            (machine.folder / name).write_text(f"The text of {name}.\n")
        watch(machine, "--copy", "--markers-excluded")


def write_from_afar(path, content):
    """Replaces a file, as a file server or a sync tool does for another machine."""
    temporary = path.parent.parent / "arriving"
    temporary.write_bytes(content)
    os.chown(temporary, NOBODY, NOBODY)
    temporary.replace(path)


def open_in_word(folder, owner_file, user):
    """An owner file has the user's name twice: in 8-bit characters, and from byte 54 in UTF-16."""
    narrow = (bytes([len(user)]) + user.encode()).ljust(54, b"\0")
    wide = bytes([len(user), 0]) + user.encode("utf-16-le")
    write_from_afar(folder / owner_file, (narrow + wide).ljust(162, b"\0"))
    return folder / owner_file


@contextlib.contextmanager
def editing_in_vim(machine, name):
    """Changes the text in spite of any marker, and yields the function that saves it."""
    options = ["-Nu", "NONE", "-i", "NONE", "--not-a-term", "-T", "ansi", "--cmd", "set shortmess+=A"]
    command = inside(machine, "vim", *options, machine.folder / name)
    vim = start(command, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, bufsize=0)
    vim.stdin.write(b":call append(1, 'A colleague was here.') | preserve\n")
    yield lambda: vim.stdin.write(b":write!\n")
    vim.communicate(b":quit!\n")


def alerts_of(machine, name, event=None):
    alerts = machine.byline("folder", "list")["alerts"]
    return [
        one["text"] for one in alerts if one["article"] == article(name) and event in (None, one["event"])
    ]


def is_told(machine, name, event=None):
    return eventually(
        f"host {machine.number} has {event} for {name}", lambda: alerts_of(machine, name, event)
    )[-1]


def is_left_alone(mia, name):
    steadily(f"she has no alert for {name}", lambda: article(name) not in mia.run(OPEN_ALERTS), QUIET_SECONDS)


def save_over(machine, name):
    with editing_in_vim(machine, name) as save:
        is_told(machine, name, "fileHeld")
        save()
        is_told(machine, name, "fileChanged")


def sync(name, source, target):
    if source.folder != target.folder:
        write_from_afar(target.folder / name, (source.folder / name).read_bytes())


def dismiss_alert(mia, name):
    mia.sees(".card", name, "may")
    mia.click(".card [data-verb=seen]", "OK")
    mia.until("the alert ends", lambda: article(name) not in mia.run(OPEN_ALERTS))
