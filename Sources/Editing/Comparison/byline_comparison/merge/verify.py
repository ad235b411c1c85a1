"""Checks that a result has exactly both sides' changes.

The merge works on paragraphs and sentences. This check knows neither: it counts and compares the
tokens of whole texts, which are words, spaces, signs and markup.
"""

import re
from collections import Counter
from collections.abc import Hashable, Sequence

from byline_comparison.failure import Failure
from byline_comparison.formats.sentences import WORD
from byline_comparison.merge.edits import Edit, applied, shortest_edits

UNVERIFIED = "the changes are too entangled to be combined safely"
TOKEN = re.compile(f"{WORD.pattern}|.", re.DOTALL)
# This many words in a row identify a passage that was moved.
MOVED_WORDS = 3

Tokens = Sequence[Hashable]


def distance(old: Tokens, new: Tokens) -> int:
    return sum(edit.stop - edit.start + len(edit.units) for edit in shortest_edits(old, new))


def phrases(tokens: Tokens, length: int) -> Counter[tuple[str, ...]]:
    found = [token for token in tokens if isinstance(token, str) and WORD.match(token)]
    return Counter(zip(*(found[start:] for start in range(length)), strict=False))


def may_have_moved(removed: Tokens, additions: set[Edit]) -> bool:
    length = next((count for count in range(MOVED_WORDS, 0, -1) if phrases(removed, count)), 0)
    wanted = phrases(removed, length)
    return length > 0 and any(wanted & phrases(edit.units, length) for edit in additions)


def shared_edits(base: Tokens, file: Tokens, other: Tokens) -> list[Edit]:
    """Returns the edits that both sides made alike. It is no shared deletion if one side moved the words."""
    ours, theirs = set(shortest_edits(base, file)), set(shortest_edits(base, other))
    own = ours ^ theirs
    return [
        edit for edit in ours & theirs if edit.units or not may_have_moved(base[edit.start:edit.stop], own)]


def verify_counts(base: Tokens, file: Tokens, other: Tokens, merged: Tokens) -> Tokens:
    """Checks that no token was lost or invented. Returns the base with the edits that both sides made."""
    base = applied(base, shared_edits(base, file, other))
    if Counter(merged) + Counter(base) != Counter(file) + Counter(other):
        raise Failure(UNVERIFIED)
    return base


def verify(base: Tokens, file: Tokens, other: Tokens, merged: Tokens) -> None:
    """Also checks the order: each side must be exactly the other's edits away from the result."""
    base = verify_counts(base, file, other, merged)
    if distance(file, merged) != distance(base, other) or distance(other, merged) != distance(base, file):
        raise Failure(UNVERIFIED)
