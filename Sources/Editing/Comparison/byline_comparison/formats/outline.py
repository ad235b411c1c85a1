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


@dataclass
class Outline:
    paragraphs: list[Paragraph] = field(default_factory=list)
    tables: list[Table] = field(default_factory=list)
