"""The paragraphs and tables that a reader sees, whatever the format."""

from dataclasses import dataclass, field

# A line of prose with a length in this range may have been wrapped.
WRAPPED_LENGTHS = range(40, 121)

# Rows of cells. The first row is taken for the headings.
Table = list[list[str]]


@dataclass
class Paragraph:
    text: str
    is_row: bool = False
    # Whether its first sentence may have begun in the paragraph before.
    may_continue: bool = False
    # From 1 to 6 if the format marks it as a heading.
    level: int = 0
    # Above 0 in a list, and higher in a list inside that list.
    depth: int = 0
    # Whether its style or an empty line above sets it apart from the paragraphs that follow.
    stands_out: bool = False
    # Whether it has blank lines of plain text on both sides.
    stands_alone: bool = False
    is_code: bool = False


@dataclass
class Outline:
    paragraphs: list[Paragraph] = field(default_factory=list)
    tables: list[Table] = field(default_factory=list)
    # The lines of plain text with their indentation, or else the text of each paragraph.
    lines: list[str] = field(default_factory=list)
    # Footnotes and endnotes that are not among the paragraphs.
    notes: list[Paragraph] = field(default_factory=list)
