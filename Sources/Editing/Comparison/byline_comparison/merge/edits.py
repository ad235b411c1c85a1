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
from byline_comparison.languages import t, tn

# A unit that keeps less than this share of its words was replaced, and not revised.
MIN_SIMILARITY = 0.5
# A changed range that exceeds both limits is not searched for revised units.
# A range of 200 units is always searched. If all rows share one word, the limits are reached at about
# 1,400 rows of plain text, or 1,000 rows of an ODT table.
MAX_PAIRS = 40_000
# A step is one word that an old and a new unit share.
MAX_STEPS = 2_000_000
# With a horizon, diff places an ambiguous edit alike whatever else has changed.
DIFF = ["/usr/bin/diff", "--minimal", "--horizon-lines=1000", "--unchanged-group-format="]

Unit = TypeVar("Unit", bound=Hashable)


class Edit(NamedTuple):
    """The units that replace a range of the old sequence. A revision changes one unit in part."""

    start: int
    stop: int
    units: tuple[Hashable, ...]
    is_revision: bool = False
    # Whether the range was too large to be searched for revised units.
    is_oversized: bool = False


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
    for start, stop, units, *_ in sorted(edits, key=lambda edit: edit[:2], reverse=True):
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


def revised_pairs(old: list[Counter[str]], new: list[Counter[str]]) -> list[tuple[int, int]] | None:
    """Pairs the units that resemble each other more than any other, unless their order changed.

    Returns None if the search would exceed the limits. Distant units are compared too: among nearby
    ones alone, a similar row could pass for one that has moved, and would get the other side's edit.
    """
    index: defaultdict[str, list[tuple[int, int]]] = defaultdict(list)
    for column, unit in enumerate(new):
        for word, count in unit.items():
            index[word].append((column, count))
    if len(old) * len(new) > MAX_PAIRS and sum(len(index[word]) for unit in old for word in unit) > MAX_STEPS:
        return None
    lengths = [unit.total() for unit in new]
    choices = []
    rivals: defaultdict[int, list[float]] = defaultdict(list)
    for row, unit in enumerate(old):
        shared: defaultdict[int, int] = defaultdict(int)
        for word, count in unit.items():
            for column, other_count in index[word]:
                shared[column] += min(count, other_count)
        length = unit.total()
        scores = {
            column: score for column, count in shared.items()
            if (score := 2 * count / (length + lengths[column])) >= MIN_SIMILARITY}
        for column, score in scores.items():
            rivals[column].append(score)
        best = max(scores.values(), default=0)
        columns = [column for column, score in scores.items() if score == best]
        if len(columns) == 1:
            choices.append((row, columns[0], best))
    pairs = [
        (row, column) for row, column, best in choices if sum(rival >= best for rival in rivals[column]) == 1]
    return pairs if all(first[1] < second[1] for first, second in itertools.pairwise(pairs)) else []


def find_edits(
    old: Sequence[Unit], new: Sequence[Unit], words: Callable[[Unit], list[str]],
) -> Iterator[Edit]:
    """Yields the edits in order, and tells revised units from those that were removed or added."""
    for (start, stop, units, *_), indices in positioned(shortest_edits(old, new)):
        changed = old[start:stop], new[indices.start:indices.stop]
        before, after = ([Counter(words(unit)) for unit in side] for side in changed)
        pairs = revised_pairs(before, after)
        if pairs is None:
            yield Edit(start, stop, units, is_oversized=True)
            continue
        removed = added = 0
        for row, column in [*pairs, (len(before), len(after))]:
            if (removed, added) != (row, column):
                yield Edit(start + removed, start + row, units[added:column])
            if row < len(before):
                yield Edit(start + row, start + row + 1, (units[column],), is_revision=True)
            removed, added = row + 1, column + 1


def check_sizes(colliding: Iterable[Edit]) -> None:
    """Names the size as the cause of a collision, because an oversized edit may only seem to overlap."""
    for edit in colliding:
        if edit.is_oversized:
            raise Failure(tn(
                "one version changes {count} consecutive row, paragraph or sentence, "
                "which is too many to combine with the other's changes there",
                "one version changes {count} consecutive rows, paragraphs or sentences, "
                "which is too many to combine with the other's changes there",
                max(edit.stop - edit.start, len(edit.units))))


def revisions(edits: Iterable[Edit]) -> dict[int, int]:
    """Returns the new index of each revised unit by its old one."""
    return {edit.start: indices.start for edit, indices in positioned(edits) if edit.is_revision}


def edits_in_place(old: Sequence[Hashable], new: Sequence[Hashable]) -> Iterator[Edit]:
    """Yields the edits to units that cannot move, such as the cells of a row."""
    for index, (before, after) in enumerate(zip(old, new, strict=True)):
        if before != after:
            yield Edit(index, index + 1, (after,), is_revision=True)
