"""The processor time of everyday work at a usual size, and at ten times that size."""

import argparse
import contextlib
import functools
import hashlib
import importlib
import json
import os
import random
import re
import resource
import signal
import sqlite3
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any
from urllib.parse import quote

import journal
import terminal
from folders import open_in_vim
from history import BOARD_QUERY, stop
from integrations import Server
from limits import BATCH, Client, stream
from processor import processor_seconds

# These modules have no type annotations.
newsroom: Any = importlib.import_module("newsroom")
contestants: Any = importlib.import_module("contestants")

MEMBERS, LOCKS, TENURES, FILES, TABS, WORDS = 8, 50, 2_000, 2_000, 5, 2_000
DIRECTORIES, PARAGRAPH_WORDS, SLEEPERS, KEYSTROKES = 10, 50, 150, 100
OPEN_FILES, SEARCHED_FILES = 30, 5_000
RULES, GUEST_LISTING = 100, "seats/articles.json"
SCALE, HIGHEST_RATIO = 10, 12
# A multiple of the 2 s after which an idle watcher or language server looks again.
WINDOW_S = 4
LIMIT_S = 600
QUERIES, SERF, QUERY_ROUNDS = ("byline", "byline who", "byline locks"), "serf members", 31
COMMANDS = ("why lock-1", "history", "prompt", "status")
ROUTES = ("status", "presence", "locks", "locks/lock-1/why", f"history?limit={BOARD_QUERY['limit']}",
          "notices", "folders", "documents")
# None of them matches a story, so each is tried on every path.
RULE_FORMS = ("*.tmp{}", "/desk-1/private-{}", "(?i)notes-{}*", "**/cache-{}/**")
LONG_PATH = "Articles/2027/politics/city-council/the-budget-and-the-new-ferry-terminal-part-{}/index.md"
LONG_TITLE = "Part {}: " + 3 * "Die Fähre fährt wieder, and the council votes on its budget. " + "東京の予算"
SKIP_HISTORY = """
    INSERT OR REPLACE INTO main.compared
    SELECT ?, number, (SELECT max(id) FROM filled.changes), 0 FROM filled.journal"""

Rows = Iterator[tuple[str, float]]


def server_seconds(pid: int) -> float:
    """Includes the helpers that it has waited for, which the kernel reports only in ticks."""
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return processor_seconds(pid) + (int(fields[13]) + int(fields[14])) / os.sysconf("SC_CLK_TCK")


def cost(work: Callable[[], object], *servers: Any, runs: int = 9, after_s: float = 0.02) -> float:
    """Median milliseconds of the servers and of the programs that `work` runs. It stops after a second."""
    def spent() -> float:
        children = resource.getrusage(resource.RUSAGE_CHILDREN)
        return children.ru_utime + children.ru_stime + sum(server_seconds(one.pid) for one in servers)

    times: list[float] = []
    while len(times) < runs and sum(times) < 1:
        before = spent()
        work()
        time.sleep(after_s)
        times.append(spent() - before)
    return 1000 * statistics.median(times)


def at_rest(*servers: Any, seconds: float = WINDOW_S) -> float:
    return cost(lambda: None, *servers, runs=1, after_s=seconds)


