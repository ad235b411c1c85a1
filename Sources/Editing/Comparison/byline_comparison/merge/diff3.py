"""Combines two sides' edits to a sequence with diff3.

diff3 gets one line for each place: place 2n is the gap before unit n, and place 2n + 1 is that unit.
The line lists the edits that touch the place. Fixed lines between the places let neighbours merge.
"""

import itertools
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from typing import NamedTuple, TypeVar, cast

from byline_comparison.failure import Failure
from byline_comparison.languages import t
from byline_comparison.merge.edits import Edit, Unit, check_sizes, run_diffutils

DIFF3 = ["/usr/bin/diff3", "--merge", "--show-overlap", "--diff-program=/usr/bin/diff"]

Value = TypeVar("Value")


class Overlap(Failure):
    """Both sides changed these passages."""

    def __init__(self, *passages: str) -> None:
        super().__init__(t("the changes overlap"))
        self.passages = passages


class Place(NamedTuple):
    number: int
    edits: tuple[int, ...]


def choose(base: Value, file: Value, other: Value, part: str) -> Value:
    """Returns the changed version of a part that is not merged."""
    if other in (base, file):
        return file
    if file == base:
        return other
    raise Failure(t("both versions changed {part}", {"part": part}))


def repeats(base: Sequence[Hashable], indices: Iterable[int], pattern: Sequence[Hashable]) -> int:
    """Counts for how many of these indices the base goes on repeating the pattern."""
    matches = (base[index] == unit for index, unit in zip(indices, itertools.cycle(pattern)))
    return sum(itertools.takewhile(bool, matches))


def touched_places(base: Sequence[Hashable], edit: Edit) -> range:
    """Among equal units, such as blank lines, an edit touches every place where it may have been made."""
    first, last = 2 * edit.start, 2 * edit.stop
    if edit.is_revision:
        return range(first + 1, last)
    moving = base[edit.start:edit.stop] or edit.units
    first -= 2 * repeats(base, reversed(range(edit.start)), moving[::-1])
    last += 2 * repeats(base, range(edit.stop, len(base)), moving)
    adds_units = len(edit.units) > edit.stop - edit.start
    return range(first, last + 1) if adds_units else range(first + 1, last)


def lines(base: Sequence[Hashable], edits: list[Edit], numbers: dict[Edit, int]) -> Iterator[int | Place]:
    places: list[list[int]] = [[] for _ in range(2 * len(base) + 1)]
    for edit in edits:
        number = numbers.setdefault(edit, len(numbers))
        for place in touched_places(base, edit):
            places[place].append(number)
    for place, touching in enumerate(places):
        yield from (place, Place(place, tuple(touching)))


def run_diff3(base: Sequence[Hashable], file: list[Edit], other: list[Edit]) -> Iterator[list[Edit]]:
    """Yields each edit that diff3 takes, alone, and each conflict as a list of several edits."""
    numbers: dict[Edit, int] = {}
    output, meanings = run_diffutils(DIFF3, *(lines(base, edits, numbers) for edits in (file, [], other)))
    edits = list(numbers)
    groups: list[tuple[int, ...]] = []
    in_conflict = False
    for line in output:
        if line.startswith(("<", ">")):
            in_conflict = line.startswith("<")
            groups.append(())
        elif line.isdigit() and isinstance(place := meanings[int(line)], Place):
            if in_conflict:
                groups[-1] += place.edits
            else:
                groups += [(number,) for number in place.edits]
    return ([edits[number] for number in group] for group in dict.fromkeys(groups) if group)


def combine(
    base: Sequence[Unit], file: list[Edit], other: list[Edit], quote: Callable[[Unit], str],
    merge_revisions: Callable[[Unit, Unit, Unit], Unit] | None = None,
) -> list[Unit]:
    """Applies both sides' edits. A unit that both revised goes to `merge_revisions`. Raises Overlap."""
    merged: list[Unit] = []
    passages: list[str] = []
    end = 0
    for group in sorted(run_diff3(base, file, other), key=lambda edits: edits[0][:2]):
        start, stop = group[0][:2]
        versions = [cast(tuple[Unit, ...], edit.units) for edit in group]
        merged += base[end:start]
        end = stop
        if len(group) == 1:
            merged += versions[0]
        elif merge_revisions and all(edit.is_revision for edit in group):
            try:
                merged.append(merge_revisions(base[start], versions[0][0], versions[1][0]))
            except Overlap as overlap:
                passages += overlap.passages
        else:
            check_sizes(group)
            shared = base[max(edit.start for edit in group):min(edit.stop for edit in group)]
            touched = base[min(edit.start for edit in group):max(edit.stop for edit in group)]
            quotations = (" ".join(map(quote, units)) for units in (shared, touched, *versions))
            passages.append(next(filter(str.strip, quotations), ""))
    if passages:
        raise Overlap(*passages)
    return [*merged, *base[end:]]
