"""New text stays under the headings that its author saw.

Ada adds a name under "Still counting", and Grace removes that heading. The name would stand under
"Elected". A line counts as a heading if it is marked as one, or if it looks like one.
"""

import itertools
import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from byline_comparison.failure import Failure
from byline_comparison.formats.markup import EMBEDDING, ITEM, without_markup
from byline_comparison.formats.outline import Outline, Paragraph
from byline_comparison.formats.sentences import FINAL_STOP, WORD, words
from byline_comparison.languages import t
from byline_comparison.merge.edits import Edit, find_edits, new_indices, positioned
from byline_comparison.merge.quotation import quotation
from byline_comparison.merge.rules.prose import adds_text, lost_and_gained
from byline_comparison.merge.rules.spelling import is_respelled, is_typo

# An unmarked heading has at most this many words.
TITLE_WORDS = 8
# A line in capitals with no more letters, such as "USA", is a name.
ACRONYM_LETTERS = 3
# These levels follow the six of marked headings. An item's depth is added to the last.
PROMINENT_TITLE, LIST_TITLE, LABEL, FIRST_LINE, PLAIN_TITLE, INTRODUCTION = range(7, 13)
# The levels of short lines without emphasis, each with its level in a text that has no such headings.
GUESSES = {LIST_TITLE: INTRODUCTION, LABEL: 0, FIRST_LINE: 0, PLAIN_TITLE: 0}
EMPHASIS = re.compile(r"(\*|_|<b>|<strong>).*(\*|_|>)\W*")
# A row with words only in its first cell.
SUBHEADING_ROW = re.compile(r"[| ]*[^|,;]*\w[^|,;\w]*[|,;][|,; ]*")
TERM = re.compile(rf"{WORD.pattern}|[?<>%$€£]")


class Heading(NamedTuple):
    level: int
    text: str


def is_title(paragraph: Paragraph) -> bool:
    """Whether a paragraph is short, and neither a sentence nor a field such as "Photo: Ada"."""
    text = without_markup(paragraph.text).strip()
    if len(text.split()) > TITLE_WORDS or not words(text) or EMBEDDING.match(text):
        return False
    if ITEM.match(paragraph.text) and not paragraph.depth:
        return False
    return text.endswith("?") or not (FINAL_STOP.search(text) or text.endswith((",", ";")))


def level_of(previous: Paragraph, paragraph: Paragraph, following: Paragraph) -> int:
    """Returns 0 for a paragraph that heads nothing."""
    if paragraph.is_code:
        return 0
    if paragraph.is_row:
        is_bare, next_is_bare = (SUBHEADING_ROW.fullmatch(row.text) for row in (paragraph, following))
        return INTRODUCTION + 1 if is_bare and following.is_row and not next_is_bare else 0
    if paragraph.level:
        return paragraph.level
    # Org writes a heading as Markdown writes an item, and its lists with dashes.
    if paragraph.text.startswith("*") and following.text.startswith(("- ", "+ ")) and is_title(paragraph):
        return PROMINENT_TITLE
    opens_list = following.depth > paragraph.depth or following.is_row
    if paragraph.depth or not is_title(paragraph):
        introduces = is_title(paragraph) or paragraph.text.endswith(":")
        return INTRODUCTION + paragraph.depth if introduces and opens_list else 0
    has_colon = paragraph.text.endswith((":", "："))
    is_in_capitals = paragraph.text.isupper() and len(paragraph.text) > ACRONYM_LETTERS
    if is_in_capitals or EMPHASIS.fullmatch(paragraph.text):
        return PROMINENT_TITLE
    if opens_list:
        return LIST_TITLE
    if paragraph.stands_out:
        return PROMINENT_TITLE if has_colon else FIRST_LINE
    if has_colon or paragraph.stands_alone and following.stands_out:
        return LABEL
    # Among short lines in a row, such as names, only the first and the last can be told to head something.
    follows_short_line = is_title(previous) and not previous.is_row and not previous.depth
    return 0 if follows_short_line and not FINAL_STOP.search(following.text) else PLAIN_TITLE


