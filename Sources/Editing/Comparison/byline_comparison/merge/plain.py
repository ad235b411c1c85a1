"""Merges plain text by line, and a line that both sides revised by sentence."""

from collections import Counter
from collections.abc import Sequence

from byline_comparison.failure import Failure
from byline_comparison.formats.plain import BOM, LINE_END, plain_outline, split_lines
from byline_comparison.formats.sentences import words
from byline_comparison.formats.texts import Text, plain_encoding
from byline_comparison.merge.diff3 import combine
from byline_comparison.merge.edits import find_edits, shortest_edits
from byline_comparison.merge.rules.labels import check_labels
from byline_comparison.merge.rules.prose import check_prose
from byline_comparison.merge.rules.tables import check_tables
from byline_comparison.merge.sentences import merge_sentences
from byline_comparison.merge.verify import TOKEN, verify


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
    base, *sides = map(split_lines, versions)
    file, other = (list(find_edits(base, side, words)) for side in sides)
    lines = combine(base, file, other, str, merge_line)
    merged = in_form_of(versions[1], lines)
    verify(*map(tokens, (*versions, merged)))
    outlines = [plain_outline(version) for version in (*versions, merged)]
    check_tables(outlines)
    check_labels([base, *sides, lines])
    check_prose(outlines[:3])
    return merged.encode(encodings[1])
