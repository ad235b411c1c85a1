"""usage: guest_and_conflict.py ARCHIVE

Archives a home with a signed-in guest and an open conflict that has a base, and the conflict's folder.
"""

import hashlib
import json
import os
import sys
import tempfile
from pathlib import Path
from typing import Any

from kit import Machine, NotYet, eventually, newsroom
from recording import editors, pack, settle

FOLDER = "/srv/Articles"
FILE = f"{FOLDER}/harbour.md"
BASE = "The bridge opens in May.\n\nIt has cost four million.\n"
OWN_TEXT = BASE.replace("May", "June")
OTHER_TEXT = BASE.replace("four", "five")


def sign_in(host: Machine, browser: Machine) -> dict[str, str]:
    """Adds the guest Mia, who claims an article. Returns what her browser knows."""
    host.byline("seats", "enable")
    link = host.byline("seats", "add", "Mia")
    url = link["url"].partition("/#")[0]

    def post(path: str, body: dict[str, str], *options: str) -> Any:
        curl = ["curl", "--silent", "--fail-with-body", "--insecure", "--noproxy", "*", *options]
        return json.loads(browser.execute(*curl, "--json", json.dumps(body), url + path))

    token = post("/v1/board/token", {"code": link["code"]})["token"]
    lock = post("/v1/locks/interview/claim", {}, "--oauth2-bearer", token)["lock"]
    eventually("her lock is established", lambda: any(one["established"] for one in host.byline("locks")))
    return {"url": url, "token": token, "member": lock["holder"]["member"], "claim": lock["claim"]}


def edit_copy(host: Machine, folder: Path, text: str) -> None:
    """Gives a host its own copy of the folder, in which it replaces the base with a text."""
    file = folder / Path(FILE).name
    folder.mkdir(parents=True)
    file.write_text(BASE)
    # A file that is newer than the last save would count as made from that save.
    os.utime(file, (1e9, 1e9))
    host.execute("mount", "--bind", str(folder.parent), "/srv")
    host.output("folder", "add", FOLDER, "--copy")
    host.spawn("watcher", "byline", "folder", "watch")
    host.byline("claim", FILE)
    eventually("the base is kept", lambda: host.byline("versions", FILE))
    file.write_text(text)
    revision = hashlib.sha256(text.encode()).hexdigest()[:16]
    eventually("the save is recorded", lambda: revision in json.dumps(host.byline("locks")))
    host.byline("release", FILE)


def is_mergeable(host: Machine) -> bool:
    # The command fails until the watcher has found the conflict.
    result = host.run("merge", FILE, "--json")
    if result.returncode != 0:
        raise NotYet(result.stderr + result.stdout)
    return bool(json.loads(result.stdout)["mergeable"])


def main(archive: str) -> None:
    with tempfile.TemporaryDirectory() as scratch, editors(2) as hosts:
        first, second = hosts
        newsroom(first, second)
        settle(hosts)

        folder = Path(scratch, "first", "Articles")
        edit_copy(second, Path(scratch, "second", "Articles"), OTHER_TEXT)
        settle(hosts)
        edit_copy(first, folder, OWN_TEXT)
        (folder / ".download").write_text(OTHER_TEXT)
        (folder / ".download").rename(folder / "harbour.sync-conflict-20260101-120000-ABCDEFG.md")
        eventually("the texts can be merged", lambda: is_mergeable(first))

        shown = Path(scratch, "shown.json")
        outputs = {"merge": first.byline("merge", FILE), "guest": sign_in(first, second)}
        shown.write_text(json.dumps(outputs, indent=1))
        # A daemon that is asked to stop waits for its gateway and seats, which write to its home.
        for host in hosts:
            host.stop_daemon()
        contents = {"home1": first.home, "home2": second.home, folder.name: folder, shown.name: shown}
        pack(Path(archive), contents)


if __name__ == "__main__":
    main(*sys.argv[1:])
