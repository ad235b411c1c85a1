"""What `byline.open` and the React hooks cost in a browser, and the size of the module."""

import gzip
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
import time
from typing import Any

from board import PORT, Page, is_up
from contestants import Byline
from newsroom import ROOT, begin, lab, percentile, wait

SITE = "http://127.0.0.1:9000"
HTML = """<!doctype html><html lang="en"><style>textarea { width: 50em; height: 20em }</style>
<div></div><div></div><script type="module" src="page.js"></script>"""
# The files that only `open` and `whileHolding` need, with those that they import.
OPEN_FILES = ("openings", "draft-store", "holding", "viewing")
FOCUS = """
const field = document.querySelector("textarea:read-write");
if (!field) return false;
field.focus();
field.setSelectionRange(100, 100);
bench.keys = [];
return true;
"""
FIELDS = {"Bare": "a bare textarea", "Plain": "a textarea with useState", "Form": "the form with useArticle"}
# The fields take turns, so that a change of the machine's load affects them alike.
ROUNDS = 6
KEYS = 10
CLAIMS = 50
DRAFTS = 500
# The kind of text, its size in bytes, and the milliseconds that `setText` may take.
SET_TEXT_LIMITS = (("string", 1_000_000, 1), ("object", 100_000, 2), ("object", 1_000_000, 8))
# The milliseconds that merging 100 kB may take, and how many times as long ten times the size may take.
MERGE_LIMIT, MERGE_GROWTH = 50, 12


def bundle(entry: str, *options: str) -> bytes:
    command = ["esbuild", entry, "--bundle", "--minify", "--format=esm", "--jsx=automatic", *options]
    return subprocess.check_output(command, cwd=ROOT, env=os.environ | {"NODE_PATH": "/usr/share/nodejs"})


def print_size() -> None:
    entry = "Sources/Web/redux/byline-redux.js"
    whole = len(gzip.compress(bundle(entry)))
    rest = len(gzip.compress(bundle(entry, *(f"--external:*/{name}.js" for name in OPEN_FILES))))
    print(f"the module, minified and gzipped, has {whole} bytes; without `open`, {rest}")


def summary(times: list[float], digits: int = 0) -> str:
    return f"p50 {percentile(times, .5):.{digits}f} ms, p99 {percentile(times, .99):.{digits}f} ms"


def time_keys(page: Page, field: str, length: int) -> list[float]:
    page.run("bench.show(...arguments)", field, length)
    wait("the field is editable", lambda: page.run(FOCUS))
    key = [{"type": "keyDown", "value": "a"}, {"type": "keyUp", "value": "a"}]
    for _ in range(KEYS):
        page.ask("actions", {"actions": [{"type": "key", "id": "keyboard", "actions": key}]})
        time.sleep(.15)
    wait("all keys are drawn", lambda: page.run("return bench.keys.length") == KEYS)
    return list(page.run("return bench.keys"))


def measure(page: Page, colleague: Any) -> None:
    count = "return document.body.textContent.split(arguments[0]).length - 1"
    wait("the list is live", lambda: page.run(count, "Nobody is editing") == 1000)
    page.run("bench.renders = 0")
    for number in range(CLAIMS):
        colleague.ask(f"/v1/locks/story-{number}/claim", {})
        time.sleep(.1)
    wait("all claims are shown", lambda: page.run(count, "Nobody is editing") == 1000 - CLAIMS)
    print(f"a colleague's claim renders {page.run('return bench.renders') / CLAIMS:g} of 1,000 rows")
    for kind, length, limit in SET_TEXT_LIMITS:
        calls = page.run("return bench.timeSetText(...arguments)", kind, length)
        print(f"setText, {kind} of {length // 1000} kB: {summary(calls, 2)}; limit for p50: {limit} ms")
    for length in (100_000, 1_000_000):
        times: dict[str, list[float]] = {field: [] for field in FIELDS}
        for field in ROUNDS * list(FIELDS):
            times[field] += time_keys(page, field, length)
        for field, name in FIELDS.items():
            print(f"a key in {length // 1000} kB is drawn in {name} after {summary(times[field])}")


def time_drafts(page: Page) -> None:
    figures = []
    for count in (DRAFTS, 10 * DRAFTS):
        rounds = [page.run("return bench.timeDrafts(...arguments)", count) for _ in range(ROUNDS)]
        figures.append([statistics.median(times) for times in zip(*rounds, strict=True)])
    for work, few, many in zip(("its first list", "another tab's new draft"), *figures, strict=True):
        print(f"useDrafts renders {work} after p50 {few:.1f} ms with {DRAFTS} drafts, "
              f"{many:.1f} ms with {10 * DRAFTS:,}; ratio {many / few:.1f}")


def time_merges(page: Page) -> None:
    for kind in ("Markdown", "JSON"):
        small, large = (page.run("return bench.timeMerge(...arguments)", kind, n) for n in (10**5, 10**6))
        few, many = statistics.median(small), statistics.median(large)
        print(f"merging {kind} takes p50 {few:.1f} ms for 100 kB (the first time {small[0]:.1f} ms), "
              f"{many:.1f} ms for 1 MB; ratio {many / few:.1f}; "
              f"limits: {MERGE_LIMIT} ms, ratio {MERGE_GROWTH}")


def bench(_: object) -> None:
    print_size()
    newsroom, processes = Byline(), []
    with tempfile.TemporaryDirectory() as site:
        pathlib.Path(site, "index.html").write_text(HTML)
        pathlib.Path(site, "page.js").write_bytes(bundle("scripts/bench.d/redux.jsx"))
        try:
            lab("up", "2")
            processes = newsroom.start(2)
            own, colleague = newsroom.daemons
            own.ask("/v1/board/origins", {"origin": SITE, "allowed": True})
            server = [sys.executable, "-m", "http.server", "-b", "127.0.0.1", "-d", site, "9000"]
            processes.append(begin(1, *server))
            processes.append(begin(1, "chromedriver", f"--port={PORT}"))
            wait("chromedriver answers", is_up)
            code = own.ask("/v1/board/links", {})["url"].split("=")[1]
            page = Page(f"{SITE}/#byline={code}")
            measure(page, colleague)
            time_merges(page)
            time_drafts(page)
        finally:
            for process in processes:
                process.terminate()
            lab("down")
