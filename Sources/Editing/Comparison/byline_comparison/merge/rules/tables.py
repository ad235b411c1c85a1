"""A cell stays under the heading that its author saw.

Ada adds a column before "votes", and Grace adds a row. Grace's seats would be read as votes.
"""

import itertools
from collections import Counter
from collections.abc import Sequence

from byline_comparison.failure import Failure
from byline_comparison.formats.outline import Outline


def headed_cells(outline: Outline) -> Counter[tuple[str | None, str | None]]:
    """Counts each pair of a heading and a cell. None stands for one that is missing."""
    return Counter(
        pair for headings, *rows in outline.tables
        for row in rows for pair in itertools.zip_longest(headings, row))


def check_tables(outlines: Sequence[Outline]) -> None:
    """Checks the base, the file, the other text and the result."""
    base, file, other, merged = map(headed_cells, outlines)
    expected = file | other | (file + other - base)
    # Any other cell was merged from both sides' sentences.
    written = {None, *(cell for _, cell in expected)}
    if any(cell in written for _, cell in merged - expected):
        raise Failure("one text changes a table's columns or headings, and the other writes in those columns")
