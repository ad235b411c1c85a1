"""Merges plain text by line, and a line that both sides revised by sentence."""

import re
from collections import Counter
from collections.abc import Sequence

from byline_comparison.merge.diff3 import combine
from byline_comparison.merge.edits import find_edits, shortest_edits
from byline_comparison.merge.sentences import merge_sentences, words
from byline_comparison.merge.verify import TOKEN, verify
from byline_comparison.failure import Failure
from byline_comparison.formats.texts import Text, plain_encoding

BOM = "\ufeff"
LINE_END = re.compile("\r\n|\r|\n")
# A line of prose that is at least this long may have been wrapped inside a sentence.
WRAPPED_LENGTH = 40


def split_lines(text: str) -> list[str]:
    lines = LINE_END.split(text.removeprefix(BOM))
    return lines if lines[-1] else lines[:-1]


def join_wrapped(lines: list[str]) -> list[str]:
    """Keeps the lines of a wrapped sentence together, so that two edits to it overlap."""
    groups: list[list[str]] = []
    for previous, line in zip(["", *lines], lines, strict=False):
        if len(previous) >= WRAPPED_LENGTH and previous[-1] not in ".!?" and line[:1].islower():
            groups[-1].append(line)
        else:
            groups.append([line])
    return ["\n".join(group) for group in groups]


def merge_line(*versions: str) -> str:
    return "".join(merge_sentences(versions, versions))


def in_form_of(file: str, lines: list[str]) -> str:
    """Joins lines with the file's BOM, line ends and final newline. A new line gets the commonest end."""
    old, ends = split_lines(file), LINE_END.findall(file)
    usual = Counter(ends or ["\n"]).most_common(1)[0][0]
    is_open = len(ends) < len(old)
    ends += [usual] * is_open
    for start, stop, units, _ in reversed(shortest_edits(old, lines)):
        ends[start:stop] = (ends[start:stop] + [usual] * len(units))[:len(units)]
    if is_open and lines and lines[-1]:
        ends[-1] = ""
    return BOM * file.startswith(BOM) + "".join(line + end for line, end in zip(lines, ends, strict=True))


def tokens(text: str) -> list[str]:
    return TOKEN.findall("".join(f"{line}\n" for line in split_lines(text)))


def merge_plain(texts: Sequence[Text]) -> bytes:
    """Merges and verifies the base, the file and the other text."""
    encodings = []
    for text in texts:
        if not (encoding := plain_encoding(text.data)):
            raise Failure(f"the encoding of {text.label} can only be guessed")
        encodings.append(encoding)
    versions = [text.data.decode(encoding) for text, encoding in zip(texts, encodings, strict=True)]
    base, *sides = (join_wrapped(split_lines(version)) for version in versions)
    file, other = (list(find_edits(base, side, words)) for side in sides)
    lines = [line for group in combine(base, file, other, str, merge_line) for line in group.split("\n")]
    merged = in_form_of(versions[1], lines)
    verify(*map(tokens, (*versions, merged)))
    return merged.encode(encodings[1])
