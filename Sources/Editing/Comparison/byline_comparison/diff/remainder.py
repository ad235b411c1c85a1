"""Names what differs between two texts and is not shown by the comparison by word.

It works by exclusion: whatever is neither a word nor known to be harmless must match. Only the spacing
around changed words, and the formatting that they share with their neighbors, count as part of typing.
"""

import functools
import itertools
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import NamedTuple

from byline_comparison.diff.alignment import common_length, differences, word_spans
from byline_comparison.formats.marks import (
    HIDDEN_TEXT,
    SETTINGS,
    SPACING,
    Description,
    Line,
    Mark,
    Span,
    describe,
    loosen,
)
from byline_comparison.formats.texts import LINE_END, PARTS, Text, decode, encoding_of, read, reading
from byline_comparison.languages import t


class Word(NamedTuple):
    """`lead` is everything since the previous word, and `marks` has those of each character."""

    text: str
    lead: tuple[Mark, ...]
    marks: tuple[frozenset[Mark], ...]


@functools.cache
def space(character: str, marks: frozenset[Mark]) -> tuple[Mark, ...]:
    return Mark(SPACING, character, True), *loosen(marks)


def words(lines: list[Line]) -> list[Word]:
    """Ends with an empty word, whose lead is whatever follows the last real one."""
    found: list[Word] = []
    lead: list[Mark] = []
    for _, group in itertools.groupby(itertools.chain(*lines), type):
        items = list(group)
        lead += [item for item in items if isinstance(item, Mark)]
        spans = [item for item in items if isinstance(item, Span)]
        text = "".join(span.text for span in spans)
        marks = [span.marks for span in spans for _ in span.text]
        previous = 0
        for start, end in [*word_spans(text), (len(text), len(text))]:
            for index in range(previous, start):
                lead += space(text[index], marks[index])
            if start < end:
                found.append(Word(text[start:end], tuple(lead), tuple(marks[start:end])))
                lead = []
            previous = end
    return [*found, Word("", tuple(lead), ())]


def replacements(old: Iterable[object], new: Iterable[object]) -> list[tuple[slice, slice]]:
    keys: dict[object, str] = {}
    before, after = ([keys.setdefault(item, str(len(keys))) for item in items] for items in (old, new))
    return differences(before, after)


def unequal(old: Iterable[Mark], new: Iterable[Mark]) -> set[str]:
    """Returns the names whose marks differ in value, number or order."""
    values: dict[str, tuple[list[str], list[str]]] = {}
    for side, marks in enumerate((old, new)):
        for mark in marks:
            values.setdefault(mark.name, ([], []))[side].append(mark.value)
    return {name for name, (before, after) in values.items() if before != after}


def lead_changes(old: Word, new: Word) -> set[str]:
    """An object or an empty paragraph brings spacing and formatting along, which need no names."""
    leads = old.lead, new.lead
    return (
        unequal(*([mark for mark in lead if not mark.is_loose] for lead in leads))
        or unequal(*([mark for mark in lead if mark.name == SPACING] for lead in leads))
        or unequal(*leads))


def mark_changes(old: Word, new: Word) -> set[str]:
    return {mark.name for before, after in zip(old.marks, new.marks, strict=False) for mark in before ^ after}


def marks_of(found: Iterable[Word]) -> set[Mark]:
    return set().union(*{marks for word in found for marks in word.marks})


def texts_of(found: Iterable[Word]) -> Iterator[str]:
    return (word.text for word in found)


def passage_changes(old: list[Word], new: list[Word]) -> Iterator[str]:
    # Among changed words, objects are matched by their order, because their places cannot be compared.
    objects: tuple[list[Mark], list[Mark]] = ([], [])
    for removed, added in replacements(old, new):
        before, after = old[removed], new[added]
        head = common_length(texts_of(before), texts_of(after))
        for pair in zip(before[:head], after[:head], strict=True):
            yield from lead_changes(*pair) | mark_changes(*pair)
        before, after = before[head:], after[head:]
        tail = common_length(texts_of(reversed(before)), texts_of(reversed(after)))
        for pair in zip(before[len(before) - tail:], after[len(after) - tail:], strict=True):
            yield from mark_changes(*pair)
        start = removed.start + head
        neighbors = marks_of([*old[max(start - 1, 0):start], *old[removed.stop:removed.stop + 1]])
        for own, other, pool in ((before, after, objects[0]), (after, before, objects[1])):
            pool += [mark for word in own for mark in word.lead if not mark.is_loose]
            nearby = {Mark(mark.name, mark.value) for word in other for mark in word.lead}
            nearby |= neighbors | marks_of(other)
            for mark in marks_of(own[:len(own) - tail]):
                if mark.name == HIDDEN_TEXT or not (mark.is_loose or mark in nearby):
                    yield mark.name
    yield from unequal(*objects)


def story_changes(old: list[Line], new: list[Line], has_same_words: bool) -> Iterator[str]:
    for removed, added in replacements(map(tuple, old), map(tuple, new)):
        before, after = (
            words(lines[max(span.start - 1, 0):span.stop + 1])
            for lines, span in ((old, removed), (new, added)))
        names = set(passage_changes(before, after))
        yield from names
        # Without a changed word, nothing can be excused as typing.
        if has_same_words and not names and before != after:
            first = next(pair for pair in zip(before, after, strict=False) if pair[0] != pair[1])
            yield from lead_changes(*first) or mark_changes(*first) or {SPACING}


def plain_changes(old: Text, new: Text) -> Iterator[str]:
    before, after = (LINE_END.findall(decode(text.data)) for text in (old, new))
    if before and after and (before != after if len(before) == len(after) else set(before) != set(after)):
        yield t("line ends")
    if len({(encoding_of(text.data), text.escaped_line is None) for text in (old, new)}) > 1:
        yield t("the encoding")


def described(text: Text) -> Description:
    with reading(text.label):
        return describe(text.data)


def same_words(old: Text, new: Text) -> bool:
    def in_order(text: Text, part: str) -> Iterator[str]:
        return (line[start:end] for line in text.document[part] for start, end in word_spans(line))

    pairs = (itertools.zip_longest(in_order(old, part), in_order(new, part)) for part in PARTS)
    return all(before == after for before, after in itertools.chain(*pairs))


def other_differences(old: Text, new: Text) -> list[str]:
    if old.data == new.data:
        return []
    before, after = described(old), described(new)
    if before.kind != after.kind:
        kinds = [t("plain text") if one.kind == "plain text" else one.kind for one in (before, after)]
        return [t("the file format ({old} and {new})", {"old": kinds[0], "new": kinds[1]})]
    names = unequal(sorted(before.attachments), sorted(after.attachments))
    if any(after.settings.get(key, value) != value for key, value in before.settings.items()):
        names.add(SETTINGS)
    if before.kind == "plain text":
        names.update(plain_changes(old, new))
    has_same_words = same_words(old, new)
    for key in before.stories.keys() | after.stories.keys():
        stories = before.stories.get(key, [[]]), after.stories.get(key, [[]])
        names.update(story_changes(*stories, has_same_words))
    return sorted(names)


def differing_parts(old: Path, new: Path) -> list[str]:
    """Returns plain names for the differences. Fails as `load` does if a file cannot be compared."""
    return other_differences(read(old, old.name), read(new, new.name))
