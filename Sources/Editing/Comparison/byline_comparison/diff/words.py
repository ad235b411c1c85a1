"""Finds the words that were removed from a text, and those that were added."""

import functools
import itertools
from collections.abc import Iterator
from dataclasses import dataclass
from typing import NamedTuple

from byline_comparison.diff.alignment import differences, word_spans
from byline_comparison.formats.sentences import CACHED_PARAGRAPHS
from byline_comparison.formats.texts import PARTS, Document, printable


class Numbered(NamedTuple):
    """A paragraph or one of its words, with the paragraph's number."""

    number: int
    text: str
    joined: bool = False


def texts(items: list[Numbered]) -> list[str]:
    return [item.text for item in items]


@functools.lru_cache(CACHED_PARAGRAPHS)
def words_of(number: int, text: str) -> tuple[Numbered, ...]:
    return tuple(
        Numbered(number, text[start:end], start > 0 and text[start - 1] != " ")
        for start, end in word_spans(text))


def words(paragraphs: list[Numbered]) -> list[Numbered]:
    return [word for number, text, _ in paragraphs for word in words_of(number, text)]


def by_paragraph(items: list[Numbered]) -> list[list[Numbered]]:
    return [list(group) for _, group in itertools.groupby(items, lambda item: item.number)]


class AlignedWord(NamedTuple):
    """A word with its paragraph's number in each text, or 0 where it is absent."""

    text: str
    old: int
    new: int
    joined: bool

    def change(self) -> str:
        return "same" if self.old and self.new else "removed" if self.old else "added"


def align(old: list[Numbered], new: list[Numbered]) -> Iterator[AlignedWord]:
    old_end = new_end = 0
    ends = (slice(len(old), len(old)), slice(len(new), len(new)))
    for removed, added in [*differences(texts(old), texts(new)), ends]:
        for before, after in zip(old[old_end:removed.start], new[new_end:added.start], strict=True):
            yield AlignedWord(after.text, before.number, after.number, after.joined)
        # A change that spans paragraphs is shown in each of them.
        for left, right in itertools.zip_longest(by_paragraph(old[removed]), by_paragraph(new[added])):
            yield from (AlignedWord(text, number, 0, joined) for number, text, joined in left or ())
            yield from (AlignedWord(text, 0, number, joined) for number, text, joined in right or ())
        old_end, new_end = removed.stop, added.stop


def split_paragraphs(aligned: Iterator[AlignedWord]) -> Iterator[tuple[int, list[AlignedWord]]]:
    """Yields the numbered paragraphs of the new text, and between them those that were removed."""
    old = new = 0
    paragraph: list[AlignedWord] = []
    for word in aligned:
        current, following = (new, word.new) if new and word.new else (old, word.old)
        if current and following and current != following:
            yield new or old, paragraph
            old, new, paragraph = 0, 0, []
        old, new = word.old or old, word.new or new
        paragraph.append(word)
    yield new or old, paragraph


@dataclass
class Run:
    change: str
    text: str
    joined: bool = False


def join(change: str, group: list[AlignedWord]) -> Run:
    text = "".join(word.text if word.joined else f" {word.text}" for word in group)
    return Run(change, printable(text.lstrip(" ")), group[0].joined)


@dataclass
class ChangedParagraph:
    part: str
    number: int
    runs: list[Run]


def compare(old: Document, new: Document) -> Iterator[ChangedParagraph]:
    """Matches whole paragraphs first, so that common words do not tie unrelated paragraphs together."""
    for part in PARTS:
        before, after = (
            [Numbered(number, text) for number, text in enumerate(document[part], 1) if text]
            for document in (old, new)
        )
        for removed, added in differences(texts(before), texts(after)):
            for number, aligned in split_paragraphs(align(words(before[removed]), words(after[added]))):
                runs = [
                    join(change, list(group))
                    for change, group in itertools.groupby(aligned, AlignedWord.change)
                ]
                if any(run.change != "same" for run in runs):
                    yield ChangedParagraph(part, number, runs)
