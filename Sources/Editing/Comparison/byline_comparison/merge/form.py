"""Writes plain text in the form of the file that it replaces."""

import re
from collections import Counter

from byline_comparison.formats.plain import ROW, split_lines
from byline_comparison.formats.texts import BOM, LINE_END, decode, encoding_of
from byline_comparison.merge.edits import shortest_edits


def commonest(ends: list[str]) -> str:
    return Counter(ends or ["\n"]).most_common(1)[0][0]


def in_form_of(file: bytes, lines: list[str], pattern: re.Pattern[str] = ROW) -> bytes:
    """Keeps the file's encoding, BOM, line ends and final newline. `lines` have LF inside quoted cells.

    An unchanged line keeps its bytes. A new line gets the commonest end. Line ends inside cells are counted
    separately, because Excel writes LF there, and CRLF after a row.
    """
    text = decode(file)
    written, ends = split_lines(text, pattern), [end for _, end in pattern.findall(text) if end]
    usual = commonest(ends)
    usual_in_cells = commonest([end for line in written for end in LINE_END.findall(line)])
    is_open = len(ends) < len(written)
    ends += [usual] * is_open
    old = [LINE_END.sub("\n", line) for line in written]
    for start, stop, units, *_ in reversed(shortest_edits(old, lines)):
        written[start:stop] = [str(line).replace("\n", usual_in_cells) for line in units]
        ends[start:stop] = (ends[start:stop] + [usual] * len(units))[:len(units)]
    if is_open and lines and lines[-1]:
        ends[-1] = ""
    codec, has_bom = encoding_of(file)
    result = "".join(line + end for line, end in zip(written, ends, strict=True))
    return (BOM * has_bom + result).encode(codec)
