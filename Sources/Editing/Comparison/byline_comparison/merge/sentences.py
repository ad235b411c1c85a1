"""Merges two revisions of one paragraph by sentence."""

import itertools
from collections.abc import Hashable, Sequence
from typing import TypeVar

from byline_comparison.formats.sentences import OBJECT, boundaries, words
from byline_comparison.merge.diff3 import combine
from byline_comparison.merge.edits import find_edits

# A character, with its formatting if it has any.
Character = TypeVar("Character", bound=Hashable)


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
