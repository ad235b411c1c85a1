"""Byline keeps private what the real Syncthing and git ignore. Set BYLINE_SEED to generate other lists."""

import http.client
import json
import os
import random
import shutil
import socket
import subprocess
import unicodedata
import urllib.parse
from pathlib import Path

import pytest
from editor_programs import SYNCTHING_2, VIM
from kit import NotYet, eventually, start
from syncthing import SYNCTHING_WITHOUT_PEERS
from tools import needs

pytestmark = needs("vim", "git", "syncthing")
both_versions = pytest.mark.parametrize(
    "program", ["syncthing", pytest.param(SYNCTHING_2, marks=needs(SYNCTHING_2))], ids=["debian", "newer"]
)

FIRST_SEED = int(os.environ.get("BYLINE_SEED", 1))
DIRECTORIES = ["drafts", "Drafts", "sport", "a", "b", "old news", "Köln"]
FILES = ["a.md", "b.md", "ab.md", "A.MD", "notes.txt", "2027.csv", "#1.md", "[x].md", "ü.md", "Ü.md", "draft"]
PREFIXES = ["", "", "", "", "", "(?i)", "(?i)", "(?d)", "(?d)(?i)", "!", "!", "!(?i)", "(?i)!"]


class Syncthing:
    """A Syncthing without peers in a host of the lab. Only its socket reaches the test."""

    def __init__(self, host, program, folders):
        home = host.scratch / "syncthing"
        home.mkdir()
        self.socket = home / "api.sock"
        listed = "".join(f'<folder id="{one.name}" path="{one}" type="sendreceive"/>' for one in folders)
        (home / "config.xml").write_text(SYNCTHING_WITHOUT_PEERS.format(folders=listed, socket=self.socket))
        command = program, "serve", "--home", home, "--no-browser", "--no-restart"
        host.spawn("syncthing", "env", "STNOUPGRADE=1", "STMONITORED=1", *command)
        eventually("Syncthing answers", lambda: self.ask("GET", "system/ping")[0] == 200, 60)

    def ask(self, method, route, **query):
        connection = http.client.HTTPConnection("localhost")
        with socket.socket(socket.AF_UNIX) as connection.sock:
            connection.sock.settimeout(60)
            if connection.sock.connect_ex(str(self.socket)):
                raise NotYet("its socket is closed")
            path = f"/rest/{route}?{urllib.parse.urlencode(query)}"
            connection.request(method, path, headers={"X-API-Key": "test"})
            response = connection.getresponse()
            return response.status, response.read().decode()

    def carried(self, folder, paths):
        """Scans a folder, and returns the paths that Syncthing shares, or None if it refuses the list."""
        def carries(path):
            status, text = self.ask("GET", "db/file", folder=folder.name, file=path)
            assert status in (200, 404), text
            return status == 200 and not json.loads(text)["local"]["invalid"]

        def has_started():
            status, text = self.ask("GET", "db/status", folder=folder.name)
            return status == 200 and json.loads(text)["state"] in ("idle", "error")

        eventually(f"Syncthing has started {folder.name}", has_started, 60)
        if json.loads(self.ask("GET", "db/ignores", folder=folder.name)[1]).get("error"):
            return None
        assert self.ask("POST", "db/scan", folder=folder.name) == (200, "")
        return set(filter(carries, paths))


