"""Checks that a result has exactly both sides' changes.

The merge works on paragraphs and sentences. This check knows neither: it counts and compares the
tokens of whole texts, which are words, spaces, signs and markup.
"""

import re
from collections import Counter
from collections.abc import Callable, Hashable, Sequence

from byline_comparison.failure import Failure
from byline_comparison.formats.sentences import WORD
from byline_comparison.languages import t
from byline_comparison.merge.edits import Edit, applied, shortest_edits

UNVERIFIED = t("the changes are too entangled to be combined safely")
TOKEN = re.compile(f"{WORD.pattern}|.", re.DOTALL)
# This many words in a row identify a passage that was moved.
MOVED_WORDS = 3
PARAGRAPH_END = re.compile(r"[.!?][^\w\n]{0,3}\n|\n\n")

Tokens = Sequence[Hashable]
# Tells from the base, a deletion and an addition whether the latter may be where the deleted words went.
MoveTest = Callable[[Tokens, Edit, Edit], bool]


def distance(old: Tokens, new: Tokens) -> int:
    return sum(edit.stop - edit.start + len(edit.units) for edit in shortest_edits(old, new))


def phrases(tokens: Tokens, length: int) -> Counter[tuple[str, ...]]:
    found = [token for token in tokens if isinstance(token, str) and WORD.match(token)]
    return Counter(zip(*(found[start:] for start in range(length)), strict=False))


def as_text(tokens: Tokens) -> str:
    return "".join(token if isinstance(token, str) else "\n" for token in tokens)


def repeats(removed: Tokens, added: Tokens) -> bool:
    length = min(MOVED_WORDS, phrases(removed, 1).total())
    return bool(phrases(removed, length) & phrases(added, length))


def is_slight(removed: Tokens) -> bool:
    """Whether these are one or two ordinary words: no name, figure, sign or markup."""
    found = [as_text([token]) for token in removed if token != " "]
    return len(found) < MOVED_WORDS and all(word.isalpha() and word.islower() for word in found)


def may_move_text(base: Tokens, cut: Edit, addition: Edit) -> bool:
    """Both cut "new" from "the new buses". "A new vote" in another paragraph is no move of that word."""
    removed = base[cut.start:cut.stop]
    if not repeats(removed, addition.units):
        return False
    is_among_words = " " in removed
    if not (is_among_words and is_slight(removed)):
        return True
    between = base[min(cut.stop, addition.stop):max(cut.start, addition.start)]
    return not PARAGRAPH_END.search(as_text(between))


def may_move_words(base: Tokens, cut: Edit, addition: Edit) -> bool:
    """The same for bare words, which show no paragraphs."""
    removed = base[cut.start:cut.stop]
    return repeats(removed, addition.units) and not is_slight(removed)


def shared_edits(
    base: Tokens, file: Tokens, other: Tokens, *, may_move: MoveTest = may_move_text,
) -> list[Edit]:
    """Returns the edits that both sides made alike. It is no shared deletion if one side moved the words."""
    ours, theirs = set(shortest_edits(base, file)), set(shortest_edits(base, other))
    own = ours ^ theirs
    return [edit for edit in ours & theirs if edit.units or not any(may_move(base, edit, one) for one in own)]


def verify_counts(
    base: Tokens, file: Tokens, other: Tokens, merged: Tokens, *, may_move: MoveTest = may_move_text,
) -> Tokens:
    """Checks that no token was lost or invented. Returns the base with the edits that both sides made."""
    base = applied(base, shared_edits(base, file, other, may_move=may_move))
    if Counter(merged) + Counter(base) != Counter(file) + Counter(other):
        raise Failure(UNVERIFIED)
    return base


def verify(base: Tokens, file: Tokens, other: Tokens, merged: Tokens) -> None:
    """Also checks the order: each side must be exactly the other's edits away from the result."""
    base = verify_counts(base, file, other, merged)
    if distance(file, merged) != distance(base, other) or distance(other, merged) != distance(base, file):
        raise Failure(UNVERIFIED)
