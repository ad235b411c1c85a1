"""Finds the lines, paragraphs and tables of plain text, such as Markdown or CSV."""

import itertools
import re

from byline_comparison.formats.outline import WRAPPED_LENGTHS, Outline, Paragraph
from byline_comparison.formats.sentences import ENDING, FINAL_STOP, looks_abbreviated, word_before

BOM = "\ufeff"
LINE_END = re.compile("\r\n|\r|\n")
# A heading, or a line of signs such as a rule.
STANDS_ALONE = re.compile(r"#+ |\W+$")
# A list's item, a note, or a field such as "title: Budget".
ITEM = re.compile(r"([-*+•]|\d{1,3}[.)]|\[[^]]+\]:?|\w+:)\s")
SPACES = r"(?<![.!?:\s])  +"
DELIMITERS = (r"\|", r"\t", ";", ",", SPACES)
QUOTED = re.compile('"[^"]*"')
# A table's headings have at most this many words on average.
HEADING_WORDS = 3
# A wrapped line and the next word fill at least this share of the width.
FULL_LINE = 0.9


def split_lines(text: str) -> list[str]:
    lines = LINE_END.split(text.removeprefix(BOM))
    return lines if lines[-1] else lines[:-1]


def cells(line: str, delimiter: str) -> list[str]:
    masked = QUOTED.sub(lambda quoted: re.sub(delimiter, " ", quoted[0]), line)
    return [cell.strip() for cell in re.split(delimiter, masked.strip(" "))]


def begins_table(block: list[str], index: int, delimiter: str) -> bool:
    line = block[index].strip()
    headings = cells(line, delimiter)
    if len(headings) < 2 or ITEM.match(line):
        return False
    if delimiter == SPACES:
        return not FINAL_STOP.search(block[-1])
    if delimiter not in ",;":
        return True
    if re.search(rf"{delimiter}[^\W\d]|[^\W\d]{delimiter}\d|\"{delimiter}\"", line) or " " not in line:
        is_delimited = not line.endswith(delimiter) or len(headings) > 2
    else:
        # Prose has commas and spaces too, but not in every line, and it ends with a stop.
        is_delimited = index == 0 and all(delimiter in row and not FINAL_STOP.search(row) for row in block)
    return is_delimited and len(line.split()) <= HEADING_WORDS * len(headings)


def find_table(block: list[str]) -> tuple[int, str]:
    """Returns the first row's index and the delimiter. A table lasts until the end of the block."""
    candidates = itertools.product(range(len(block)), DELIMITERS)
    return next((found for found in candidates if begins_table(block, *found)), (len(block), ""))


def is_set_apart(paragraph: str, line: str) -> bool:
    """A dash or a number in the middle of a sentence begins no list."""
    if STANDS_ALONE.match(paragraph) or STANDS_ALONE.match(line):
        return True
    return bool(ITEM.match(line) and (ITEM.match(paragraph) or FINAL_STOP.search(paragraph)))


def may_run_on(line: str, width: int, has_sentences: bool) -> bool:
    """Whether a sentence may continue in the next line. Short lines without any stop are a list."""
    stop = FINAL_STOP.search(line)
    if not stop:
        return has_sentences or len(line) >= WRAPPED_LENGTHS.start
    if len(line) in WRAPPED_LENGTHS and width in WRAPPED_LENGTHS:
        return True
    last = word_before(line, stop.start())
    return " " in line and not last.isdigit() and looks_abbreviated(last)


def prose_paragraphs(lines: list[str]) -> list[Paragraph]:
    width = max(map(len, lines), default=0)
    open_lines = {line for line in lines[:-1] if len(line) in WRAPPED_LENGTHS and not FINAL_STOP.search(line)}
    is_wrapped = len(open_lines) >= (len(lines) - 1) / 2
    has_sentences = any(FINAL_STOP.search(line) or ENDING.search(line) for line in lines)
    paragraphs = [Paragraph(line) for line in lines[:1]]
    for previous, line in itertools.pairwise(lines):
        is_full = len(previous) + len(line.split()[0]) >= FULL_LINE * width
        if is_set_apart(paragraphs[-1].text, line):
            paragraphs.append(Paragraph(line))
        elif is_wrapped and (is_full or previous in open_lines) or has_sentences and line[0].islower():
            paragraphs[-1].text += f" {line}"
        else:
            may_continue = is_wrapped or may_run_on(previous, width, has_sentences)
            paragraphs.append(Paragraph(line, may_continue=may_continue))
    return paragraphs


def plain_outline(text: str) -> Outline:
    outline = Outline()
    for has_text, group in itertools.groupby(split_lines(text), lambda line: bool(line.strip())):
        if not has_text:
            continue
        block = list(group)
        start, delimiter = find_table(block)
        lines = [" ".join(line.split()) for line in block]
        if delimiter:
            outline.tables.append([cells(line, delimiter) for line in block[start:]])
        # A stray tab or a doubled space must not turn a wrapped sentence into rows.
        if not all(re.search(delimiter, line) for line in block[start:]) or start == len(block) - 1:
            start = len(block)
        outline.paragraphs += prose_paragraphs(lines[:start])
        outline.paragraphs += [Paragraph(line, is_row=True) for line in lines[start:]]
    return outline
