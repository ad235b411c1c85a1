"""Finds words and sentences. Where a sentence's end is uncertain, it has not ended."""

import functools
import itertools
import re
from collections.abc import Iterable, Iterator

# Each rule of a merge reads the same paragraphs in four texts.
CACHED_PARAGRAPHS = 4096
# Stands for a note, a picture or another element in a paragraph's text.
OBJECT = "\ufffc"
UNSPACED = "\u0e00-\u0eff\u1000-\u109f\u1780-\u17ff\u3040-\u30ff\u3400-\u9fff"
WORD = re.compile(f"[{UNSPACED}]|[^\\W{UNSPACED}]+")
CLOSERS = f"(?:[\"'’”“»«)\\]」』*_{OBJECT}]|\\[\\^?\\w+\\])*"
ENDING = re.compile(f"(?:[.!?।؟]{CLOSERS}(?=\\s)|[。！？]+{CLOSERS})(\\s*)(?=\\W{{0,9}}(\\w+))")
FINAL_STOP = re.compile(f"[.!?।؟。！？]{CLOSERS}\\s*$")
LAST_WORD = re.compile(r"[\w.]*(?=\W*$)")
ENCLOSED = re.compile(r'\([^()]*\)|\[[^][]*\]|„[^„“”]*[“”]|“[^“”]*”|«[^«»]*»|»[^«»]*«|「[^「」]*」|"[^"]*"')
ABBREVIATIONS = {"approx", "bzw", "ca", "cf", "etc", "evtl", "ggf", "incl", "inkl", "Messrs", "vgl", "vs"}
# A word in lower case with more letters is taken to be written out.
ABBREVIATION_LETTERS = 5
# Any other word may have its capital because it is a name.
OPENER = re.compile(
    "A|After|All|An|And|As|At|But|By|For|He|Her|His|However|If|In|It|Its|Many|Most|On|She|Some|That|The|"
    "Their|There|These|They|This|We|What|When|Das|Der|Die|Ein|Eine|Er|Es|Sie|Wir|Elle|Il|Un|Une")


@functools.lru_cache(CACHED_PARAGRAPHS)
def words(text: str) -> list[str]:
    """The list is shared, so do not change it."""
    return WORD.findall(text)


def word_before(text: str, position: int) -> str:
    return str(LAST_WORD.findall(text, max(0, position - 40), position)[0])


def looks_abbreviated(word: str) -> bool:
    """Whether a period after this word is likely to lie inside a sentence, as in "Prof. Li" or "3. Mai"."""
    if "." in word or word in ABBREVIATIONS:
        return True
    if word.islower():
        return len(word) < 2
    return len(word) < (4 if word.isdigit() else 5)


def is_certain(ending: re.Match[str]) -> bool:
    """Before a name or a number, only a bare period after a long word ends a sentence.

    "Calif. Governor", "art. 12" and "“Why?” Ada asked" all continue.
    """
    last, sign, following = word_before(ending.string, ending.start()), ending[0].strip(), ending[2]
    if following[0].islower() or sign.startswith(".") and looks_abbreviated(last):
        return False
    if OPENER.fullmatch(following) or not (following[0].isupper() or following[0].isdigit()):
        return True
    return sign.rstrip(OBJECT) == "." and last.islower() and len(last) > ABBREVIATION_LETTERS


def boundaries(text: str) -> Iterator[int]:
    """Yields the end of each sentence that clearly ends, and the start of the next."""
    enclosed = {index for found in ENCLOSED.finditer(text) for index in range(found.start() + 1, found.end())}
    for ending in ENDING.finditer(text):
        if ending.start(1) not in enclosed and is_certain(ending):
            yield from ending.span(1)


def split_at(text: str, cuts: Iterable[int]) -> list[str]:
    pieces = (text[start:stop].strip() for start, stop in itertools.pairwise([0, *cuts, len(text)]))
    return list(filter(None, pieces))


def certain_sentences(text: str) -> list[str]:
    return split_at(text, boundaries(text))


def possible_sentences(text: str) -> list[str]:
    return split_at(text, (ending.end() for ending in ENDING.finditer(text) if not ending[2][0].islower()))
