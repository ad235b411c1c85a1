"""Opens the homes of each stored format without namespaces. The subject Installation checks more."""

import contextlib
import json
import sqlite3
import tarfile
import time

import pytest
from kit import meet
from releases import ONE_OF_EACH_FORMAT


def restore(archive, name, home):
    """Restores only the key and the databases, because the other files name the lab's paths and ports."""
    home.mkdir(mode=0o700)
    for file in (
        "identity.key",
        "byline.sqlite",
        "byline.sqlite-wal",
        "journal.sqlite",
        "journal.sqlite-wal",
    ):
        (home / file).touch(mode=0o600)
        (home / file).write_bytes(archive.extractfile(f"{name}/{file}").read())
    with contextlib.closing(sqlite3.connect(home / "byline.sqlite", isolation_level=None)) as database:
        # Outside the lab, these addresses may belong to real machines.
        database.execute("DELETE FROM peers")
        # Locks expire seven days after their daemon last ran.
        database.execute("UPDATE meta SET last_alive = ?", [int(time.time() * 1000)])


def fields(rows, *names):
    return sorted([row[name] for name in names] for row in rows)


def stored(output_of):
    # An entry without an id is an alert about a file, and the folders are not restored.
    notices = [one for one in output_of("notices --keep") if "notice" in one]
    return {
        "members": fields(output_of("members"), "member", "editor", "device", "role"),
        "locks": fields(output_of("locks"), "article", "claim", "token", "since"),
        "history": fields(output_of("history")["tenures"], "article", "token", "since"),
        "notices": fields(notices, "notice", "event", "article", "at"),
    }


@pytest.fixture(params=ONE_OF_EACH_FORMAT, ids=lambda release: release.name)
def archive(request, policy):
    with tarfile.open(request.param / f"{policy}.tar.xz") as opened:
        yield opened


@pytest.mark.parametrize("policy", ["advisory", "quorum"])
def test_they_show_what_their_release_showed_and_share_a_new_claim(loopback, archive):
    shown = json.load(archive.extractfile("shown.json"))
    machines = {f"home{number}": loopback.machine(BYLINE_HISTORY_DAYS="3650") for number in (1, 2, 3)}
    addresses = []
    for name, machine in machines.items():
        restore(archive, name, machine.home)
        machine.start_daemon(BYLINE_PEER=",".join(addresses))
        addresses.append(machine.address())
    meet(*machines.values())
    for name, machine in machines.items():
        now = stored(lambda command, one=machine: one.byline(*command.split()))
        assert now == stored(shown[name].get), name
    machines["home3"].byline("claim", "weather", "--wait")
    machines["home1"].sees("Editor 3", article="weather")
