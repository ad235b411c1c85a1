"""Treats an ODT's body as a sequence of words and markup."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from byline_comparison.formats.odt.runs import joined
from byline_comparison.formats.odt.xml import Node
from byline_comparison.merge.edits import Edit, applied
from byline_comparison.merge.verify import TOKEN, shared_edits


class End(NamedTuple):
    tag: str


# An element without its children stands for its start.
Token = str | Node | End


def tokens(node: Node) -> Iterator[Token]:
    """Yields the words and the markup. A style's name stands for its content, so formatting counts."""
    yield node.holding(())
    for child in node.children:
        yield from TOKEN.findall(child) if isinstance(child, str) else tokens(child)
    yield End(node.tag)


def tree(sequence: Iterable[Token]) -> Node:
    """Reverses `tokens`."""
    starts: list[Node] = []
    children: list[list[Node | str]] = [[]]
    for token in sequence:
        if isinstance(token, Node):
            starts.append(token)
            children.append([])
        elif isinstance(token, End):
            element = starts.pop().holding(joined(children.pop()))
            children[-1].append(element)
        else:
            children[-1].append(token)
    return Node("", children=tuple(children[0])).elements()[0]


def with_shared_corrections(base: Node, file: Node, other: Node) -> Node:
    """Returns the base after applying the word edits that are identical on both sides."""
    old, ours, theirs = (list(tokens(body)) for body in (base, file, other))

    def changes_only_text(edit: Edit) -> bool:
        is_in_text = any(isinstance(token, str) for token in old[edit.start - 1:edit.stop + 1])
        return is_in_text and all(isinstance(one, str) for one in (*old[edit.start:edit.stop], *edit.units))

    return tree(applied(old, filter(changes_only_text, shared_edits(old, ours, theirs))))
