"""Writes plain text in the form of the file that it replaces."""

import re
from collections import Counter

from byline_comparison.formats.plain import ROW, split_lines
from byline_comparison.formats.texts import BOM, decode, encoding_of
from byline_comparison.merge.edits import shortest_edits


def in_form_of(file: bytes, lines: list[str], pattern: re.Pattern[str] = ROW) -> bytes:
    """Keeps the file's encoding, BOM, line ends and final newline. A new line gets the commonest end."""
    text = decode(file)
    old, ends = split_lines(text, pattern), [end for _, end in pattern.findall(text) if end]
    usual = Counter(ends or ["\n"]).most_common(1)[0][0]
    is_open = len(ends) < len(old)
    ends += [usual] * is_open
    for start, stop, units, *_ in reversed(shortest_edits(old, lines)):
        ends[start:stop] = (ends[start:stop] + [usual] * len(units))[:len(units)]
    if is_open and lines and lines[-1]:
        ends[-1] = ""
    codec, has_bom = encoding_of(file)
    return (BOM * has_bom + "".join(line + end for line, end in zip(lines, ends, strict=True))).encode(codec)
