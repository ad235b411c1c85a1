"""Lets a paragraph that one side only wrapped again merge with the other side's words.

Ada wraps a paragraph at 60 columns, and Grace changes a word in it. Ada's line breaks are carried into
the base and into Grace's text, so that only the word is left to merge.
"""

import itertools
import re

from byline_comparison.formats.delimited import SPACES, find_table
from byline_comparison.formats.markup import ITEM, STANDS_ALONE
from byline_comparison.formats.sentences import FINAL_STOP, words
from byline_comparison.merge.edits import find_edits, new_indices, revisions, shortest_edits

# The space between two words. Two spaces at the end of a line are Markdown's hard break, and no gap.
GAP = re.compile(r"(?<=\S)( ?\n[ >]*| +)(?=[^\s>])")


def split_passages(text: str) -> list[str]:
    """Splits a text into paragraphs, list items and the lines between them."""
    passages: list[list[str]] = []
    for previous, line in itertools.pairwise(["", *text.split("\n")]):
        above, content = previous.lstrip(" >"), line.lstrip(" >")
        is_apart = any(not one.strip() or STANDS_ALONE.match(one) for one in (above, content))
        is_quoted_deeper = line.removesuffix(content).count(">") > previous.removesuffix(above).count(">")
        if is_apart or is_quoted_deeper or ITEM.match(content):
            passages.append([])
        passages[-1].append(line)
    return list(map("\n".join, passages))


def is_prose(passage: str) -> bool:
    _, delimiter = find_table(passage.split("\n"))
    return delimiter in ("", SPACES) and bool(FINAL_STOP.search(passage) or passage.endswith(":"))


def wrapped_like(model: str, passage: str) -> str:
    """Gives each word the gap that precedes it, or the word that it replaced, in the model."""
    old, new = GAP.split(model), GAP.split(passage)
    if "\n" not in model:
        return " ".join(new[::2])
    places = new_indices(shortest_edits(old[::2], new[::2]), len(old[::2]))
    gaps = {place.start: gap for place, gap in zip(places[1:], old[1::2], strict=True) if place}
    for index in range(1, len(new), 2):
        new[index] = gaps.get((index + 1) // 2, new[index])
    return "".join(new)


def with_shared_wrapping(*texts: str) -> list[str]:
    """Returns the base, the file and the other text with the same words as before."""
    base, *sides = map(split_passages, texts)
    for wrapper, writer in itertools.permutations(sides):
        ours, theirs = (revisions(find_edits(base, side, words)) for side in (wrapper, writer))
        for index in ours.keys() & theirs.keys():
            model, written = wrapper[ours[index]], writer[theirs[index]]
            is_only_wrapped = GAP.split(model)[::2] == GAP.split(base[index])[::2]
            if not is_only_wrapped or not all(map(is_prose, (base[index], model, written))):
                continue
            wrapped = wrapped_like(model, written)
            # A word such as "-" or "1." must not turn into a list's bullet.
            if len(split_passages(wrapped)) == 1:
                base[index] = model
                writer[theirs[index]] = wrapped
    return ["\n".join(passages) for passages in (base, *sides)]
