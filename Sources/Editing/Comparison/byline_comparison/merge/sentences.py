"""Merges two revisions of one paragraph by sentence."""

import itertools
import re
from collections.abc import Hashable, Iterator, Sequence
from typing import TypeVar

from byline_comparison.merge.diff3 import combine
from byline_comparison.merge.edits import find_edits

# Stands for a note, a picture or another element in a paragraph's text.
OBJECT = "\ufffc"
UNSPACED = "\u0e00-\u0eff\u1000-\u109f\u1780-\u17ff\u3040-\u30ff\u3400-\u9fff"
WORD = re.compile(f"[{UNSPACED}]|[^\\W{UNSPACED}]+")
CLOSERS = f"[\"'’”“»«)\\]」』*_{OBJECT}]*"
ENDING = re.compile(f"(?:[.!?।؟]{CLOSERS}(?=\\s)|[。！？]+{CLOSERS})(\\s*)(?=\\W{{0,9}}(\\w))")
LAST_WORD = re.compile(r"[\w.]*(?=\W*$)")
ABBREVIATIONS = {"approx", "bzw", "ca", "cf", "etc", "evtl", "ggf", "incl", "inkl", "Messrs", "vgl", "vs"}

# A character, with its formatting if it has any.
Character = TypeVar("Character", bound=Hashable)


def words(text: str) -> list[str]:
    return WORD.findall(text)


def may_be_abbreviated(word: str) -> bool:
    """Whether a period after this word may lie inside a sentence, as in "Prof. Li" or "3. Mai"."""
    shortest = 2 if word.islower() else 4 if word.isdigit() else 5
    return len(word) < shortest or "." in word or word in ABBREVIATIONS


def boundaries(text: str) -> Iterator[int]:
    """Yields the end of each sentence that clearly ends, and the start of the next."""
    for ending in ENDING.finditer(text):
        last_word = LAST_WORD.findall(text, max(0, ending.start() - 40), ending.start())[0]
        if not (ending[2].islower() or ending[0].startswith(".") and may_be_abbreviated(last_word)):
            yield from ending.span(1)


def merge_sentences(versions: Sequence[Sequence[Character]], texts: Sequence[str]) -> list[Character]:
    """Merges the base, the file and the other text. `texts` has a letter for each of their characters."""
    text_of: dict[tuple[Character, ...], str] = {}
    sentences = []
    for characters, text in zip(versions, texts, strict=True):
        cuts = itertools.pairwise(sorted({0, *boundaries(text), len(text.rstrip()), len(text)}))
        pieces = [(tuple(characters[start:stop]), text[start:stop]) for start, stop in cuts]
        text_of.update(pieces)
        sentences.append([sentence for sentence, _ in pieces])
    base, *sides = sentences
    file, other = (list(find_edits(base, side, lambda unit: words(text_of[unit]))) for side in sides)
    merged = combine(base, file, other, lambda unit: text_of[unit].replace(OBJECT, ""))
    return list(itertools.chain(*merged))
