"""usage: prune.py RELEASE

Deletes each surface file of the other releases whose facts are all in the files that stay.
scripts/freeze runs it with the directory of the release that it has added.
"""

import sys
from pathlib import Path

import api
import facts
from main import FILES, exceptions


def read(part: str, file: Path) -> facts.Facts:
    if part == "swift":
        return set(facts.rows(file))
    return api.surface(file) if part == "api" else facts.read(file)


def prune(newest: Path, part: str) -> None:
    staying = {file: read(part, file) for file in sorted(newest.parent.glob(f"*/{FILES[part]}"))}
    for file in list(staying):
        # Only its own file tells whether a release still needs an exception.
        if file.parent == newest or exceptions(file.parent, part):
            continue
        elsewhere = {fact for other, found in staying.items() if other != file for fact in found}
        if staying[file] <= elsewhere:
            del staying[file]
            file.unlink()
            print(f"deleted {file.parent.name}/{file.name}: other releases have all its facts")


def main(release: str) -> None:
    newest = Path(release).resolve()
    if not newest.is_dir():
        sys.exit(f"prune: {release} is not a directory: name the newest frozen release")
    for part in FILES:
        prune(newest, part)


if __name__ == "__main__":
    main(*sys.argv[1:])
