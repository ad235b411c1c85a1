"""Serves the example CMS of Sources/Web/example, on a port of its own for each editor."""

import contextlib
import json
import os
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import processes
from editor import Editor
from kit import ROOT, Failure, eventually

OLDEST_NODE = 18
TEXTS = {
    "budget": "The council passed next year's budget on Tuesday night, by a single vote.",
    "mayor": "After twelve years in office, the mayor will step down in the autumn.",
    "ferry": "From May, the last ferry will leave the harbour at one in the morning.",
    "weather": "Rain will set in on Friday evening, and last until Sunday.",
}


def has_node() -> bool:
    if not shutil.which("node"):
        return False
    check = f"process.exit(+(parseInt(process.versions.node) < {OLDEST_NODE}))"
    return subprocess.run(["node", "-e", check]).returncode == 0


@contextlib.contextmanager
def serving(editors: list[Editor], directory: Path) -> Iterator[dict[Editor, str]]:
    """Yields each editor's address of the CMS. If it cannot start, says why, and yields none."""
    with contextlib.ExitStack() as stack:
        try:
            sites = start(editors, directory, stack)
        except Failure as error:
            sites = {}
            print(f"""
The Redux app cannot start: {error}
It needs Node {OLDEST_NODE} or later, and Redux 4. On Debian, run `apt install nodejs node-redux` as root.
Elsewhere, get Node from https://nodejs.org, and run `npm install --prefix .build redux@4` in {ROOT}.
Then start the demo again. The boards work without them.""")
        yield sites


def start(editors: list[Editor], directory: Path, stack: contextlib.ExitStack) -> dict[Editor, str]:
    """Starts the server, which ends with the stack."""
    if not has_node():
        raise Failure("Node is missing or too old.")
    directory.mkdir()
    for article, text in TEXTS.items():
        (directory / f"{article}.json").write_text(json.dumps({"text": text, "revision": 1}))
    ports = [f"0={editor.byline('status')['board']['url'].rstrip('/')}" for editor in editors]
    settings = {"NODE_PATH": str(ROOT / ".build/node_modules"), "GATEWAY": "", "BYLINE_DEMO": "true"}
    output, errors = directory / "addresses", directory / "server.log"
    with output.open("w") as stdout, errors.open("w") as stderr:
        server = subprocess.Popen(
            ["node", ROOT / "Sources/Web/example/server.mjs", directory, *ports],
            env=os.environ | settings,
            stdin=subprocess.DEVNULL, stdout=stdout, stderr=stderr, start_new_session=True,
            preexec_fn=processes.end_with_parent,
        )
    stack.callback(server.wait)
    stack.callback(server.terminate)
    eventually(
        "its server listens",
        lambda: server.poll() is not None or output.read_text().count("\n") == len(editors),
    )
    if server.returncode is not None:
        raise Failure(errors.read_text().strip())
    sites = dict(zip(editors, output.read_text().split(), strict=True))
    for editor, site in sites.items():
        allow(editor, site)
    return sites


def allow(editor: Editor, site: str) -> None:
    """Does what *Allow a site* does on her board."""
    with editor.request("POST", "/v1/board/origins", {"origin": site, "allowed": True}) as response:
        if response.status != 200:
            raise Failure(f"{editor.editor}'s daemon does not allow {site}: {response.read().decode()}")


def link(editor: Editor, site: str) -> str:
    """A link that signs her in, with the single-use code of a link to her board."""
    _, code = editor.byline("board")["url"].split("#code=")
    return f"{site}/#byline={code}"
