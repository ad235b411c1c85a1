"""Marks each side's changes in the merged text.

Every word that is not marked as removed is read from the merged file. What the result has beyond the
other text is the file's change, and the other way round.
"""

import itertools
import unicodedata
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from byline_comparison.diff.words import AlignedWord, Numbered, Run, align, join, split_paragraphs, words
from byline_comparison.formats.plain import plain_outline
from byline_comparison.formats.texts import BODY, PARTS, ZIP_SIGNATURE, Text, decode
from byline_comparison.merge.edits import find_edits, positioned

# 0 is the file, and 1 is the other text.
Sides = tuple[int, ...]


@dataclass
class MergedRun(Run):
    sides: Sides = ()


@dataclass
class MergedParagraph:
    part: str
    runs: list[MergedRun]
    # Whether it is changed, or next to a changed paragraph.
    excerpt: bool = False
    # Whether one side changed it, and the other side changed it too or a neighbour.
    close: bool = False

    def editors(self) -> set[int]:
        """The sides that made a change of their own."""
        return {run.sides[0] for run in self.runs if len(run.sides) == 1}


class Change(NamedTuple):
    """A word that was added or removed."""

    word: AlignedWord
    # Its paragraph in the new text, or the one before it if its whole paragraph was removed.
    paragraph: int
    # How many words of that paragraph precede it. None if its whole paragraph was removed.
    position: int | None
    # The old text's word that precedes it, as a paragraph's number and a count of words.
    origin: tuple[int, int]

    def identity(self) -> tuple[object, ...]:
        return self.origin, self.word.text, self.word.change()


def paragraphs_of(text: Text, part: str) -> list[str]:
    if part != BODY or text.data.startswith(ZIP_SIGNATURE):
        return text.document[part]
    outline = plain_outline(unicodedata.normalize("NFC", decode(text.data)))
    return [paragraph.text for paragraph in outline.paragraphs]


def numbered_words(paragraphs: list[str], start: int, stop: int) -> list[Numbered]:
    return words([Numbered(index + 1, paragraphs[index]) for index in range(start, stop)])


def changes(old: list[str], new: list[str]) -> Iterator[Change]:
    for (start, stop, *_), indices in positioned(find_edits(old, new, str.split)):
        number = indices.start
        origin = (start, -1)
        aligned = align(numbered_words(old, start, stop), numbered_words(new, number, indices.stop))
        positions: defaultdict[int, int] = defaultdict(int)
        for _number, group in split_paragraphs(aligned):
            kept = next((word.new for word in group if word.new), None)
            number = kept or number
            for word in group:
                if word.old:
                    origin = (word.old, origin[1] + 1 if origin[0] == word.old else 0)
                if word.change() != "same":
                    yield Change(word, number, positions[number] if kept else None, origin)
                positions[word.new] += 1


def attributed_changes(versions: Sequence[list[str]]) -> Iterator[tuple[Change, Sides]]:
    base, file, other, merged = versions
    ours, theirs = ({change.identity() for change in changes(base, side)} for side in (file, other))
    if shared := ours & theirs:
        yield from ((change, (0, 1)) for change in changes(base, merged) if change.identity() in shared)
    yield from ((change, (0,)) for change in changes(other, merged))
    yield from ((change, (1,)) for change in changes(file, merged))


def runs_of(marked: list[tuple[AlignedWord, Sides]]) -> list[MergedRun]:
    runs = []
    for (change, sides), group in itertools.groupby(marked, lambda pair: (pair[0].change(), pair[1])):
        run = join(change, [word for word, _ in group])
        runs.append(MergedRun(change, run.text, run.joined, sides))
    return runs


def marked_paragraphs(versions: Sequence[list[str]]) -> Iterator[list[MergedRun]]:
    added = {}
    removed = defaultdict(list)
    for change, sides in attributed_changes(versions):
        if change.word.new:
            added[change.paragraph, change.position] = change.word, sides
        else:
            removed[change.paragraph, change.position].append((change.word, sides))
    for number, text in enumerate(["", *versions[-1]]):
        marked = list(removed.get((number, 0), []))
        for position, word in enumerate(words([Numbered(number, text)])):
            unchanged = AlignedWord(word.text, number, number, word.joined)
            marked.append(added.get((number, position), (unchanged, ())))
            marked += removed.get((number, position + 1), [])
        if marked:
            yield runs_of(marked)
        for _, cut in itertools.groupby(removed[number, None], lambda pair: (pair[0].old, pair[1])):
            yield runs_of(list(cut))


def marked_result(texts: Sequence[Text]) -> Iterator[MergedParagraph]:
    """Reads the base, the file, the other text and the merged text."""
    for part in PARTS:
        versions = [paragraphs_of(text, part) for text in texts]
        paragraphs = [MergedParagraph(part, runs) for runs in marked_paragraphs(versions)]
        for index, paragraph in enumerate(paragraphs):
            around = paragraphs[max(0, index - 1):index + 2]
            editors = {side for one in around for side in one.editors()}
            paragraph.excerpt = any(run.sides for one in around for run in one.runs)
            paragraph.close = bool(paragraph.editors()) and len(editors) > 1
        yield from paragraphs
