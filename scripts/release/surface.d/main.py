"""Freezes the surface of a build, or checks a build against frozen surfaces.

scripts/release/freeze-surface and scripts/release/check-surface run this file, and describe its arguments.
"""

import argparse
import re
import shutil
import subprocess
import sys
from pathlib import Path

import api
import behavior
import commands
import facts
import javascript
import kit
import swift

# Each part of a surface, and its file in the directory of a release.
FILES = {
    "commands": "commands.txt",
    "api": "openapi.yaml",
    "behavior": "behavior.txt",
    "javascript": "javascript.txt",
    "swift": "swift.txt",
}
EXCEPTIONS = "exceptions.txt"
OPENAPI = "Sources/Daemon/LocalAPI/openapi.yaml"


def current(part: str, tree: Path, build: Path) -> facts.Facts:
    if part == "api":
        return api.surface(tree / OPENAPI)
    if part == "javascript":
        return javascript.surface(tree)
    return commands.surface(build) if part == "commands" else behavior.surface(build)


def freeze(release: Path, tree: Path, build: Path) -> None:
    release.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(tree / OPENAPI, release / FILES["api"])
    swift.freeze(build, release / FILES["swift"])
    for part in ("commands", "behavior", "javascript"):
        facts.write(current(part, tree, build), release / FILES[part])


def missing(part: str, file: Path, tree: Path, build: Path) -> set[str]:
    if part == "swift":
        return set(swift.missing(file, build))
    released = api.surface(file) if part == "api" else facts.read(file)
    return set(facts.missing(released, current(part, tree, build)))


def exceptions(release: Path, part: str) -> set[str]:
    file = release / EXCEPTIONS
    lines = file.read_text().splitlines() if file.exists() else []
    return {line.removeprefix(f"{part}: ") for line in lines if line.startswith(f"{part}: ")}


def covers(exception: str, fact: str) -> bool:
    """`Loss` also covers `Loss.article` and `Loss is Hashable`, but not `LossReason`."""
    return re.match(re.escape(exception) + r"($|[ .:])", fact) is not None


def check(releases: Path, parts: list[str], tree: Path, build: Path) -> bool:
    """Prints the result for each part of each release. Returns whether all of them are kept."""
    files = [(part, file) for part in parts for file in sorted(releases.glob(f"*/{FILES[part]}"))]
    if not files:
        raise facts.SurfaceError(
            f"{releases} has no surface files; create them with scripts/release/freeze-surface")
    is_kept = True
    for part, file in files:
        gone, excused = missing(part, file, tree, build), exceptions(file.parent, part)
        unexcused = [fact for fact in sorted(gone) if not any(covers(each, fact) for each in excused)]
        unneeded = [each for each in sorted(excused) if not any(covers(each, fact) for fact in gone)]
        problems = [f"is gone; restore it: {part}: {fact}" for fact in unexcused]
        problems += [f"works; remove it from {EXCEPTIONS}: {part}: {each}" for each in unneeded]
        for line in problems or [f"{part}: kept"]:
            print(f"{file.parent.name}: {line}")
        is_kept = is_kept and not problems
    return is_kept


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("action", choices=["freeze", "check"])
    for name in ("directory", "tree", "build"):
        parser.add_argument(name, type=lambda text: Path(text).resolve())
    parser.add_argument("parts", nargs="*")
    options = parser.parse_args()
    try:
        if unknown := set(options.parts) - set(FILES):
            raise facts.SurfaceError(f"there is no part {min(unknown)}; choose from {', '.join(FILES)}")
        if options.action == "check":
            parts = options.parts or list(FILES)
            return 0 if check(options.directory, parts, options.tree, options.build) else 1
        freeze(options.directory, options.tree, options.build)
        return 0
    except (facts.SurfaceError, kit.Failure, OSError, subprocess.SubprocessError) as error:
        print(f"{options.action}-surface: {error}", file=sys.stderr)
        return 1


if __name__ == "__main__":
    sys.exit(main())
