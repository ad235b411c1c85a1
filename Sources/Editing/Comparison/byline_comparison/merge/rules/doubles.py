"""The result does not say the same thing twice.

Ada adds "Berg resigned on Monday." at the top, and Grace adds "Berg has resigned on Monday." at the end.
Two additions may share a phrase, a title or markup.
"""

import itertools
from collections import Counter
from collections.abc import Iterator, Sequence

from byline_comparison.failure import Failure
from byline_comparison.formats.markup import BULLET, without_markup
from byline_comparison.formats.outline import Outline, Paragraph
from byline_comparison.formats.sentences import FINAL_STOP, possible_sentences, words
from byline_comparison.languages import t
from byline_comparison.merge.edits import find_edits, similarity
from byline_comparison.merge.quotation import quotation
from byline_comparison.merge.rules.prose import passages

# Two sentences are nearly the same if they share this fraction of their words.
NEARLY_THE_SAME = 0.75
# A sentence with at least this many words is also repeated by a longer one that has them all.
CONTAINED_WORDS = 5


def wording(text: str) -> list[str]:
    text = f"{text.lstrip('> ')} "
    bullet = BULLET.match(text)
    return words(without_markup(text[bullet.end() if bullet else 0:].strip()).casefold())


def statements(outline: Outline, base: set[str]) -> Iterator[Paragraph]:
    """Leaves out code, the headings of tables, and a section's title that recurs or heads new text."""
    headings = [wording(" ".join(table[0])) for table in outline.tables if len(table) > 1]
    worded = (paragraph for paragraph in outline.paragraphs if words(paragraph.text))
    for paragraph, following in itertools.pairwise([*worded, Paragraph("")]):
        has_new_text = bool(following.text) and following.text not in base
        heads_section = paragraph.level and (paragraph.text in base or has_new_text)
        heads_table = paragraph.is_row and wording(paragraph.text) in headings
        if not (paragraph.is_code or heads_section or heads_table):
            yield paragraph
    yield from outline.notes


def sentences(paragraphs: list[Paragraph]) -> list[str]:
    return [sentence for passage in passages(paragraphs) for sentence in possible_sentences(passage)]


def repeated(versions: list[list[str]]) -> Iterator[str]:
    """Yields what the result has more often than either side."""
    file, other, merged = (Counter(tuple(wording(text)) for text in version) for version in versions[1:])
    surplus = merged - (file | other)
    for text in versions[3]:
        key = tuple(wording(text))
        if key and surplus[key] and file[key] and other[key]:
            yield text


def is_contained(sentence: str, own: Counter[str], other: Counter[str]) -> bool:
    return own.total() >= CONTAINED_WORDS and own <= other and bool(FINAL_STOP.search(sentence))


def nearly_repeated(base: list[str], file: list[str], other: list[str]) -> Iterator[str]:
    """Yields each new sentence of the file that resembles a new sentence of the other text."""
    def new_sentences(side: list[str], opposite: list[str]) -> dict[str, Counter[str]]:
        known = {*base, *opposite}
        additions = (edit for edit in find_edits(base, side, words) if not edit.is_revision)
        added = (str(unit) for edit in additions for unit in edit.units)
        return {sentence: Counter(wording(sentence)) for sentence in added if sentence not in known}

    pairs = itertools.product(new_sentences(file, other).items(), new_sentences(other, file).items())
    for (first, ours), (second, theirs) in pairs:
        is_similar = similarity(ours, theirs) >= NEARLY_THE_SAME
        if is_similar or is_contained(first, ours, theirs) or is_contained(second, theirs, ours):
            yield first


def check_doubles(outlines: Sequence[Outline]) -> None:
    """Checks the base, the file, the other text and the result."""
    base = {paragraph.text for paragraph in outlines[0].paragraphs}
    paragraphs = [list(statements(outline, base)) for outline in outlines]
    by_paragraph = [[paragraph.text for paragraph in version] for version in paragraphs]
    by_sentence = list(map(sentences, paragraphs))
    doubled = repeated(by_paragraph), repeated(by_sentence), nearly_repeated(*by_sentence[:3])
    for text in itertools.chain(*doubled):
        raise Failure(t(
            "both versions add nearly the same words at different places: “{passage}”",
            {"passage": quotation(text)}))
