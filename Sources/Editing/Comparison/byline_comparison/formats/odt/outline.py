"""Finds the paragraphs and tables of an ODT's body, or of a part of it."""

import re
from collections.abc import Iterator

from byline_comparison.formats.odt.xml import PARAGRAPHS, Node
from byline_comparison.formats.outline import WRAPPED_LENGTHS, Outline, Paragraph
from byline_comparison.formats.sentences import FINAL_STOP

ROW = "table:table-row"
TABLE = "table:table"
HEADING_STYLE = re.compile(r"Title|Heading(?:_20_)?(\d?)")


def rows(table: Node) -> list[Node]:
    return [node for node in table.walk() if node.tag == ROW]


def wording(node: Node) -> str:
    """A picture without any words around it goes by its name."""
    names = (inner.get("draw:name") for inner in node.walk())
    return " ".join(node.text().split() or filter(None, names))


def cells(row: Node) -> list[str]:
    return list(map(wording, row.elements()))


def may_continue(previous: Node, paragraph: Node, is_in_sentence: bool) -> bool:
    """Pasted text can have a paragraph for each of its lines."""
    if previous.tag != "text:p" or previous.holding(()) != paragraph.holding(()):
        return False
    line, following = wording(previous), wording(paragraph)
    if following[0].islower() and FINAL_STOP.search(following):
        return True
    return (is_in_sentence or len(line) in WRAPPED_LENGTHS) and not FINAL_STOP.search(line)


def heading_level(paragraph: Node) -> int:
    if paragraph.tag == "text:h":
        level = paragraph.get("text:outline-level")
    elif style := HEADING_STYLE.fullmatch(paragraph.get("text:style-name")):
        level = style[1] or ""
    else:
        return 0
    return int(level) if re.fullmatch("[1-6]", level) else 1


def stands_out(previous: Node, paragraph: Node, following: Node) -> bool:
    def look(node: Node) -> list[Node]:
        """The paragraph's style, and that of a span around all its text."""
        spans = node.elements("text:span") if len(node.children) == 1 else []
        return [one.holding(()) for one in (node, *spans)]

    if not wording(following):
        return False
    return not wording(previous) or look(paragraph) not in (look(previous), look(following))


def paragraphs(container: Node, depth: int = 0) -> Iterator[Paragraph]:
    nodes = [Node(""), *container.elements(), Node("")]
    continues = False
    for previous, node, following in zip(nodes, nodes[1:], nodes[2:], strict=False):
        if node.tag == ROW:
            yield Paragraph(" | ".join(cells(node)), is_row=True)
        elif node.tag not in PARAGRAPHS:
            yield from paragraphs(node, depth + (node.tag == "text:list"))
        elif text := wording(node):
            continues = may_continue(previous, node, continues)
            yield Paragraph(
                text, may_continue=continues, level=heading_level(node), depth=depth,
                stands_out=stands_out(previous, node, following))


def odt_outline(container: Node) -> Outline:
    tables = [list(map(cells, rows(node))) for node in container.walk() if node.tag == TABLE]
    notes = [note for node in container.walk() if node.tag == "text:note-body" for note in paragraphs(node)]
    body = list(paragraphs(container))
    return Outline(body, list(filter(None, tables)), [paragraph.text for paragraph in body], notes)
