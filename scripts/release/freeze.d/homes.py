"""usage: homes.py POLICY ARCHIVE

Archives the state directories of a three-member newsroom after its daemons were killed.
"""

import json
import sys
import tempfile
import time
from pathlib import Path

from kit import Machine, end_children, eventually, newsroom
from recording import editors, pack, settle, show

FOLDER = "/srv/Articles"
CONFLICT_FILE = f"{FOLDER}/match.sync-conflict-20260101-120000-ABCDEFG.md"


def play(hosts: list[Machine], policy: str) -> None:
    """Leaves two locks, a released article with a revision, and an unseen notice of a takeover."""
    first, second, third = hosts
    newsroom(*hosts, policy=policy)
    settle(hosts)
    steps = [
        (first, ["claim", "budget", "--desk", "politics", "--title", "Budget passes"]),
        (second, ["claim", "café/menü"]),
        (second, ["release", "café/menü", "--revision", "42"]),
        (third, ["claim", "derby"]),
        (second, ["take", "derby", "--reason", "deadline", "--yes"]),
    ]
    for host, command in steps:
        host.byline(*command)
        settle(hosts)


def keep_versions(host: Machine, hosts: list[Machine]) -> None:
    """Adds a folder, with three kept versions of a file that stays held, and a conflict of another."""
    story = f"{FOLDER}/lead.md"
    host.execute("mount", "-t", "tmpfs", "tmpfs", "/srv")
    host.execute("sh", "-c", f"mkdir {FOLDER}; echo 'Draft 1.' > {story}; echo 'Won.' > {FOLDER}/match.md")
    host.output("folder", "add", FOLDER, "--copy", "--quiet-time", "5m", "--keep-days", "3650")
    watcher = host.spawn("watcher", "byline", "folder", "watch")
    host.byline("claim", story)

    def await_versions(count: int) -> None:
        eventually(f"{count} versions are kept", lambda: len(host.byline("versions", story)) == count)

    await_versions(1)
    for number in (2, 3):
        host.execute("sh", "-c", f"echo 'Draft {number}.' > {story}")
        await_versions(number)
    host.execute("sh", "-c", f"echo 'Lost.' > {CONFLICT_FILE}")
    eventually("the conflict is stored", lambda: host.byline("conflicts"))
    watcher.terminate()
    watcher.wait()
    settle(hosts)


def main(policy: str, archive: str) -> None:
    with editors(3) as hosts, tempfile.TemporaryDirectory() as scratch:
        play(hosts, policy)
        keep_versions(hosts[0], hosts)
        # A daemon stores its peers' entries once a second, and nothing shows that it has.
        time.sleep(3)
        homes = {f"home{host.host}": host for host in hosts}
        shown = Path(scratch, "shown.json")
        outputs = {name: show(host) for name, host in homes.items()}
        outputs["home1"]["versions"] = hosts[0].byline("versions", f"{FOLDER}/lead.md")
        outputs["home1"]["conflicts"] = hosts[0].byline("conflicts")
        shown.write_text(json.dumps(outputs, indent=1))
        end_children()
        pack(Path(archive), {name: host.home for name, host in homes.items()} | {shown.name: shown})


if __name__ == "__main__":
    main(*sys.argv[1:])
