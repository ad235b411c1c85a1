r"""Merges plain text that is not UTF-8 byte for byte.

Ada saves a table in Windows-1252. Its "ä" is merged as the escape \xe4, and then becomes that byte again.
"""

import itertools
import re
from collections import defaultdict
from collections.abc import Sequence

from byline_comparison.failure import Failure
from byline_comparison.formats.texts import Text, encoding_of
from byline_comparison.languages import t

ESCAPE = re.compile(r"\\x([89a-f][0-9a-f])")
WORD = re.compile(rb"[A-Za-z\x80-\xff]+")
ACCENT = re.compile(rb"[\x80-\xff]")


def accented_words(data: bytes) -> dict[bytes, set[bytes]]:
    """Groups the spellings by their other letters, as in "M?nster". A sign such as "€" is a word too."""
    spellings = defaultdict(set)
    for word in WORD.findall(data):
        if not word.isascii():
            spellings[ACCENT.sub(b"?", word)].add(word)
    return spellings


def check_accents(file: Text, other: Text) -> None:
    """Refuses two texts that spell most of their common accented words with different bytes.

    Windows-1252 and Mac Roman have no mark that tells them apart, but each has its own byte for "ü".
    """
    ours, theirs = accented_words(file.data), accented_words(other.data)
    common = [word for word in ours if word in theirs]
    differing = [word for word in common if ours[word].isdisjoint(theirs[word])]
    if 2 * len(differing) <= len(common):
        return
    word, other_word = (min(side[differing[0]]).decode("cp1252", "replace") for side in (ours, theirs))
    raise Failure(t(
        "{label} has “{word}” where {other} has “{other_word}”, so they seem to have different encodings",
        {"label": file.label, "word": word, "other": other.label, "other_word": other_word}))


def check_escapes(texts: Sequence[Text]) -> None:
    """Checks the base, the file and the other text. The base's encoding does not reach the result."""
    for side, opposite in itertools.permutations(texts[1:]):
        if not side.escaped_line:
            continue
        values = {"line": side.escaped_line, "label": side.label}
        if not opposite.escaped_line and not opposite.data.isascii():
            raise Failure(t(
                "line {line} of {label} is not UTF-8, but {other} is Unicode, "
                "so the result would mix two encodings", {**values, "other": opposite.label}))
        for text in texts:
            if typed := ESCAPE.search(text.data.decode(encoding_of(text.data)[0], "replace")):
                raise Failure(t(
                    "line {line} of {label} is not UTF-8, and “{code}” in {other} could be mistaken "
                    "for one of its bytes", {**values, "code": typed[0], "other": text.label}))
    if all(side.escaped_line for side in texts[1:]):
        check_accents(*texts[1:])


def unescaped(data: bytes) -> bytes:
    return re.sub(ESCAPE.pattern.encode(), lambda escape: bytes([int(escape[1], 16)]), data)


def legible(text: str) -> str:
    """Reads escapes as Windows-1252, so that the rules still see a quotation mark or the number "fünf".

    In another encoding, the letters are wrong. They never reach the result.
    """
    return ESCAPE.sub(lambda escape: bytes.fromhex(escape[1]).decode("cp1252", "backslashreplace"), text)
