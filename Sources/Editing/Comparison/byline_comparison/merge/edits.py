"""Finds what one side did to a sequence of units, such as paragraphs, rows or sentences."""

import functools
import itertools
import subprocess
import tempfile
from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple, TypeVar, cast

from byline_comparison.failure import Failure
from byline_comparison.languages import t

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


@functools.lru_cache(maxsize=32)
def output_of(command: tuple[str, ...], contents: tuple[str, ...]) -> str:
    """Runs a program on files with these contents. Several rules ask for the same comparison."""
    with tempfile.TemporaryDirectory(prefix="byline-merge-") as scratch:
        paths = [Path(scratch, str(index)) for index in range(len(contents))]
        for path, content in zip(paths, contents, strict=True):
            path.write_text(content)
        result = subprocess.run([*command, *paths], capture_output=True, text=True, errors="replace")
    if result.returncode not in (0, 1):
        raise Failure(t(
            "{program} failed with status {status}", {"program": command[0], "status": result.returncode}))
    return result.stdout


def run_diffutils(command: list[str], *sequences: Iterable[Hashable]) -> tuple[list[str], list[Hashable]]:
    """Runs a program on files with a number for each unit. Returns its lines, and the units by number."""
    lines: defaultdict[Hashable, str] = defaultdict(lambda: f"{len(lines)}\n")
    contents = tuple("".join(map(lines.__getitem__, units)) for units in sequences)
    return output_of(tuple(command), contents).splitlines(), list(lines)


def shortest_edits(old: Sequence[Hashable], new: Sequence[Hashable]) -> list[Edit]:
    """Returns edits that remove and add as few units as possible."""
    if old == new:
        return []
    formats = [f"--{group}-group-format=%de %dl %dE %dL\n" for group in ("old", "new", "changed")]
    lines, _ = run_diffutils([*DIFF, *formats], old, new)
    bounds = (map(int, line.split()) for line in lines)
    return [Edit(start, stop, tuple(new[first:last])) for start, stop, first, last in bounds]


def applied(old: Sequence[Unit], edits: Iterable[Edit]) -> list[Unit]:
    new = list(old)
    for start, stop, units, _ in sorted(edits, key=lambda edit: edit[:2], reverse=True):
        new[start:stop] = cast(tuple[Unit, ...], units)
    return new


def positioned(edits: Iterable[Edit]) -> Iterator[tuple[Edit, range]]:
    """Yields all edits of one side in order, each with the indices of its units in the new sequence."""
    shift = 0
    for edit in edits:
        yield edit, range(edit.start + shift, edit.start + shift + len(edit.units))
        shift += len(edit.units) - (edit.stop - edit.start)


def new_indices(edits: Iterable[Edit], length: int) -> list[range]:
    """Returns for each old unit where it is now, or where the units are that replaced it."""
    found: list[range] = []
    shift = 0
    for edit, indices in positioned([*edits, Edit(length, length, ())]):
        found += [range(index + shift, index + shift + 1) for index in range(len(found), edit.start)]
        found += [indices] * (edit.stop - edit.start)
        shift = indices.stop - edit.stop
    return found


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
    for (start, stop, units, _), indices in positioned(shortest_edits(old, new)):
        changed = old[start:stop], new[indices.start:indices.stop]
        before, after = ([Counter(words(unit)) for unit in side] for side in changed)
        removed = added = 0
        for row, column in [*revised_pairs(before, after), (len(before), len(after))]:
            if (removed, added) != (row, column):
                yield Edit(start + removed, start + row, units[added:column])
            if row < len(before):
                yield Edit(start + row, start + row + 1, (units[column],), is_revision=True)
            removed, added = row + 1, column + 1


def revisions(old: Sequence[Unit], new: Sequence[Unit], words: Callable[[Unit], list[str]]) -> dict[int, int]:
    """Returns the new index of each revised unit by its old one."""
    edits = positioned(find_edits(old, new, words))
    return {edit.start: indices.start for edit, indices in edits if edit.is_revision}


def edits_in_place(old: Sequence[Hashable], new: Sequence[Hashable]) -> Iterator[Edit]:
    """Yields the edits to units that cannot move, such as the cells of a row."""
    for index, (before, after) in enumerate(zip(old, new, strict=True)):
        if before != after:
            yield Edit(index, index + 1, (after,), is_revision=True)
