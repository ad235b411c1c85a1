"""Applies all rules to a merge."""

from collections.abc import Sequence

from byline_comparison.formats.outline import Outline
from byline_comparison.merge.rules.doubles import check_doubles
from byline_comparison.merge.rules.headings import check_headings
from byline_comparison.merge.rules.keys import check_keys
from byline_comparison.merge.rules.labels import check_labels
from byline_comparison.merge.rules.numbers import check_numbers
from byline_comparison.merge.rules.prose import check_prose
from byline_comparison.merge.rules.tables import check_tables


def check_rules(original: Outline, outlines: Sequence[Outline]) -> None:
    """`outlines` has the base with the edits that both made, the file, the other text and the result."""
    check_tables(outlines)
    check_labels(outlines)
    check_keys(outlines)
    check_prose(outlines[:3])
    check_doubles(outlines)
    check_headings(outlines)
    check_numbers(original, outlines[1], outlines[2])
