"""Checks that a result has exactly both sides' changes.

The merge works on paragraphs and sentences. This check knows neither: it counts and compares the
tokens of whole texts, which are words, spaces, signs and markup.
"""

import re
from collections import Counter
from collections.abc import Hashable, Sequence

from merge_edits import Edit, shortest_edits
from merge_sentences import WORD
from texts import Failure

UNVERIFIED = "the changes are too entangled to be combined safely"
TOKEN = re.compile(f"{WORD.pattern}|.", re.DOTALL)
# This many words in a row identify a passage that was moved.
MOVED_WORDS = 3

Tokens = Sequence[Hashable]


def distance(old: Tokens, new: Tokens) -> int:
    return sum(edit.stop - edit.start + len(edit.units) for edit in shortest_edits(old, new))


def phrases(tokens: Tokens, length: int) -> set[tuple[str, ...]]:
    found = [token for token in tokens if isinstance(token, str) and WORD.match(token)]
    return {tuple(found[start:start + length]) for start in range(len(found) - length + 1)}


def may_have_moved(removed: Tokens, additions: set[Edit]) -> bool:
    length = next((count for count in range(MOVED_WORDS, 0, -1) if phrases(removed, count)), 0)
    wanted = phrases(removed, length)
    return length > 0 and any(wanted & phrases(edit.units, length) for edit in additions)


def with_shared_edits(base: Tokens, file: Tokens, other: Tokens) -> Tokens:
    """Returns the base with the edits that both sides made alike."""
    ours, theirs = set(shortest_edits(base, file)), set(shortest_edits(base, other))
    result = list(base)
    for start, stop, units, _ in sorted(ours & theirs, key=lambda edit: -edit.start):
        # One side may have moved what the other deleted, or moved elsewhere.
        if not units and may_have_moved(base[start:stop], ours ^ theirs):
            raise Failure(UNVERIFIED)
        result[start:stop] = units
    return result


def verify(base: Tokens, file: Tokens, other: Tokens, merged: Tokens) -> None:
    """No token may be lost or invented, and each side must be just the other's edits away from the result."""
    base = with_shared_edits(base, file, other)
    if not (
        Counter(merged) + Counter(base) == Counter(file) + Counter(other)
        and distance(file, merged) == distance(base, other)
        and distance(other, merged) == distance(base, file)
    ):
        raise Failure(UNVERIFIED)