def levels(outline: Outline) -> list[int]:
    padded = [Paragraph(""), *outline.paragraphs, Paragraph("")]
    return list(map(level_of, padded, padded[1:], padded[2:]))


def has_plain_titles(outlines: Sequence[Outline]) -> bool:
    """Whether a short line without any emphasis may be a heading.

    It is none in a text that marks its headings, or if only the text's first line could be one.
    """
    if sum(0 < level < PROMINENT_TITLE for level in levels(outlines[0])) > 1:
        return False
    found = list(map(levels, outlines))
    return any(LABEL in text[:1] or not GUESSES.keys().isdisjoint(text[1:]) for text in found)


def headings_above(outline: Outline, counts_plain_titles: bool) -> list[list[Heading]]:
    """Returns the headings that each paragraph stands under, the nearest last."""
    found = []
    current: list[Heading] = []
    for paragraph, level in zip(outline.paragraphs, levels(outline), strict=True):
        if not counts_plain_titles:
            level = GUESSES.get(level, level)
        is_in_list = paragraph.is_row or paragraph.may_continue and not paragraph.depth
        if level or not is_in_list:
            # An introduction reaches only as far as its list.
            current = [one for one in current if one.level < (level or INTRODUCTION + paragraph.depth)]
        found.append(current)
        if level:
            current = [*current, Heading(level, paragraph.text)]
    return found


def without_headline(headings: list[Heading], outline: Outline) -> list[Heading]:
    """A headline above all sections tells none of them from another."""
    marked = [paragraph for paragraph in outline.paragraphs if paragraph.level and not paragraph.is_code]
    if len(headings) < 2 or not marked or headings[0].text != marked[0].text:
        return headings
    return headings[1:] if all(other.level > marked[0].level for other in marked[1:]) else headings


def is_same_heading(seen: Heading, merged: Heading, vocabulary: set[str]) -> bool:
    """A word that the result still uses was no typo, as "elected" beside a new "Ejected"."""
    old, new = (TERM.findall(without_markup(one.text).casefold()) for one in (seen, merged))
    replaced = set(old).difference(new) if len(old) == len(new) else set()
    return is_respelled(old, new) and vocabulary.isdisjoint(replaced)


def is_new_text(base: list[str], edit: Edit) -> bool:
    """One word is enough if it may be a name or a figure."""
    lost, gained = lost_and_gained(base, edit)
    names = (word for word in gained if not word.islower())
    return adds_text(base, edit) or any(not any(is_typo(old, name) for old in lost) for name in names)


def new_paragraphs(base: list[str], side: list[str], opposite: list[str]) -> Iterator[int]:
    shared = set(find_edits(base, opposite, words))
    for edit, indices in positioned(find_edits(base, side, words)):
        if edit not in shared and is_new_text(base, edit):
            yield from indices


def check_headings(outlines: Sequence[Outline]) -> None:
    """Checks the base, the file, the other text and the result."""
    base, *sides, merged = (
        [without_markup(paragraph.text) for paragraph in outline.paragraphs] for outline in outlines)
    vocabulary = set(words(" ".join(merged).casefold()))
    counts_plain_titles = has_plain_titles(outlines)
    in_result = headings_above(outlines[3], counts_plain_titles)
    for (outline, side), (_, opposite) in itertools.permutations(zip(outlines[1:3], sides, strict=True)):
        in_side = headings_above(outline, counts_plain_titles)
        places = new_indices(find_edits(side, merged, words), len(side))
        for index in new_paragraphs(base, side, opposite):
            for place in places[index]:
                if in_side[index] == in_result[place]:
                    continue
                seen = without_headline(in_side[index], outline)
                now = without_headline(in_result[place], outlines[3])
                same = (is_same_heading(old, new, vocabulary) for old, new in zip(seen, now, strict=True))
                if len(seen) != len(now) or not all(same):
                    passage = quotation(outline.paragraphs[index].text)
                    raise Failure(t(
                        "“{passage}” would stand under another heading than its author saw",
                        {"passage": passage}))
