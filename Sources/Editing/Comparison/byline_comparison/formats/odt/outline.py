"""Finds the paragraphs and tables of an ODT's body, or of a part of it."""

from collections.abc import Iterator

from byline_comparison.formats.odt.xml import PARAGRAPHS, Node
from byline_comparison.formats.outline import WRAPPED_LENGTHS, Outline, Paragraph
from byline_comparison.formats.sentences import FINAL_STOP

ROW = "table:table-row"
TABLE = "table:table"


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


def paragraphs(container: Node) -> Iterator[Paragraph]:
    previous = Node("")
    continues = False
    for node in container.elements():
        if node.tag == ROW:
            yield Paragraph(" | ".join(cells(node)), is_row=True)
        elif node.tag not in PARAGRAPHS:
            yield from paragraphs(node)
        elif text := wording(node):
            continues = may_continue(previous, node, continues)
            yield Paragraph(text, may_continue=continues)
        previous = node


def odt_outline(container: Node) -> Outline:
    tables = [list(map(cells, rows(node))) for node in container.walk() if node.tag == TABLE]
    return Outline(list(paragraphs(container)), list(filter(None, tables)))
