"""Finds the lines, paragraphs and tables of plain text, such as Markdown or CSV."""

import functools
import itertools
import re

from byline_comparison.formats.delimited import Tables, find_table
from byline_comparison.formats.markup import (
    BULLET,
    CODE_FENCE,
    ITEM,
    SOURCE_BLOCK,
    STANDS_ALONE,
    heading_level,
)
from byline_comparison.formats.outline import WRAPPED_LENGTHS, Outline, Paragraph
from byline_comparison.formats.sentences import ENDING, FINAL_STOP, looks_abbreviated, word_before

# A wrapped line and the next word fill at least this share of the width.
FULL_LINE = 0.9
# A quoted cell of CSV has a delimiter on at least one side. A quotation in prose has spaces there.
IN_QUOTES = '"[^"]*(?:""[^"]*)*"'
QUOTED_CELL = rf"(?<=[,;\t]){IN_QUOTES}(?![^,;\t\r\n])|(?<![^\r\n]){IN_QUOTES}(?=[,;\t][^ ])"
# Each captures a line and its end. In ROW, a line break inside a quoted cell does not end the line.
LINE = re.compile(r"(?!\Z)([^\r\n]*)(\r\n?|\n|\Z)")
ROW = re.compile(rf'(?!\Z)((?:[^"\r\n]+|{QUOTED_CELL}|")*)(\r\n?|\n|\Z)')


def split_lines(text: str, pattern: re.Pattern[str] = ROW) -> list[str]:
    return [line for line, _ in pattern.findall(text)]


def split_blocks(lines: list[str]) -> list[list[str]]:
    """Returns the groups of lines between blank ones."""
    groups = itertools.groupby(lines, lambda line: bool(line.strip()))
    return [list(group) for has_text, group in groups if has_text]


def is_set_apart(first_line: str, previous: str, line: str) -> bool:
    """Whether a line begins a paragraph. A dash or a number in the middle of a sentence begins no list."""
    if STANDS_ALONE.match(previous) or STANDS_ALONE.match(line):
        return True
    return bool(ITEM.match(line) and (ITEM.match(first_line) or FINAL_STOP.search(previous)))


def may_run_on(line: str, width: int, has_sentences: bool) -> bool:
    """Whether a sentence may continue in the next line. Short lines without any stop are a list."""
    stop = FINAL_STOP.search(line)
    if not stop:
        return has_sentences or len(line) >= WRAPPED_LENGTHS.start
    if len(line) in WRAPPED_LENGTHS and width in WRAPPED_LENGTHS:
        return True
    last = word_before(line, stop.start())
    return " " in line and not last.isdigit() and looks_abbreviated(last)


def list_depth(line: str) -> int:
    bullet = BULLET.match(line.lstrip())
    if not bullet:
        return 0
    indentation = len(line) - len(line.lstrip())
    return indentation + max(1, bullet[1].count("*"))


def prose_paragraphs(written: list[str]) -> list[Paragraph]:
    lines = [" ".join(line.split()) for line in written]
    width = max(map(len, lines), default=0)
    open_lines = {line for line in lines[:-1] if len(line) in WRAPPED_LENGTHS and not FINAL_STOP.search(line)}
    is_wrapped = len(open_lines) >= (len(lines) - 1) / 2
    has_sentences = any(FINAL_STOP.search(line) or ENDING.search(line) for line in lines)
    paragraphs: list[Paragraph] = []
    first_line = ""
    for index, line in enumerate(lines):
        previous = lines[index - 1]
        is_full = len(previous) + len(line.split()[0]) >= FULL_LINE * width
        follows_wrap = is_wrapped and (is_full or previous in open_lines)
        is_in_sentence = has_sentences and line[0].islower()
        if index == 0 or is_set_apart(first_line, previous, line):
            paragraphs.append(Paragraph(line, depth=list_depth(written[index])))
        elif follows_wrap or is_in_sentence:
            paragraphs[-1].text += f" {line}"
            continue
        else:
            may_continue = is_wrapped or may_run_on(previous, width, has_sentences)
            paragraphs.append(Paragraph(line, may_continue=may_continue, depth=list_depth(written[index])))
        first_line = line
    return paragraphs


def block_paragraphs(block: list[str], tables: Tables) -> list[Paragraph]:
    start, delimiter = find_table(block)
    if all(line in tables.delimiters for line in block):
        start = 0
    # A stray tab or a doubled space must not turn a wrapped sentence into rows.
    elif not all(re.search(delimiter, line) for line in block[start:]) or start == len(block) - 1:
        start = len(block)
    paragraphs = prose_paragraphs(block[:start])
    paragraphs += [Paragraph(" ".join(line.split()), is_row=True) for line in block[start:]]
    for paragraph, following in itertools.pairwise([*paragraphs, Paragraph("")]):
        paragraph.level = heading_level(paragraph.text, following.text)
    paragraphs[0].stands_out = len(paragraphs) > 1
    paragraphs[0].stands_alone = len(paragraphs) == 1
    return paragraphs


def mark_code(paragraphs: list[Paragraph]) -> None:
    """Marks what stands between two fences. A fence that is never closed, or a scene break, opens nothing."""
    start: int | None = None
    for index, paragraph in enumerate(paragraphs):
        is_fence = bool(CODE_FENCE.match(paragraph.text))
        if start is None:
            opens_source = paragraph.text == "----" and paragraphs[index - 1].text.startswith(SOURCE_BLOCK)
            if opens_source or is_fence and not paragraph.stands_alone:
                start = index
        elif is_fence or paragraph.text == paragraphs[start].text:
            for code in paragraphs[start:index + 1]:
                code.is_code = True
            start = None


@functools.lru_cache(maxsize=8)
def plain_outline(text: str) -> Outline:
    """A merge reads each text several times. Callers share the outline, and must not change it."""
    lines = split_lines(text)
    blocks = split_blocks(lines)
    tables = Tables(blocks)
    paragraphs = [paragraph for block in blocks for paragraph in block_paragraphs(block, tables)]
    mark_code(paragraphs)
    return Outline(paragraphs, tables.tables, lines)
