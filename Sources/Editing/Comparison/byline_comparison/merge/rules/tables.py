"""A cell stays under the heading that its author saw.

Ada adds a column before "votes", and Grace adds a row. Grace's seats would be read as votes.
"""

import itertools
import re
from collections import Counter
from collections.abc import Sequence

from byline_comparison.failure import Failure
from byline_comparison.formats.outline import Outline, Table
from byline_comparison.languages import t

FIGURE = re.compile(r"[\"$€£+−-]*\d[\d.,' ]*[%€\"]*")
# Unlike other figures, years often head columns. So "ward,2024" after a blank line may begin a new table.
YEAR = re.compile(r"\b(19|20)\d\d\b")


def figure_columns(row: Sequence[str]) -> set[int]:
    return {column for column, cell in enumerate(row) if FIGURE.fullmatch(cell) and not YEAR.search(cell)}


def continues(earlier: Table, table: Table) -> bool:
    """Whether the first row after a blank line is data, as "East,700" below "ward,votes" and "North,900"."""
    if len(table) < 2 or table[0] not in earlier[1:]:
        return False
    headings, first = earlier[0], table[0]
    fits_headings = len(first) == len(headings) and set(first).isdisjoint(headings)
    figures = figure_columns(first) & figure_columns(earlier[1]) & figure_columns(table[1])
    return fits_headings and bool(figures - figure_columns(headings))


def moves_a_cell(old: Sequence[str], new: Sequence[str]) -> bool:
    if len(old) != len(new):
        return True
    changes = {before: after for before, after in zip(old, new, strict=True) if before != after}
    return not changes.keys().isdisjoint(changes.values())


def has_own_headings(versions: list[list[Table]], index: int) -> bool:
    """Whether any text suggests that the table at this index is more than the rest of an earlier one."""
    for tables in versions:
        if not any(continues(earlier, tables[index]) for earlier in tables[:index]):
            return True
        if moves_a_cell(versions[0][index][0], tables[index][0]):
            return True
    return False


def headed_tables(outlines: Sequence[Outline]) -> list[list[Table]]:
    versions = [outline.tables for outline in outlines]
    if len(set(map(len, versions))) > 1:
        return [
            [table for index, table in enumerate(tables) if has_own_headings([tables], index)]
            for tables in versions]
    headed = [index for index in range(len(versions[0])) if has_own_headings(versions, index)]
    return [[tables[index] for index in headed] for tables in versions]


def headed_cells(tables: list[Table]) -> Counter[tuple[str | None, str | None]]:
    """Counts each pair of a heading and a cell. None stands for one that is missing."""
    return Counter(
        pair for headings, *rows in tables
        for row in rows for pair in itertools.zip_longest(headings, row))


def check_tables(outlines: Sequence[Outline]) -> None:
    """Checks the base, the file, the other text and the result."""
    base, file, other, merged = map(headed_cells, headed_tables(outlines))
    expected = file | other | (file + other - base)
    # Any other cell was merged from both sides' sentences.
    written = {None, *(cell for _, cell in expected)}
    if any(cell in written for _, cell in merged - expected):
        raise Failure(t(
            "one version changes a table's columns or headings, and the other writes in those columns"))
