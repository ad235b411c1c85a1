"""Tells a file manager which of its files are held. It ends when its standard input closes.

Each input line is a JSON array of [VERB, URI] pairs. VERB is "follow", or one of a badge's actions.
Each output line is {"badges": {URI: {text, emblem, actions: {VERB: LABEL}}}}, with all followed files that
are held, or {"answer": SENTENCE}, with the result of an action.
"""

import contextlib
import dataclasses
import http.client
import itertools
import json
import os
import queue
import re
import shutil
import socket
import subprocess
import sys
import threading
import time
import unicodedata
import urllib.parse
from pathlib import Path
from typing import Any

from badges import Newsroom, badge, request_of
from languages import set_language, t

# The event stream has a heartbeat every second.
TIMEOUT_SECONDS = 5
# A take-over first gives the holder 5 seconds to save.
ACTION_SECONDS = 15
RETRY_SECONDS = 1
# A burst of events causes one refresh in this time.
REFRESH_SECONDS = 0.2
COMMAND_SECONDS = 30
PATHS_PER_COMMAND = 200
# Well within the rules for ids: a name of this form and size is never escaped or shortened.
PLAIN_NAME = re.compile(r"[\w .,()'&+-]*\w")
PLAIN_ID_BYTES = 200
UNDECODED_BYTE = re.compile("[\udc80-\udcff]")
DAEMON_ERRORS = (OSError, http.client.HTTPException, ValueError)


class DaemonConnection(http.client.HTTPConnection):
    def __init__(self, timeout: float = TIMEOUT_SECONDS) -> None:
        super().__init__("localhost", timeout=timeout)

    def connect(self) -> None:
        state = Path(os.environ.get("XDG_STATE_HOME", ""))
        default = (state if state.is_absolute() else Path.home() / ".local/state") / "byline"
        self.sock = socket.socket(socket.AF_UNIX)
        self.sock.settimeout(self.timeout)
        self.sock.connect(f"{os.environ.get('BYLINE_HOME') or default}/byline.sock")


def request(path: str, body: str | None = None) -> Any:
    with contextlib.closing(DaemonConnection(ACTION_SECONDS if body else TIMEOUT_SECONDS)) as connection:
        connection.request("POST" if body else "GET", path, body)
        response = connection.getresponse()
        if not body and response.status != http.client.OK:
            raise http.client.HTTPException(response.reason)
        return json.load(response)


def folder_ids(paths: list[Path]) -> list[str]:
    """Returns each path's article id, or "" outside a folder."""
    # A desktop's PATH may lack the directory of `scripts/install --user`.
    program = shutil.which("byline") or Path.home() / ".local/bin/byline"
    ids = []
    for start in range(0, len(paths), PATHS_PER_COMMAND):
        ids += subprocess.check_output(
            [program, "folder", "id", *paths[start:start + PATHS_PER_COMMAND]],
            stdin=subprocess.DEVNULL, encoding="utf-8", timeout=COMMAND_SECONDS).splitlines()
    return ids


def may_be_article(path: Path) -> bool:
    return any(os.path.isfile(parent / ".byline") for parent in Path(os.path.realpath(path)).parents)


def articles_in(directory: Path, names: set[str]) -> dict[str, str]:
    """Returns the article ids of files by name.

    `byline folder id` decides, but is asked only once for all plain names: on SMB it lists the directory
    for each path.
    """
    # A name that is not UTF-8 has no id, and would fail the command for all others.
    names = {name for name in names if not UNDECODED_BYTE.search(name)}
    sample = directory / "byline-sample"
    sample_id = folder_ids([sample])[0] if may_be_article(sample) else ""
    links = names & {entry.name for entry in os.scandir(directory) if entry.is_symlink()}
    unusual = [name for name in links if may_be_article(directory / name)]
    articles = {}
    for name in names - links if sample_id else ():
        article = unicodedata.normalize("NFC", sample_id.removesuffix(sample.name) + name)
        is_plain = PLAIN_NAME.fullmatch(name) and len(article.encode()) < PLAIN_ID_BYTES
        if is_plain and sample_id.endswith(sample.name):
            articles[name] = article
        else:
            unusual.append(name)
    return articles | dict(zip(unusual, folder_ids([directory / name for name in unusual]), strict=True))


