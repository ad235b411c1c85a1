"""Builds the programs of this tree and of earlier commits."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

from kit import ROOT, Failure

PROGRAMS = ("byline", "bylined")
CACHE = ROOT / ".build" / "commits"
# As the plain build is made. 0.21.0 has no debug build.
BUILD = ["bash", "-c", 'source "$0" && build_wrapped "$PWD/.build/plain" "$@"', str(ROOT / "scripts/lib.sh")]


def resolve(name: str) -> str:
    """Returns the full id of a commit."""
    found = subprocess.run(
        ["git", "-C", ROOT, "rev-parse", "--verify", "--quiet", "--end-of-options", f"{name}^{{commit}}"],
        stdout=subprocess.PIPE, text=True)
    if found.returncode != 0:
        raise Failure(f"'{name}' is not a commit of this repository: see `git log`, or fetch the history "
                      "with `git fetch --unshallow`")
    return found.stdout.strip()


def checked(directory: Path) -> Path:
    """Returns the absolute path of a directory that has both programs."""
    for program in PROGRAMS:
        if not os.access(directory / program, os.X_OK):
            raise Failure(f"{directory} has no program {program}: name a directory with byline and bylined")
    return directory.absolute()


def of_this_tree() -> Path:
    """Returns BYLINE_BIN, or else the test build."""
    if chosen := os.environ.get("BYLINE_BIN"):
        return Path(chosen)
    script = """source scripts/lib.sh
        for product; do build_tested --quiet --product "$product" >&2; done
        build_tested --show-bin-path"""
    return Path(build("this tree", ["bash", "-euc", script, "mixed-versions", *PROGRAMS], ROOT))


def of_commit(commit: str) -> Path:
    """Returns the directory with the commit's programs, and builds them unless they are cached."""
    programs = CACHE / commit
    if programs.is_dir():
        return programs
    # All commits are built in one place, so that they share the compiled dependencies.
    checkout = CACHE / "checkout"
    export(commit, checkout)
    for program in PROGRAMS:
        build(f"{program} of {commit[:7]}", [*BUILD, "--quiet", "--product", program], checkout)
    unfinished = CACHE / "unfinished"
    unfinished.mkdir(exist_ok=True)
    for program in PROGRAMS:
        shutil.copy(checkout / ".build/plain/release" / program, unfinished)
    return unfinished.rename(programs)


def export(commit: str, checkout: Path) -> None:
    """Replaces the files in `checkout` with the commit's, and keeps its build directory."""
    checkout.mkdir(parents=True, exist_ok=True)
    for entry in checkout.iterdir():
        if not entry.is_dir():
            entry.unlink()
        elif entry.name != ".build":
            shutil.rmtree(entry)
    archive = subprocess.run(["git", "-C", ROOT, "archive", commit], stdout=subprocess.PIPE, check=True)
    subprocess.run(["tar", "-x", "-C", checkout], input=archive.stdout, check=True)


def build(what: str, command: list[str], directory: Path) -> str:
    """Runs a build command, and returns its output."""
    print(f"mixed-versions: building {what}", file=sys.stderr)
    result = subprocess.run(command, cwd=directory, stdout=subprocess.PIPE, text=True)
    if result.returncode != 0:
        print(result.stdout, end="", file=sys.stderr)
        raise Failure(f"{what} does not build: see the errors above, and run scripts/bootstrap")
    return result.stdout.strip()
