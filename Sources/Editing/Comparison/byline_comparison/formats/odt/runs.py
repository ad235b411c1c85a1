"""Gives an ODT paragraph one form, however its spans, spaces and page breaks were written."""

import itertools
import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from byline_comparison.formats.odt.xml import PARAGRAPHS, WRAPPERS, Node

# Writer computes these again, so two saves of one text differ in them.
COMPUTED = {
    f"text:{name}" for name in (
        "character-count", "date", "editing-cycles", "editing-duration", "file-name", "modification-date",
        "modification-time", "note-citation", "number", "page-count", "page-number", "paragraph-count",
        "time", "word-count")
}
# A longer row of spaces stays an element.
MAX_SPACES = 100
COLLAPSIBLE = re.compile(f"(?<![^ ])( {{1,{MAX_SPACES}}})")


class Run(NamedTuple):
    """Some text or an element, with the spans and links around it."""

    wrappers: tuple[Node, ...]
    content: Node | str


def runs(node: Node, wrappers: tuple[Node, ...] = ()) -> Iterator[Run]:
    for child in node.children:
        if isinstance(child, Node) and child.tag in WRAPPERS and not child.attributes:
            yield from runs(child, wrappers)
        elif isinstance(child, Node) and child.tag in WRAPPERS and child.children:
            yield from runs(child, (*wrappers, child.holding(())))
        else:
            yield Run(wrappers, child)


def joined(contents: Iterable[Node | str]) -> Iterator[Node | str]:
    for kind, group in itertools.groupby(contents, type):
        if kind is str:
            yield "".join(map(str, group))
        else:
            yield from group


def nested(flat: Iterable[Run], depth: int = 0) -> Iterator[Node | str]:
    """Reverses `runs`, with as few spans and strings as possible."""
    for wrappers, group in itertools.groupby(flat, lambda run: run.wrappers[depth:depth + 1]):
        if wrappers:
            yield wrappers[0].holding(nested(group, depth + 1))
        else:
            yield from joined(run.content for run in group)


def with_literal_spaces(flat: Iterable[Run]) -> Iterator[Run]:
    skips_space = True
    for wrappers, content in flat:
        if isinstance(content, str):
            content = re.sub("[ \t\r\n]+", " ", content).removeprefix(" " * skips_space)
            skips_space = content.endswith(" ") if content else skips_space
        else:
            skips_space = False
            if content.tag == "text:s" and 0 < (count := int(content.get("text:c") or 1)) <= MAX_SPACES:
                content = " " * count
        if content:
            yield Run(wrappers, content)


def with_space_elements(flat: Iterable[Run]) -> Iterator[Run]:
    for wrappers, content in flat:
        if isinstance(content, Node):
            yield Run(wrappers, content)
            continue
        for index, piece in enumerate(COLLAPSIBLE.split(content)):
            if piece:
                yield Run(wrappers, Node("text:s", (("text:c", str(len(piece))),)) if index % 2 else piece)


def plain_form(node: Node) -> Node | None:
    """Returns an element in the form in which it is merged."""
    if node.tag == "text:soft-page-break" or node.tag == "office:forms" and not node.children:
        return None
    if node.tag in PARAGRAPHS:
        return node.holding(nested(with_literal_spaces(runs(node))))
    if node.tag in COMPUTED and node.get("text:fixed") != "true":
        bare = node.setting({"text:date-value": None, "text:time-value": None})
        return Node(node.tag, bare.attributes, original=node)
    return node.setting({"text:use-soft-page-breaks": None}) if node.tag == "office:text" else node


def written_form(node: Node) -> Node:
    return node.holding(nested(with_space_elements(runs(node)))) if node.tag in PARAGRAPHS else node