class Feed:
    """Joins files and locks. Each has its own thread, so a hung share or daemon does not stop the other."""

    def __init__(self) -> None:
        self.unresolved: queue.Queue[list[str]] = queue.Queue()
        self.has_articles = threading.Event()
        self.is_outdated = threading.Event()
        # Guards the fields below, and standard output.
        self.mutex = threading.Lock()
        self.articles: dict[str, str] = {}
        self.newsroom = Newsroom()
        self.published: dict[str, dict[str, object]] = {}

    def publish(self) -> None:
        badges = {
            uri: badge(article, self.newsroom)
            for uri, article in self.articles.items() if article in self.newsroom.locks
        }
        if badges != self.published:
            self.published = badges
            print(json.dumps({"badges": badges}), flush=True)

    def follow_files(self) -> None:
        while True:
            uris = set(self.unresolved.get())
            while not self.unresolved.empty():
                uris.update(self.unresolved.get())
            for directory, group in itertools.groupby(sorted(uris, key=os.path.dirname), os.path.dirname):
                # The directory may be gone, or its .byline invalid; `byline folder list` reports that.
                with contextlib.suppress(OSError, subprocess.SubprocessError, ValueError):
                    self.resolve(path_of(directory), {path_of(uri).name: uri for uri in group})

    def resolve(self, directory: Path, uris_by_name: dict[str, str]) -> None:
        found = articles_in(directory, set(uris_by_name))
        with self.mutex:
            for name, uri in uris_by_name.items():
                if found.get(name):
                    self.articles[uri] = found[name]
                    self.has_articles.set()
                else:
                    self.articles.pop(uri, None)
            self.publish()

    def follow_events(self) -> None:
        """Requests a refresh after any event, and so needs no rules for applying events."""
        self.has_articles.wait()
        while True:
            with contextlib.suppress(*DAEMON_ERRORS), contextlib.closing(DaemonConnection()) as connection:
                connection.request("GET", "/v1/events", headers={"Accept": "text/event-stream; heartbeat=1"})
                for line in connection.getresponse():
                    if line.startswith(b"data:") or not self.newsroom.status:
                        self.is_outdated.set()
            self.is_outdated.set()
            time.sleep(RETRY_SECONDS)

    def follow_locks(self) -> None:
        while self.is_outdated.wait():
            self.is_outdated.clear()
            newsroom = dataclasses.replace(self.newsroom, status={})
            with contextlib.suppress(*DAEMON_ERRORS):
                newsroom = Newsroom.of(request("/v1/locks"), request("/v1/presence"), request("/v1/status"))
                set_language(newsroom.status.get("language"))
            with self.mutex:
                self.newsroom = newsroom
                self.publish()
            time.sleep(REFRESH_SECONDS)

    def perform(self, action: str, article: str) -> None:
        try:
            if offered := request_of(action, article, self.newsroom):
                verb, body = offered
                answer = request(f"/v1/locks/{urllib.parse.quote(article, safe='')}/{verb}", json.dumps(body))
                text = answer.get("editorText") or answer.get("text") or answer["detail"]
            else:
                text = t("The lock has changed, so nothing was done. Open the menu again.")
        except DAEMON_ERRORS:
            text = t("Byline did not answer. Choose Byline in the application menu to find out why.")
        with self.mutex:
            print(json.dumps({"answer": text}), flush=True)


def path_of(uri: str) -> Path:
    return Path(os.fsdecode(urllib.parse.unquote_to_bytes(uri.removeprefix("file://"))))


def main() -> None:
    feed = Feed()
    for follow in (feed.follow_files, feed.follow_events, feed.follow_locks):
        threading.Thread(target=follow, daemon=True).start()
    for line in sys.stdin:
        requests = json.loads(line)
        feed.unresolved.put([uri for verb, uri in requests if verb == "follow"])
        for verb, uri in requests:
            if verb != "follow" and (article := feed.articles.get(uri)):
                threading.Thread(target=feed.perform, args=(verb, article), daemon=True).start()


if __name__ == "__main__":
    main()