class Sample:
    """A synced folder with random files and a random ignore list."""

    def __init__(self, root, generator, may_be_doubtful):
        self.root, self.random = root, generator
        self.paths = {self.make_path() for _ in range(16)}
        # `is_exact` is false if Byline may claim more files than Syncthing shares.
        self.is_exact, self.has_class = not may_be_doubtful, False
        self.lines = [self.make_pattern(may_be_doubtful) for _ in range(generator.randint(2, 5))]
        # An exception matters only before a pattern that also matches.
        if any("!" in line for line in self.lines):
            self.lines.append(generator.choice(["*", "*.md", "/*/*"]))

    def make_path(self):
        directories = self.random.choices(DIRECTORIES, k=self.random.randint(0, 2))
        return "/".join([*directories, self.random.choice(FILES)])

    def make_part(self, name, may_be_doubtful):
        """Returns a pattern that resembles one name of a path."""
        first, rest = name[0], name[1:]
        if first in "[#":
            return self.random.choice([name.replace("[", r"\[").replace("]", r"\]"), f"*{name[-3:]}"])
        plain = [name, name, name, "*", f"{first}*", f"*{name[-1]}", f"**{name[-1]}", f"{{{name},sport}}"]
        classes = [f"?{rest}", f"[{first}z]{rest}", f"[a-d]{rest}", f"[!a]{rest}"]
        doubtful = [
            f"{first}***", f"[a-cx-z]{rest}", f"[^a]{rest}", f"{{{first}*,b}}", f"{first}**{name[-1]}",
            f"[{name}", unicodedata.normalize("NFD", name),
        ]
        part = self.random.choice(plain * 2 + classes + doubtful * may_be_doubtful)
        self.has_class |= part in classes
        return part

    def make_pattern(self, may_be_doubtful):
        """Derives it from a file's path, because a random one would rarely match."""
        choose = self.random.choice
        names = choose(sorted(self.paths)).split("/")
        first, last = sorted(self.random.choices(range(len(names)), k=2))
        body = choose(["/", "/", "/", "/**/"]).join(
            self.make_part(name, may_be_doubtful) for name in names[first:last + 1]
        )
        prefix, ending = choose(PREFIXES), choose(["", "", "/", "/**"]) if last < len(names) - 1 else ""
        is_unclear = not body.isascii() and any(character in body for character in "?[{")
        # As in `a/**/b` and the path `a/b`, the texts before and after the stars may overlap.
        may_overlap = "**" in body[1:]
        # Syncthing 2 may skip an ignored directory although an exception names its contents.
        may_be_skipped = "!" in prefix and ending
        if is_unclear or may_overlap or may_be_skipped:
            self.is_exact = False
        beginning = choose(["", "", "/", "**/", "*/"])
        if body.startswith("**"):
            beginning = ""
        return prefix + beginning + (body.swapcase() if "(?i)" in prefix else body) + ending

    def write(self):
        make_folder(self.root, dict.fromkeys(self.paths, "Text.\n"))
        included = self.random.choice([0, 0, 1, 2])
        (self.root / ".shared-rules").write_text("".join(f"{line}\n" for line in self.lines[:included]))
        lines = ["// A comment", "#include .shared-rules", "", *self.lines[included:]]
        (self.root / ".stignore").write_text(self.random.choice(["\n", "\r\n", " \n"]).join(lines))

    def faults(self, verb, articles, carried):
        """Compares the articles that Byline has claimed or listed with the paths that Syncthing shares."""
        found = {path for path in self.paths if f"{self.root.name}/{path}" in articles}
        certain = {path for path in self.paths if self.is_exact and (path.isascii() or not self.has_class)}
        missed = [f"{self.lines}: {path} is shared, but not {verb}" for path in carried - found]
        return missed + [f"{self.lines}: {path} is private, but {verb}" for path in certain & found - carried]


def write_files(root, texts):
    for path, text in texts.items():
        (root / path).parent.mkdir(parents=True, exist_ok=True)
        (root / path).write_text(text)


def make_folder(root, texts):
    (root / ".stfolder").mkdir(parents=True)
    write_files(root, {".byline": f"{root.name}\n", **texts})


@pytest.fixture
def desk(lab):
    """Ada's machine, which is the newsroom's only one."""
    (host,) = lab.up(1)
    lab.found("Ada")
    host.furnish().start_daemon()
    return host


def watch(desk, roots):
    """Adds the folders, and returns the articles that the watcher lists."""
    def reports():
        folders = desk.get("folders")["folders"]
        return [one["state"] for one in folders] == ["watched"] * len(roots) and folders

    for root in roots:
        desk.output("folder", "add", root, "--copy", "--markers-excluded")
    with (desk.directory / "watcher.log").open("w") as log:
        desk.start("folder", "watch", stdout=log, stderr=log)
    return {file["article"] for one in eventually("all are watched", reports, 60) for file in one["files"]}


def open_in_vim(desk, files):
    command = [*VIM.split(), "--not-a-term", "-c", "set hidden | silent argdo edit", *files]
    vim = start(command, env=desk.environment, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL)
    swap_files = [file.with_name(f".{file.name}.swp") for file in files]
    eventually("all are open", lambda: all(map(Path.exists, swap_files)), 60)
    return vim


