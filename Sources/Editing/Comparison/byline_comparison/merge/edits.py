"""Finds what one side did to a sequence of units, such as paragraphs, rows or sentences."""

import itertools
import subprocess
import tempfile
from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple, TypeVar

from byline_comparison.failure import Failure

# A unit that keeps less than this share of its words was replaced, and not revised.
MIN_SIMILARITY = 0.5
# A larger changed range is not searched for revised units.
MAX_PAIRS = 40_000
# With a horizon, diff places an ambiguous edit alike whatever else has changed.
DIFF = ["/usr/bin/diff", "--minimal", "--horizon-lines=1000", "--unchanged-group-format="]

Unit = TypeVar("Unit", bound=Hashable)


class Edit(NamedTuple):
    """The units that replace a range of the old sequence. A revision changes one unit in part."""

    start: int
    stop: int
    units: tuple[Hashable, ...]
    is_revision: bool = False


def run_diffutils(command: list[str], *sequences: Iterable[Hashable]) -> tuple[list[str], list[Hashable]]:
    """Runs a program on files with a number for each unit. Returns its lines, and the units by number."""
    numbers: dict[Hashable, int] = {}
    with tempfile.TemporaryDirectory(prefix="byline-merge-") as scratch:
        paths = [Path(scratch, str(index)) for index in range(len(sequences))]
        for path, units in zip(paths, sequences, strict=True):
            path.write_text("".join(f"{numbers.setdefault(unit, len(numbers))}\n" for unit in units))
        result = subprocess.run([*command, *paths], capture_output=True, text=True, errors="replace")
    if result.returncode not in (0, 1):
        raise Failure(f"{command[0]} failed with status {result.returncode}")
    return result.stdout.splitlines(), list(numbers)


def shortest_edits(old: Sequence[Hashable], new: Sequence[Hashable]) -> list[Edit]:
    """Returns edits that remove and add as few units as possible."""
    if old == new:
        return []
    formats = [f"--{group}-group-format=%de %dl %dE %dL\n" for group in ("old", "new", "changed")]
    lines, _ = run_diffutils([*DIFF, *formats], old, new)
    bounds = (map(int, line.split()) for line in lines)
    return [Edit(start, stop, tuple(new[first:last])) for start, stop, first, last in bounds]


def similarity(old: Counter[str], new: Counter[str]) -> float:
    return 2 * (old & new).total() / (old.total() + new.total() or 1)


def revised_pairs(old: list[Counter[str]], new: list[Counter[str]]) -> list[tuple[int, int]]:
    """Pairs the units that resemble each other more than any other, unless their order changed."""
    if len(old) * len(new) > MAX_PAIRS:
        return []
    scores = [[similarity(before, after) for after in new] for before in old]
    pairs = []
    for row, candidates in enumerate(scores):
        best = max(candidates, default=0)
        if best >= MIN_SIMILARITY and candidates.count(best) == 1:
            column = candidates.index(best)
            if sum(rival[column] >= best for rival in scores) == 1:
                pairs.append((row, column))
    return pairs if all(first[1] < second[1] for first, second in itertools.pairwise(pairs)) else []


def find_edits(
    old: Sequence[Unit], new: Sequence[Unit], words: Callable[[Unit], list[str]],
) -> Iterator[Edit]:
    """Yields the edits in order, and tells revised units from those that were removed or added."""
    shift = 0
    for start, stop, units, _ in shortest_edits(old, new):
        changed = old[start:stop], new[start + shift:start + shift + len(units)]
        shift += len(units) - (stop - start)
        before, after = ([Counter(words(unit)) for unit in side] for side in changed)
        removed = added = 0
        for row, column in [*revised_pairs(before, after), (len(before), len(after))]:
            if (removed, added) != (row, column):
                yield Edit(start + removed, start + row, units[added:column])
            if row < len(before):
                yield Edit(start + row, start + row + 1, (units[column],), is_revision=True)
            removed, added = row + 1, column + 1


def edits_in_place(old: Sequence[Hashable], new: Sequence[Hashable]) -> Iterator[Edit]:
    """Yields the edits to units that cannot move, such as the cells of a row."""
    for index, (before, after) in enumerate(zip(old, new, strict=True)):
        if before != after:
            yield Edit(index, index + 1, (after,), is_revision=True)
