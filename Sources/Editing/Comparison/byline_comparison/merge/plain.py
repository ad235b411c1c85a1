"""Merges plain text by line, and a line that both sides revised by cell or by sentence."""

import functools
from collections.abc import Sequence

from byline_comparison.formats.delimited import Tables, split_row
from byline_comparison.formats.plain import plain_outline, split_blocks, split_lines
from byline_comparison.formats.sentences import words
from byline_comparison.formats.texts import LINE_END, Text, decode
from byline_comparison.merge.diff3 import Overlap, combine
from byline_comparison.merge.edits import applied, edits_in_place, find_edits
from byline_comparison.merge.escapes import check_escapes, legible, unescaped
from byline_comparison.merge.form import in_form_of
from byline_comparison.merge.rules.checks import check_rules
from byline_comparison.merge.sentences import merge_sentences
from byline_comparison.merge.verify import TOKEN, shared_edits, verify
from byline_comparison.merge.wrapping import with_shared_wrapping


def merge_prose(*versions: str) -> str:
    return "".join(merge_sentences(versions, versions))


def merge_line(tables: list[Tables], *versions: str) -> str:
    """Merges the base's line with the file's and the other text's. `tables` has those of each text."""
    delimiter, *others = {found.delimiters.get(line) for found, line in zip(tables, versions, strict=True)}
    if others or not delimiter:
        return merge_prose(*versions)
    base, *sides = (split_row(line, delimiter) for line in versions)
    if any(len(side) != len(base) for side in sides):
        raise Overlap(versions[0])
    file, other = (list(edits_in_place(base, side)) for side in sides)
    return "".join(combine(base, file, other, str, merge_prose))


def normalized(text: str) -> str:
    """Ends every line with LF, also inside a quoted cell. `in_form_of` restores the file's line ends."""
    return "".join(f"{line}\n" for line in split_lines(LINE_END.sub("\n", text)))


def with_shared_edits(base: str, file: str, other: str) -> str:
    tokens = [TOKEN.findall(text) for text in (base, file, other)]
    return "".join(applied(tokens[0], shared_edits(*tokens)))


def merge_plain(texts: Sequence[Text]) -> bytes:
    """Merges and verifies the base, the file and the other text."""
    check_escapes(texts)
    original, *sides = with_shared_wrapping(*(normalized(decode(text.data)) for text in texts))
    versions = [with_shared_edits(original, *sides), *sides]
    base, *side_lines = map(split_lines, versions)
    file, other = (list(find_edits(base, lines, words)) for lines in side_lines)
    tables = [Tables(split_blocks(lines)) for lines in (base, *side_lines)]
    data = in_form_of(texts[1].data, combine(base, file, other, str, functools.partial(merge_line, tables)))
    if any(text.escaped_line for text in texts[1:]):
        data = unescaped(data)
    merged = decode(data)
    verify(*map(TOKEN.findall, (original, *sides, normalized(merged))))
    checked = [original, *versions, merged]
    if any(text.escaped_line for text in texts):
        checked = list(map(legible, checked))
    check_rules(plain_outline(checked[0]), list(map(plain_outline, checked[1:])))
    return data
