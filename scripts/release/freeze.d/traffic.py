"""usage: traffic.py POLICY ARCHIVE

Records the packets and frames of a five-host newsroom. Tests/Releases/README.md describes the archive.
"""

import json
import shutil
import sys
import tempfile
from functools import partial
from pathlib import Path

from kit import Machine, eventually, newsroom
from recording import editors, pack, settle, show

RELAY = str(Path(__file__).resolve().with_name("relay.py"))


def has_relay(host: Machine) -> bool:
    return "table ip relay" in host.execute("nft", "list", "tables")


def edit(hosts: list[Machine]) -> None:
    """Claims, takes, asks, answers, releases and emits."""
    first, second = hosts[:2]
    steps = [
        (first, ["claim", "budget", "--desk", "politics", "--title", "Budget passes", "--note", "draft"]),
        (second, ["claim", "café/menü", "--agent", "linter"]),
        (second, ["release", "café/menü", "--revision", "42"]),
        (first, ["claim", "derby"]),
        (second, ["take", "derby", "--reason", "deadline", "--yes"]),
        (second, ["ask", "budget", "One correction"]),
        (first, ["answer", "budget", second.editor, "--in", "5m", "--message", "After lunch"]),
        (first, ["give", "budget", second.editor]),
        (first, ["emit", "cms/published", '{"article": "derby"}']),
        (first, ["devices", "--add", second.device]),
    ]
    for host, command in steps:
        # `ask` exits with 3 while somebody else holds the article.
        host.execute("sh", "-c", 'byline "$@" || [ "$1 $?" = "ask 3" ]', "-", *command)
        settle(hosts)


def change_members(hosts: list[Machine]) -> None:
    """Admits and removes host 4, then admits host 5 under the rotated newsroom key."""
    first, second, observer, fourth, fifth = hosts
    fourth.join(first)
    fourth.start_daemon()
    settle([first, second, observer, fourth])
    fourth.byline("claim", "weather")
    settle([first, second, observer, fourth])
    first.byline("remove", fourth.editor, "--reason", "contract ended", "--yes")
    settle([first, second, observer])
    fourth.stop_daemon()

    first.byline("promote", second.editor, "--yes")
    first.byline("rename", "Editor in chief")
    first.byline("invite", "--role", "admin", "--uses", "2")
    first.byline("uninvite", first.byline("invites")[0]["invite"])
    settle([first, second, observer])
    fifth.join(second)
    fifth.start_daemon()
    members = [first, second, observer, fifth]
    settle(members)

    # A daemon that was away catches up on entries and history.
    second.stop_daemon()
    fifth.byline("claim", "traffic")
    second.start_daemon()
    settle(members)


def main(policy: str, archive: str) -> None:
    with editors(5) as hosts, tempfile.TemporaryDirectory() as directory:
        scratch = Path(directory)
        log = scratch / "traffic.jsonl"
        homes = [str(host.home) for host in hosts]
        command = [sys.executable, "-B", RELAY, str(log)]
        relays = [host.spawn("relay", *command, str(host.host), *homes) for host in hosts]
        for host in hosts:
            eventually(f"the relay of {host.device} runs", partial(has_relay, host))

        # The observer runs no command, so that a replay needs nothing but its home and the traffic.
        first, second, observer = hosts[:3]
        newsroom(first, second, policy=policy)
        observer.join(first)
        shutil.copytree(observer.home, scratch / "home")
        observer.start_daemon()
        settle(hosts[:3])
        edit(hosts[:3])
        change_members(hosts)

        (scratch / "shown.json").write_text(json.dumps(show(observer), indent=1))
        for relay in relays:
            relay.kill()
            relay.wait()
        for host in hosts:
            shutil.copy(host.home / "identity.key", scratch / f"{host.device}.key")
        pack(Path(archive), {path.name: path for path in sorted(scratch.iterdir())})


if __name__ == "__main__":
    main(*sys.argv[1:])
