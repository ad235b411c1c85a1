"""An XML tree that can be compared and hashed. Names keep their prefixes, on which ODF's formulas rely."""

import hashlib
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from xml.parsers import expat

from byline_comparison.formats.texts import MAX_ELEMENTS, check_depth, check_size, parse_xml

PARAGRAPHS = ("text:p", "text:h")
WRAPPERS = ("text:span", "text:a")
# In other elements, white space between the children is only indentation.
MIXED = {*PARAGRAPHS, *WRAPPERS, "text:meta", "text:meta-field", "text:ruby-base"}
# Elements whose text is not read as part of the text around them.
ASIDES = {"text:note", "office:annotation", "text:changed-region", "office:binary-data"}
ESCAPES = {ord(character): f"&#{ord(character)};" for character in '&<>"\t\n\r'}


@dataclass(frozen=True, slots=True)
class Node:
    tag: str
    attributes: tuple[tuple[str, str], ...] = ()
    children: "tuple[Node | str, ...]" = ()
    # What is written instead, for an element whose content Writer computes. It is not compared.
    original: "Node | None" = field(default=None, compare=False, repr=False)

    def get(self, name: str) -> str:
        return next((value for key, value in self.attributes if key == name), "")

    def setting(self, values: dict[str, str | None]) -> "Node":
        """Returns a copy with these attributes. None removes one."""
        attributes = sorted({**dict(self.attributes), **values}.items())
        return replace(self, attributes=tuple((key, value) for key, value in attributes if value is not None))

    def holding(self, children: "Iterable[Node | str]") -> "Node":
        return Node(self.tag, self.attributes, tuple(children), self.original)

    def elements(self, *tags: str) -> "list[Node]":
        """Returns the child elements with one of these tags, or all of them."""
        found = (child for child in self.children if isinstance(child, Node))
        return [child for child in found if not tags or child.tag in tags]

    def walk(self) -> "Iterator[Node]":
        pending = [self]
        while pending:
            yield (node := pending.pop())
            pending += reversed(node.elements())

    def text(self) -> str:
        """Returns the words inside, without those of notes and comments."""
        pieces = (
            child if isinstance(child, str) else child.text() + " " * (child.tag not in WRAPPERS)
            for child in self.children if isinstance(child, str) or child.tag not in ASIDES)
        return "".join(pieces)

    def rewritten(self, change: "Callable[[Node], Node | None]") -> "Node":
        """Passes every element inside to `change`, children first. None removes the element."""
        children = (
            change(child.rewritten(change)) if isinstance(child, Node) else child for child in self.children)
        return self.holding(filter(None, children)) if self.children else self


def digest(value: object) -> str:
    return hashlib.sha256(repr(value).encode()).hexdigest()[:16]


def check_namespaces(markup: bytes) -> None:
    expat.ParserCreate(namespace_separator=" ").Parse(markup, True)


def parse(markup: bytes) -> Node:
    open_elements: list[list[Node | str]] = [[]]
    heads: list[tuple[tuple[str, str], ...]] = []
    count = 0

    def start(_: str, attributes: dict[str, str]) -> None:
        nonlocal count
        check_size(count := count + 1, MAX_ELEMENTS, "XML elements")
        check_depth(len(open_elements))
        heads.append(tuple(sorted(attributes.items())))
        open_elements.append([])

    def end(tag: str) -> None:
        children = open_elements.pop()
        if tag not in MIXED and any(isinstance(child, Node) for child in children):
            children = [child for child in children if isinstance(child, Node) or child.strip(" \t\r\n")]
        open_elements[-1].append(Node(tag, heads.pop(), tuple(children)))

    # The manifest of an old OpenOffice file has a document type.
    parse_xml(markup, start, end, lambda text: open_elements[-1].append(text), allows_doctype=True)
    check_namespaces(markup)
    return Node("", children=tuple(open_elements[0])).elements()[0]


def markup_of(node: Node | str) -> str:
    if isinstance(node, str):
        return node.translate(ESCAPES)
    node = node.original or node
    head = node.tag + "".join(f' {key}="{value.translate(ESCAPES)}"' for key, value in node.attributes)
    return f"<{head}>{''.join(map(markup_of, node.children))}</{node.tag}>" if node.children else f"<{head}/>"


def serialize(root: Node) -> bytes:
    """Returns the markup, after checking that it is well formed and declares its namespaces."""
    markup = f'<?xml version="1.0" encoding="UTF-8"?>\n{markup_of(root)}'.encode()
    check_namespaces(markup)
    return markup