def claim_by_opening(desk, groups):
    """Opens each group of files in a Vim, closes them, and returns the articles that the watcher claimed."""
    programs = [open_in_vim(desk, files) for files in groups]
    # The watcher claims in passes, in any order. It claims the second of these files after a whole pass.
    for name in ("first.md", "second.md"):
        (desk.folder / name).write_text("Text.\n")
        programs.append(open_in_vim(desk, [desk.folder / name]))
        eventually(f"{name} is claimed", lambda name=name: desk.lock(f"Articles/{name}"), 60)
    claimed = {lock["article"] for lock in desk.get("locks")}
    for vim in programs:
        vim.communicate(b":qall\n", timeout=60)
    eventually("all are released", lambda: not desk.get("locks"), 60)
    return claimed


@both_versions
@pytest.mark.parametrize("seed", range(FIRST_SEED, FIRST_SEED + 3))
def test_the_files_that_syncthing_shares_are_claimed_and_listed_and_the_others_are_not(desk, program, seed):
    generator = random.Random(seed)
    # With Articles, that is as many folders as a machine can have.
    samples = [Sample(desk.scratch / f"F{number}", generator, number >= 11) for number in range(15)]
    for sample in samples:
        sample.write()
    syncthing = Syncthing(desk, program, [sample.root for sample in samples])
    carried = {sample: syncthing.carried(sample.root, sample.paths) for sample in samples}
    accepted = [sample for sample in samples if carried[sample] is not None]
    assert len(accepted) >= 11, "only a doubtful list may be refused"

    listed = watch(desk, [desk.folder, *(one.root for one in accepted)])
    # Each open file takes one of the daemon's sessions, whose number is limited.
    groups = [[one.root / path for path in one.paths] for one in accepted]
    claimed = claim_by_opening(desk, groups[:5]) | claim_by_opening(desk, groups[5:10])
    claimed |= claim_by_opening(desk, groups[10:])
    faults = []
    for one in accepted:
        faults += one.faults("listed", listed, carried[one]) + one.faults("claimed", claimed, carried[one])
    assert not faults, "\n".join(faults)


@both_versions
def test_a_version_of_a_file_that_syncthing_leaves_out_is_not_restored_to_a_shared_place(desk, program):
    root = desk.scratch / "Synced"
    # A restored version has another name than its file, and the directory `sources` will be deleted.
    rules = {"notes.md": "/notes.md", "sources/mia.md": "/sources", "Diary.md": "(?i)/diary.md"}
    # Byline cannot know what Syncthing makes of this pattern.
    rules["plan-a.md"] = "/plan-{a,[bc]}.md"
    make_folder(root, {".stignore": "\n".join(rules.values()), "story.md": "", **dict.fromkeys(rules, "")})
    desk.output("folder", "add", root, "--copy", "--markers-excluded")
    syncthing = Syncthing(desk, program, [root])
    assert syncthing.carried(root, ["story.md", *rules]) == {"story.md"}

    def restore(path):
        (version,) = [one for one in desk.byline("versions", f"Synced/{path}") if one["reason"] == "saved"]
        restored = Path(desk.byline("restore", f"Synced/{path}", version["revision"])["path"])
        assert restored.read_text() == f"The text of {path}\n"
        return restored

    for path in ("story.md", *rules):
        desk.output("edit", root / path, "--", "sh", "-c", 'echo "The text of $0" >"$1"', path, root / path)
    shutil.rmtree(root / "sources")
    private, public = list(map(restore, rules)), restore("story.md")
    present = [str(file.relative_to(root)) for file in root.rglob("*.md")]
    assert syncthing.carried(root, present) == {"story.md", public.name}
    assert {file.parent for file in private} == {Path(desk.environment["HOME"])}


def make_stories(desk, names):
    """Returns the folder Stories. Its parent is free to become a tool's root."""
    folder = desk.scratch / "Documents/Stories"
    write_files(folder, {".byline": "Stories\n", **dict.fromkeys(names, "Text.\n")})
    return folder


def listed_and_claimed(desk, folder, names):
    """Returns those of the files that the watcher lists, and those that it claims when Vim opens them."""
    listed = watch(desk, [desk.folder, folder])
    claimed = claim_by_opening(desk, [[folder / name for name in names]])
    return [[name for name in names if f"Stories/{name}" in articles] for articles in (listed, claimed)]


