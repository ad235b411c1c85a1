"""Finds the tables of plain text: CSV, Markdown, and columns that are aligned with tabs or spaces."""

import itertools
import re
from collections.abc import Iterator

from byline_comparison.formats.markup import ITEM
from byline_comparison.formats.outline import Table
from byline_comparison.formats.sentences import FINAL_STOP

BARS = r"(?<!\\)\|"
SPACES = r"(?<![.!?:\s])  +"
CSV = (r"\t", ";", ",")
DELIMITERS = {delimiter: re.compile(delimiter) for delimiter in (BARS, *CSV, SPACES)}
QUOTED = re.compile('"[^"]*"')
# A table's headings have at most this many words on average.
HEADING_WORDS = 3


def split_row(line: str, delimiter: str) -> list[str]:
    """Returns the cells as they are written, with the delimiters between them."""
    masked = QUOTED.sub(lambda quoted: "_" * len(quoted[0]), line)
    cuts = (cut for found in re.finditer(delimiter, masked) for cut in found.span())
    return [line[start:stop] for start, stop in itertools.pairwise([0, *cuts, len(line)])]


def cells(line: str, delimiter: str) -> list[str]:
    line = line.strip(" ")
    if delimiter == BARS:
        line = line.removeprefix("|").removesuffix("|")
    return [cell.strip() for cell in split_row(line, delimiter)[::2]]


def lacks_spaces(line: str, delimiter: str) -> bool:
    """In prose, a space follows a comma or a semicolon, except inside a number."""
    return " " not in line or bool(re.search(rf"{delimiter}[^\W\d]|[^\W\d]{delimiter}\d|\"{delimiter}", line))


def begins_table(block: list[str], index: int, delimiter: str) -> bool:
    line = block[index].strip()
    columns = len(split_row(line, delimiter)[::2])
    if columns < 2 or ITEM.match(line):
        return False
    if delimiter == SPACES:
        return not FINAL_STOP.search(block[-1])
    if delimiter not in ",;":
        return True
    if lacks_spaces(line, delimiter):
        is_delimited = not line.endswith(delimiter) or columns > 2
    else:
        # Prose has commas and spaces too, but not in every line, and it ends with a stop.
        is_delimited = index == 0 and all(delimiter in row and not FINAL_STOP.search(row) for row in block)
    return is_delimited and len(line.split()) <= HEADING_WORDS * columns


def find_table(block: list[str]) -> tuple[int, str]:
    """Returns the first row's index and the delimiter. The rows last until the end of the block."""
    for index, line in enumerate(block):
        for delimiter, pattern in DELIMITERS.items():
            if pattern.search(line) and begins_table(block, index, delimiter):
                return index, delimiter
    return len(block), ""


def is_row(line: str, delimiter: str) -> bool:
    if not re.search(delimiter, line.strip(" ")):
        return False
    return delimiter in (BARS, r"\t") or lacks_spaces(line, delimiter) or not FINAL_STOP.search(line)


def find_tables(blocks: list[list[str]]) -> Iterator[tuple[str, list[str]]]:
    """Yields each table's delimiter and lines. A blank line ends no table, and prose ends no CSV table.

    Rows after a blank line may also begin with headings of their own, so they count in both ways.
    """
    # The first table that is still open, and the latest.
    open_tables: list[list[str]] = []
    open_delimiter = ""
    for block in blocks:
        start, delimiter = find_table(block)
        rows = [line for line in block if open_tables and is_row(line, open_delimiter)]
        is_wrapped_prose = len(rows) < len(block) and FINAL_STOP.search(block[-1])
        if rows and not is_wrapped_prose:
            for table in open_tables:
                table += rows
        elif open_delimiter not in CSV:
            open_tables = []
        if not delimiter:
            continue
        table = block[start:]
        yield delimiter, table
        is_new = not open_tables or not rows and delimiter != open_delimiter
        if is_new and (len(table) > 1 or lacks_spaces(table[0], delimiter)):
            open_tables, open_delimiter = [table], delimiter
        elif len(table) > 1:
            open_tables[1:] = [table]


class Tables:
    """The tables in the blocks of a text, which blank lines separate."""

    def __init__(self, blocks: list[list[str]]) -> None:
        self.tables: list[Table] = []
        # The delimiter of each line that surely is a row, because all rows of its table are equally wide.
        self.delimiters: dict[str, str] = {}
        for delimiter, lines in list(find_tables(blocks)):
            rows = [cells(line, delimiter) for line in lines]
            self.tables.append(rows)
            widths = set(map(len, rows))
            if len(rows) > 1 and len(widths) == 1 and delimiter != SPACES:
                self.delimiters.update(dict.fromkeys(lines, delimiter))