def texts(count: int) -> list[str]:
    """Returns a base and two edits of it. Each changes one word in every fourth paragraph."""
    generator = random.Random(0)
    vocabulary = ["".join(generator.choices("abcdefghiklmnoprstu", k=6)) for _ in range(5_000)]
    paragraphs = [generator.choices(vocabulary, k=PARAGRAPH_WORDS) for _ in range(count // PARAGRAPH_WORDS)]
    return ["\n".join(
        " ".join(["The", "new" if number % 4 == edited else "old", *words[2:]]) + ".\n"
        for number, words in enumerate(paragraphs)) for edited in (None, 0, 2)]


def stories(root: Path, count: int) -> list[Path]:
    return [root / f"desk-{number % DIRECTORIES}" / f"story-{number}.md" for number in range(count)]


def write_stories(files: list[Path]) -> None:
    for file in files:
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text("A story.\n")


def check(is_right: bool, row: str, result: object) -> None:
    if not is_right:
        sys.exit(f"bench: '{row}' has a wrong result:\n{str(result)[:3000]}")


class Trial:
    """A newsroom of one size. Host 1 is measured, and `stack` ends the processes."""

    def __init__(self, scale: int, scratch: Path, stack: contextlib.ExitStack) -> None:
        self.scale, self.scratch, self.stack = scale, scratch, stack
        self.root = scratch / "1" / "Articles"
        self.files = stories(self.root, FILES * scale)
        self.held = self.files[1::DIRECTORIES][:LOCKS * scale // 10]
        self.texts = texts(WORDS * scale)
        self.daemons = newsroom.found(MEMBERS)
        stack.callback(self.stop_daemons)
        self.environment = dict(one.split("=", 1) for one in newsroom.on(1, "env", "-0").split("\0") if one)

    @property
    def daemon(self) -> Any:
        return self.daemons[0].process

    def keep(self, process: Any) -> Any:
        self.stack.callback(process.wait)
        self.stack.callback(process.terminate)
        return process

    def run(self, *command: str | Path, statuses: tuple[int, ...] = (0,)) -> str:
        """Runs a program with the network and variables of host 1. `lab exec` would add its own time."""
        result = newsroom.inside(1, lambda: subprocess.run(
            command, env=self.environment, stdin=subprocess.DEVNULL, capture_output=True, text=True))
        if result.returncode not in statuses:
            sys.exit(f"bench: {command[:3]} exited with {result.returncode}: {result.stderr}{result.stdout}")
        return str(result.stdout)

    def byline(self, *arguments: str | Path) -> float:
        return cost(lambda: self.run("byline", *arguments), self.daemon)

    def stop_daemons(self) -> None:
        for daemon in self.daemons:
            stop(daemon)

    def fill_journal(self) -> None:
        """Gives host 1 a history. The others skip it, because they would refuse its signatures."""
        status = self.daemons[0].ask("/v1/status")
        members = [bytes.fromhex(one["member"]) for one in self.daemons[0].ask("/v1/presence")]
        own, *others = (Path(daemon.socket).with_name("journal.sqlite") for daemon in self.daemons)
        self.stop_daemons()
        tenures = journal.plan(TENURES * self.scale, members, int(1000 * time.time()))
        journal.fill(own.parent, bytes.fromhex(status["newsroom"]), tenures)
        for other in others:
            with contextlib.closing(sqlite3.connect(other)) as database, database:
                database.execute("ATTACH ? AS filled", [str(own)])
                database.execute(SKIP_HISTORY, [bytes.fromhex(status["self"]["member"])])
        self.daemons = [newsroom.Daemon(daemon.number) for daemon in self.daemons]
        newsroom.wait("all see each other", lambda: all(one.present() == MEMBERS for one in self.daemons))
        newsroom.wait("the index is built", lambda: at_rest(self.daemons[0].process, seconds=2) < 40, LIMIT_S)

    def save(self, number: int, text: str) -> Any:
        """Replaces the base with a text in a host's own copy of the folder. Returns that host's watcher."""
        file = self.scratch / str(number) / "Articles" / "report.md"
        byline = functools.partial(newsroom.on, number, "byline")
        (file.parent / ".stfolder").mkdir(parents=True)
        file.write_text(self.texts[0])
        # A file that is newer than the last save would count as made from that save.
        os.utime(file, (1e9, 1e9))
        byline("folder", "add", str(file.parent), "--copy", "--write-ignores")
        watcher = self.keep(newsroom.begin(number, "byline", "folder", "watch"))
        byline("claim", str(file))
        newsroom.wait("the base is kept", lambda: json.loads(byline("versions", str(file), "--json")))
        file.write_text(text)
        revision = hashlib.sha256(text.encode()).hexdigest()[:16]
        newsroom.wait("the save is known", lambda: revision in str(self.daemons[0].ask("/v1/locks")))
        byline("release", str(file))
        newsroom.wait("the lock ends", lambda: self.daemons[0].locks() == 0)
        return watcher

    def prepare(self) -> None:
        self.fill_journal()
        write_stories(self.files)
        self.save(2, self.texts[2]).terminate()
        self.watcher = self.save(1, self.texts[1])
        (self.root / ".download").write_text(self.texts[2])
        (self.root / ".download").rename(self.root / "report.sync-conflict-20260101-120000-ABCDEFG.md")
        self.claim_locks()

    def claim_locks(self) -> None:
        others = [f"lock-{number}" for number in range(LOCKS * self.scale - len(self.held))]
        for index, daemon in enumerate(self.daemons):
            files = [str(file.relative_to(self.root.parent)) for file in self.held if index == 1]
            articles = others[index::MEMBERS] + files
            for start in range(0, len(articles), BATCH):
                Client(daemon.socket).ask("/v1/batch/claim", {"articles": articles[start:start + BATCH]})
        total = LOCKS * self.scale
        newsroom.wait("all know the locks", lambda: all(one.locks() == total for one in self.daemons))
        newsroom.wait("the markers are planted", lambda: all(
            file.with_name(f".{file.name}.swp").exists() for file in self.held))

    def queries(self) -> Rows:
        """Needs a newsroom of its own, because a conflict gives bare `byline` more work."""
        write_stories(self.files)
        self.save(1, self.texts[1])
        self.claim_locks()
        # Serf's start takes 5 s, in which the daemons and the watcher come to rest.
        agents = [self.keep(agent) for agent in contestants.Serf().start(MEMBERS)]
        newsroom.wait("Serf is complete", lambda: self.run(*SERF.split()).count("alive") == MEMBERS)

        def ask(query: str, pattern: str, count: int) -> None:
            shown = self.run(*query.split())
            check(len(re.findall(pattern, shown)) == count, query, shown)

        locks = r"(?m)^(lock-|Articles/)", LOCKS * self.scale
        expected = locks, (r"(?m)^Editor \d", MEMBERS), locks, ("alive", MEMBERS)
        times: dict[str, list[float]] = {query: [] for query in (*QUERIES, SERF)}
        # They take turns, so that a change of the machine's load affects them alike.
        for _ in range(QUERY_ROUNDS):
            for query, (pattern, count) in zip(times, expected, strict=True):
                server = agents[0] if query == SERF else self.daemon
                times[query].append(cost(functools.partial(ask, query, pattern, count), server, runs=1))
        for agent in agents:
            agent.kill()
            agent.wait()
        for query, values in times.items():
            yield query, statistics.median(values)

    def commands(self) -> Rows:
        # Until the daemons and the watcher are at rest.
        time.sleep(WINDOW_S)
        check("byline conflicts" in self.run("byline"), "byline, with a conflict", "it shows none")
        yield "byline, with a conflict", self.byline()
        for command in COMMANDS:
            yield f"byline {command}", self.byline(*command.split())
        yield "byline claim, release", cost(
            lambda: [self.run("byline", verb, "front-page") for verb in ("claim", "release")], self.daemon)
        client = Client(self.daemons[0].socket)
        for path in (*(f"/v1/{route}" for route in ROUTES), "/metrics"):
            yield f"GET {path}", cost(functools.partial(client.ask, path), self.daemon)
        yield "GET /v1/events, snapshot", cost(lambda: stream(self.daemons[0].socket).close(), self.daemon)

    def documents(self) -> Rows:
        base, own, other = (self.scratch / name for name in ("base.md", "own.md", "other.md"))
        for file, text in zip((base, own, other), self.texts, strict=True):
            file.write_text(text)
        yield "byline diff", self.byline("diff", self.root / "report.md", other)
        # With --json it changes nothing, and fails if the texts cannot be merged.
        yield "byline merge", self.byline("merge", self.root / "report.md", "--json")
        yield "  git merge-file", cost(lambda: self.run("git", "merge-file", "--stdout", own, base, other))
        yield "byline folder id, all paths", self.byline("folder", "id", *self.files)

    def watching(self) -> Rows:
        for _ in range(SLEEPERS):
            self.keep(subprocess.Popen(["sleep", str(LIMIT_S)]))
        servers = self.watcher, self.daemon
        yield f"watcher at rest, {WINDOW_S} s", at_rest(*servers)
        yield f"watcher at work, {WINDOW_S} s", cost(
            lambda: self.run("grep", "story", *self.held), *servers, runs=1, after_s=WINDOW_S)

    def editing(self) -> Rows:
        self.watcher.terminate()
        self.watcher.wait()
        # Only on a share does the language server look for others' markers.
        self.run("byline", "folder", "add", self.root, "--share")
        tabs = self.files[::DIRECTORIES][:TABS * self.scale]
        # Only the edited document grows, or opening the tabs would be a hundred times the work.
        tabs[0].write_text(self.texts[0])
        server = Server([newsroom.LAB, "exec", "1", "byline", "lsp"])
        servers = self.keep(server.process), self.daemon
        document = {"textDocument": {"uri": tabs[0].as_uri()}}
        server.request("initialize", {})

        def open_tabs() -> None:
            for file in tabs:
                opened = {"uri": file.as_uri(), "text": file.read_text()}
                server.send("textDocument/didOpen", {"textDocument": opened})
            server.request("textDocument/codeAction", document)

        def type_text() -> None:
            for column in range(KEYSTROKES):
                place = {"line": 0, "character": column}
                change = {"range": {"start": place, "end": place}, "text": "y"}
                server.send("textDocument/didChange", {**document, "contentChanges": [change]})
            server.request("textDocument/codeAction", document)

        yield "lsp opens the tabs", cost(open_tabs, *servers, runs=1, after_s=1)
        yield f"lsp at rest, {WINDOW_S} s", at_rest(*servers)
        yield f"lsp at work, {KEYSTROKES} keystrokes", cost(type_text, *servers, runs=1, after_s=1)
        newsroom.wait("typing claims the file", lambda: self.daemons[0].locks() == LOCKS * self.scale + 1)

    def ask_about_all(self, article: str, verb: str) -> None:
        """The members take turns to claim or release the articles, whose ids have a number in `article`."""
        for number in range(LOCKS * self.scale):
            body = {"title": LONG_TITLE.format(number)} if verb == "claim" else {}
            path = f"/v1/locks/{quote(article.format(number), safe='')}/{verb}"
            self.daemons[number % MEMBERS].ask(path, body)
        total = LOCKS * self.scale if verb == "claim" else 0
        newsroom.wait("all know the locks", lambda: all(one.locks() == total for one in self.daemons))
        newsroom.wait("the daemon is at rest", lambda: at_rest(self.daemon, seconds=2) < 40)

    def table(self, query: str, row: str) -> float:
        """Times a query on a terminal, where its table is fitted. `row` is a pattern that each row has."""
        def show() -> None:
            lines = newsroom.inside(1, lambda: terminal.run(query.split(), self.environment))
            shown = "\n".join(lines)
            hidden = sum(map(int, re.findall(r"and (\d+) more: see `byline locks`", shown)))
            expected = MEMBERS if query == "byline who" else LOCKS * self.scale
            is_complete = len(re.findall(row, shown)) + hidden == expected
            check(is_complete and max(map(len, lines)) <= terminal.COLUMNS, query, shown)

        return cost(show, self.daemon)

    def tables(self) -> Rows:
        # Short ids first, because a long path leaves no room for a title.
        self.ask_about_all("story-{}", "claim")
        yield "byline locks, long titles", self.table("byline locks", r"story-(\d+) .* Part \1:.*…")
        self.ask_about_all("story-{}", "release")
        self.ask_about_all(LONG_PATH, "claim")
        for query in QUERIES:
            yield f"{query}, long paths", self.table(query, r"part-\d+/index\.md")

    def listing(self, files: int, rules: int) -> float:
        """The time of a new watcher until it has written the guests' list, which filters every file."""
        root = Path(tempfile.mkdtemp(dir=self.scratch), "Stories")
        paths = stories(root, files)
        write_stories(paths)
        (root / ".stfolder").mkdir()
        lines = [RULE_FORMS[number % len(RULE_FORMS)].format(number) for number in range(rules - 1)]
        (root / ".stignore").write_text("\n".join([*lines, "/desk-0\n"]))
        self.run("byline", "folder", "add", root, "--copy", "--write-ignores")
        listing = Path(self.environment["BYLINE_HOME"], GUEST_LISTING)
        listing.parent.mkdir(mode=0o700, exist_ok=True)
        expected = {str(path.relative_to(root.parent)) for path in paths if path.parent.name != "desk-0"}
        times = []
        for _ in range(3):
            watcher = self.keep(newsroom.inside(1, lambda: subprocess.Popen(
                ["byline", "folder", "watch"], env=self.environment, stdout=subprocess.DEVNULL)))
            newsroom.wait("the files are listed", listing.exists, pause=0.01)
            times.append(processor_seconds(watcher.pid))
            watcher.terminate()
            watcher.wait()
            listed = set(json.loads(listing.read_text()))
            check(listed == expected, "listing", f"{len(listed)} files, instead of {len(expected)}")
            listing.unlink()
        self.run("byline", "folder", "remove", root)
        return 1000 * statistics.median(times)

    def listings(self) -> Rows:
        yield "listing, more files, 1 rule", self.listing(FILES * self.scale, 1)
        yield f"listing, more files, {RULES} rules", self.listing(FILES * self.scale, RULES)
        yield f"listing, {FILES:,} files, more rules", self.listing(FILES, RULES * self.scale)

    def opening(self) -> Rows:
        """One Vim opens many files. The last row is the time that passes, which includes Vim's own."""
        write_stories(self.files)
        (self.root / ".stfolder").mkdir()
        self.run("byline", "folder", "add", self.root, "--copy", "--write-ignores")
        watcher = self.keep(newsroom.begin(1, "byline", "folder", "watch"))
        newsroom.wait("the watcher is ready", lambda: len(self.files) in [
            folder["fileCount"] for folder in self.daemons[0].ask("/v1/folders")["folders"]])
        files = self.files[:OPEN_FILES * self.scale]
        time.sleep(WINDOW_S)
        pids = {"watcher": watcher.pid, "daemon": self.daemon.pid}
        before = {name: server_seconds(pid) for name, pid in pids.items()}
        with open_in_vim(self.daemons[1], files) as waited:
            time.sleep(1)
            for name, pid in pids.items():
                yield f"open files, {name} claims", 1000 * (server_seconds(pid) - before[name])
            yield f"open files, watcher at rest, {WINDOW_S} s", at_rest(watcher)
        yield "open files, wait for all locks", waited
        watcher.terminate()
        watcher.wait()

    def typed_names(self) -> Rows:
        """No file has the timed name, so each command searches the folder and then goes on."""
        files = stories(self.root, SEARCHED_FILES * self.scale)
        write_stories(files)
        newsroom.wait("the daemon is at rest", lambda: at_rest(self.daemon, seconds=2) < 40)
        # The name of a file is refused, with status 64 and no output, only after a complete search.
        if self.run("byline", "why", files[0].name, statuses=(0, 64)):
            print(f"note: the search for a typed name gives up among {len(files):,} files", flush=True)
        for verb in ("why", "claim"):
            yield f"byline {verb}, typed name", self.byline(verb, "ferry.md")


@contextlib.contextmanager
def new_trial(scale: int) -> Iterator[Trial]:
    with contextlib.ExitStack() as stack:
        scratch = stack.enter_context(tempfile.TemporaryDirectory(prefix="byline-bench-", dir="/var/tmp"))
        stack.callback(newsroom.lab, "down")
        newsroom.lab("up", str(MEMBERS))
        yield Trial(scale, Path(scratch).resolve(), stack)


def measure(scale: int) -> dict[str, float]:
    signal.alarm(LIMIT_S)
    with new_trial(scale) as trial:
        rows = [*trial.queries()]
    with new_trial(scale) as trial:
        trial.prepare()
        rows += [*trial.commands(), *trial.documents(), *trial.watching(), *trial.editing()]
    with new_trial(scale) as trial:
        rows += [*trial.tables(), *trial.listings()]
    with new_trial(scale) as trial:
        return dict([*rows, *trial.opening(), *trial.typed_names()])


def bench(chosen: argparse.Namespace) -> None:
    signal.signal(signal.SIGALRM, lambda *_: sys.exit(f"bench: one size took over {LIMIT_S} s"))
    print(f"usual size: {MEMBERS} members, {LOCKS} locks, {TENURES:,} tenures, {FILES:,} files, {TABS} tabs, "
          f"{WORDS:,} words, {RULES} ignore rules, {OPEN_FILES} open files, "
          f"{SEARCHED_FILES:,} files for a typed name", flush=True)
    usual, large = measure(1), measure(SCALE)
    print(f"{'processor time, ms':34}{'usual':>9}{f'{SCALE} times':>10}{'ratio':>7}")
    for name, first in usual.items():
        ratio = large[name] / first
        flag = f"  ABOVE {HIGHEST_RATIO}" if ratio > HIGHEST_RATIO else ""
        print(f"{name:34}{first:9.1f}{large[name]:10.1f}{ratio:7.1f}{flag}")
    print(f"\nas a multiple of `{SERF}`")
    for name in QUERIES:
        print(f"{name:34}{usual[name] / usual[SERF]:9.2f}{large[name] / large[SERF]:10.2f}")