@pytest.mark.parametrize("rules, names, carried, public", [
    ("sources.md !/Stories/ *", ["story.md", "sources.md"], ["story.md"], ["story.md"]),
    ("sources.md", ["sources.md"], [], []),
    # Syncthing takes none of the documents, so they must travel in another way.
    ("Stories/", ["story.md", "sources.md"], [], ["story.md", "sources.md"]),
], ids=["only this folder", "only a private document", "not this folder"])
def test_a_list_above_the_folder_counts_unless_syncthing_takes_nothing(desk, rules, names, carried, public):
    folder = make_stories(desk, names)
    root = folder.parent
    (root / ".stfolder").mkdir()
    (root / ".stignore").write_text("\n".join(rules.split()))
    shared = Syncthing(desk, "syncthing", [root]).carried(root, [f"Stories/{name}" for name in names])
    assert shared == {f"Stories/{name}" for name in carried}
    assert listed_and_claimed(desk, folder, names) == [public, public]


def test_the_ignore_rules_of_a_new_git_repository_count_before_its_first_commit(desk):
    names = ["story.md", "sources.md"]
    folder = make_stories(desk, names)
    (folder / ".gitignore").write_text("sources.md\n")
    desk.execute("git", "init", "--quiet", folder)
    assert listed_and_claimed(desk, folder, names) == [["story.md"], ["story.md"]]


@pytest.mark.parametrize("archived", [0, 20_000], ids=["small", "large"])
@pytest.mark.parametrize("tool", ["syncthing", "git"])
def test_a_folder_that_travels_by_rsync_gets_locks_in_a_home_whose_backup_omits_it(desk, tool, archived):
    names = ["story.md", "sport/derby.md"]
    folder = make_stories(desk, names)
    write_files(folder, {f"archive/{number % 100}/{number}.md": "" for number in range(archived)})
    home = folder.parent
    (home / "letter.md").write_text("Text.\n")
    if tool == "git":
        (home / ".gitignore").write_text("*\n!/letter.md\n")
        desk.shell(f"cd {home}; git init --quiet; git add letter.md")
    else:
        (home / ".stfolder").mkdir()
        (home / ".stignore").write_text("!/letter.md\n*\n")
        assert Syncthing(desk, tool, [home]).carried(home, ["letter.md", "Stories/story.md"]) == {"letter.md"}
    _, claimed = listed_and_claimed(desk, folder, names)
    assert claimed == names


@pytest.mark.parametrize("is_claimed", [False, True], ids=["free", "claimed"])
def test_the_versions_of_a_private_draft_do_not_follow_it_among_the_shared_articles(desk, is_claimed):
    root = desk.scratch / "Synced"
    make_folder(root, {".stignore": "/drafts\n", "drafts/mayor.md": "", "desk/ferry.md": ""})
    watch(desk, [root])
    syncthing = Syncthing(desk, "syncthing", [root])

    def save(path, text):
        desk.output("edit", root / path, "--", "sh", "-c", 'echo "$0" >"$1"', text, root / path)

    def restore_all(path):
        """Returns the text of each restored version by its path."""
        result = desk.run("versions", f"Synced/{path}", "--json")
        revisions = {one["revision"] for one in json.loads(result.stdout)} if result.returncode == 0 else ()
        files = [Path(desk.byline("restore", f"Synced/{path}", one)["path"]) for one in revisions]
        return {file: file.read_text() for file in files}

    secret = "Mia Holm of the mayor's office says so."
    for text in (secret, "A source says so."):
        save("drafts/mayor.md", text)
    save("desk/ferry.md", "The ferry is late.")
    if is_claimed:
        desk.output("claim", root / "drafts/mayor.md")
    (root / "drafts/mayor.md").rename(root / "mayor.md")
    (root / "desk/ferry.md").rename(root / "ferry.md")

    # Versions follow the ordinary move, which was the later one.
    ordinary = eventually("the ferry's versions follow it", lambda: restore_all("ferry.md"))
    assert {file.parent for file in ordinary} == {root}
    if is_claimed:
        eventually("the lock follows the draft", lambda: desk.lock("Synced/mayor.md"))
    restore_all("mayor.md")
    present = [str(file.relative_to(root)) for file in root.rglob("*.md")]
    assert not [path for path in syncthing.carried(root, present) if secret in (root / path).read_text()]
    (private,) = [file for file, text in restore_all("drafts/mayor.md").items() if secret in text]
    assert private.parent == Path(desk.environment["HOME"])
