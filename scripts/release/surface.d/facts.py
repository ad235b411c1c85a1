"""The text format of surface files.

A fact is a subject and one word, such as `byline claim` and `--desk=`. A file has one line per
subject: the subject, a tab, and its words.
"""

from collections import defaultdict
from pathlib import Path

Facts = set[tuple[str, str]]


class SurfaceError(Exception):
    """A surface cannot be read. The message names the cause and the next step."""


def write(facts: Facts, file: Path) -> None:
    words: dict[str, list[str]] = defaultdict(list)
    for subject, word in sorted(facts):
        words[subject].append(word)
    file.write_text("".join(f"{subject}\t{' '.join(found)}\n" for subject, found in words.items()))


def rows(file: Path) -> list[tuple[str, str]]:
    """The two columns of each line."""
    result = []
    for number, line in enumerate(file.read_text().splitlines(), start=1):
        subject, tab, rest = line.partition("\t")
        if not tab:
            raise SurfaceError(f"{file}:{number} has no tab; restore the file from git")
        result.append((subject, rest))
    return result


def read(file: Path) -> Facts:
    return {(subject, word) for subject, words in rows(file) for word in words.split()}


def missing(released: Facts, current: Facts) -> list[str]:
    return [f"{subject}: {word}" for subject, word in sorted(released - current)]
