"""A sentence has one editor, and new text keeps its neighbours."""

import itertools
from collections import Counter
from collections.abc import Iterator, Sequence

from byline_comparison.failure import Failure
from byline_comparison.formats.outline import Outline, Paragraph
from byline_comparison.formats.sentences import OPENER, certain_sentences, possible_sentences, words
from byline_comparison.languages import t
from byline_comparison.merge.diff3 import Overlap
from byline_comparison.merge.edits import Edit, check_sizes, find_edits
from byline_comparison.merge.quotation import quotation

# However short a passage is, replacing this many words only revises it.
REVISED_WORDS = 2
# So many changed paragraphs in a row may follow a pattern, such as a new unit or new numbering.
SERIES = 3


def passages(paragraphs: list[Paragraph]) -> list[str]:
    """Joins the paragraphs across which a sentence may run, and leaves out rows."""
    found: list[list[str]] = []
    for paragraph in paragraphs:
        if paragraph.may_continue and found:
            found[-1].append(paragraph.text)
        elif not paragraph.is_row:
            found.append([paragraph.text])
    return list(map(" ".join, found))


def whole_sentences(outline: Outline) -> list[str]:
    return [sentence for passage in passages(outline.paragraphs) for sentence in certain_sentences(passage)]


def shortest_sentences(outline: Outline) -> list[str]:
    return [
        sentence for paragraph in outline.paragraphs
        for sentence in ([paragraph.text] if paragraph.is_row else possible_sentences(paragraph.text))
    ]


def wording_edits(base: list[str], side: list[str]) -> set[Edit]:
    """Leaves out a mere split or join, which appears as one edit or as two in a row."""
    edits = list(find_edits(base, side, words))
    remaining = set(edits)
    for group in [*map(list, itertools.pairwise(edits)), *([edit] for edit in edits)]:
        new = (str(unit) for edit in group for unit in edit.units)
        is_unbroken = len(group) == 1 or group[0].stop == group[1].start
        if is_unbroken and " ".join(new) == " ".join(base[group[0].start:group[-1].stop]):
            remaining.difference_update(group)
    return remaining


def own_edits(base: list[str], file: list[str], other: list[str]) -> tuple[list[Edit], list[Edit]]:
    """Returns each side's edits, without those that both made."""
    ours, theirs = (wording_edits(base, side) for side in (file, other))
    return sorted(ours - theirs), sorted(theirs - ours)


def changed_units(edits: list[Edit]) -> set[int]:
    return {index for edit in edits for index in range(edit.start, edit.stop)}


def growth(edit: Edit) -> int:
    return len(edit.units) - (edit.stop - edit.start)


def lost_and_gained(base: list[str], edit: Edit) -> tuple[Counter[str], Counter[str]]:
    old = Counter(words(" ".join(base[edit.start:edit.stop])))
    new = Counter(words(" ".join(map(str, edit.units))))
    return old - new, new - old


def adds_text(base: list[str], edit: Edit) -> bool:
    _, gained = lost_and_gained(base, edit)
    return growth(edit) > 0 or gained.total() > REVISED_WORDS


def disturbs(base: list[str], addition: Edit, neighbour: Edit, names: set[str]) -> bool:
    """Whether an edit beside new text may change what that text refers to."""
    precedes = neighbour.start < addition.start
    if growth(addition) <= 0:
        # Two neighbours may each be reworded in place. The result points that out.
        return precedes and growth(neighbour) < 0
    lost, gained = lost_and_gained(base, neighbour)
    is_slight = neighbour.is_revision or growth(neighbour) == 0 and lost.total() <= REVISED_WORDS
    changes_a_name = not names.isdisjoint([*lost, *gained])
    return not is_slight or precedes and changes_a_name


def disturbed_places(base: list[str], ours: list[Edit], theirs: list[Edit], names: set[str]) -> Iterator[int]:
    additions = (edit for edit in ours if adds_text(base, edit))
    for addition, edit in itertools.product(additions, theirs):
        touches = edit.start <= addition.stop and addition.start <= edit.stop
        if touches and disturbs(base, addition, edit, names):
            yield max(0, min(addition.start, edit.stop - 1))


def places_in_a_series(ours: list[Edit], theirs: list[Edit]) -> Iterator[int]:
    changed = changed_units(theirs)
    for addition in (edit for edit in ours if growth(edit) > 0):
        for start in range(addition.start - SERIES, addition.stop + 1):
            if changed.issuperset(range(start, start + SERIES)):
                yield min(addition.start, start + SERIES - 1)


def possible_names(paragraphs: list[str]) -> set[str]:
    found = set(words(" ".join(paragraphs)))
    return {word for word in found if word.lower() not in found and not OPENER.fullmatch(word)}


def check_sentences(outlines: Sequence[Outline]) -> None:
    """Ada negates "found", and Grace negates "had broken" a line later. Together they negate twice."""
    base, file, other = map(whole_sentences, outlines)
    ours, theirs = own_edits(base, file, other)
    if shared := changed_units(ours) & changed_units(theirs):
        check_sizes(edit for edit in (*ours, *theirs) if shared & changed_units([edit]))
        raise Overlap(*(base[index] for index in sorted(shared)))


def check_neighbours(outlines: Sequence[Outline]) -> None:
    """Ada cuts "Berg admitted it", and Grace adds his quote below. It would follow another speaker."""
    paragraphs = [[paragraph.text for paragraph in outline.paragraphs] for outline in outlines]
    names = possible_names([text for version in paragraphs for text in version])
    for versions in (paragraphs, list(map(shortest_sentences, outlines))):
        base = versions[0]
        for ours, theirs in itertools.permutations(own_edits(*versions)):
            places = [*disturbed_places(base, ours, theirs, names), *places_in_a_series(ours, theirs)]
            if places:
                passage = quotation(base[places[0]] if base else "")
                raise Failure(t(
                    "new words in one version may depend on what the other changed at “{passage}”",
                    {"passage": passage}))


def check_prose(outlines: Sequence[Outline]) -> None:
    """Checks the base, the file and the other text."""
    check_sentences(outlines)
    check_neighbours(outlines)
