"""How soon `byline lsp` and `byline mcp` answer, and what a keystroke costs in a small and a large buffer."""

import argparse
import importlib
import json
import os
import pathlib
import statistics
import subprocess
import tempfile
import time
from typing import Any

# This module has no type annotations.
newsroom: Any = importlib.import_module("newsroom")


class Server:
    """A server on standard input and output."""

    def __init__(self, command: list[str]) -> None:
        self.has_headers = "lsp" in command
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def send(self, method: str, params: object, **fields: int) -> None:
        assert self.process.stdin
        body = json.dumps({"jsonrpc": "2.0", "method": method, "params": params, **fields}).encode()
        header = b"Content-Length: %d\r\n\r\n" % len(body)
        self.process.stdin.write(header + body if self.has_headers else body + b"\n")
        self.process.stdin.flush()

    def request(self, method: str, params: object) -> None:
        assert self.process.stdout
        self.send(method, params, id=1)
        while True:
            line = self.process.stdout.readline()
            if self.has_headers:
                line = self.process.stdout.read(int(line[16:]) + 2)
            if "id" in json.loads(line):
                return

    def close(self) -> None:
        self.process.communicate()


def first_answer(command: list[str]) -> float:
    """Milliseconds from the start of the process until its first response."""
    start = time.monotonic()
    server = Server(command)
    server.request("initialize", {"protocolVersion": "2025-11-25"})
    elapsed = 1000 * (time.monotonic() - start)
    server.close()
    return elapsed


def keystroke(command: list[str], file: pathlib.Path, size: int, count: int) -> float:
    """Microseconds per keystroke in the middle of a buffer."""
    lines = size // 50
    file.write_text(("x" * 49 + "\n") * lines)
    server = Server(command)
    document = {"uri": file.as_uri()}
    server.request("initialize", {})
    server.send("textDocument/didOpen", {"textDocument": {**document, "text": file.read_text()}})
    server.request("textDocument/codeAction", {"textDocument": document})
    start = time.monotonic()
    for column in range(count):
        place = {"line": lines // 2, "character": column}
        change = {"range": {"start": place, "end": place}, "text": "y"}
        server.send("textDocument/didChange", {"textDocument": document, "contentChanges": [change]})
    server.request("textDocument/codeAction", {"textDocument": document})
    elapsed = 1e6 * (time.monotonic() - start) / count
    server.close()
    return elapsed


def command_time(command: list[str]) -> float:
    start = time.monotonic()
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
    return 1000 * (time.monotonic() - start)


def bench(chosen: argparse.Namespace) -> None:
    daemons = []
    try:
        newsroom.lab("up", "2")
        daemons = newsroom.found(2, "advisory")
        os.environ["BYLINE_HOME"] = os.path.dirname(daemons[0].socket)
        byline = os.path.join(os.environ["BYLINE_BIN"], "byline")
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, ".byline").write_text("Articles\n")
            file = pathlib.Path(folder, "story.md")
            print(f"medians of {chosen.claims} runs")
            for name in ("lsp", "mcp"):
                times = [first_answer([byline, name]) for _ in range(chosen.claims)]
                print(f"byline {name}, first response   {statistics.median(times):.1f} ms")
            for arguments in (["guard", f"{folder}/other.md"], ["prompt"], ["who"]):
                times = [command_time([byline, *arguments]) for _ in range(chosen.claims)]
                print(f"byline {arguments[0]:22}{statistics.median(times):.1f} ms")
            for size in (50_000, 5_000_000):
                cost = keystroke([byline, "lsp"], file, size, 5_000)
                print(f"keystroke in {size:9,} bytes {cost:.0f} µs")
    finally:
        for daemon in daemons:
            daemon.process.terminate()
            daemon.process.wait()
        newsroom.lab("down")
