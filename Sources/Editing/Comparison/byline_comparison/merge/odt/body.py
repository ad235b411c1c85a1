"""Merges an ODT's body by block. It looks inside a table, a list or a paragraph that both sides revised."""

from byline_comparison.formats.odt.outline import ROW, TABLE, odt_outline, rows
from byline_comparison.formats.odt.runs import Run, nested, runs
from byline_comparison.formats.odt.xml import PARAGRAPHS, Node
from byline_comparison.formats.sentences import OBJECT, words
from byline_comparison.merge.diff3 import Overlap, combine
from byline_comparison.merge.edits import edits_in_place, find_edits
from byline_comparison.merge.rules.prose import check_prose
from byline_comparison.merge.sentences import merge_sentences

CELL = "table:table-cell"
CONTAINERS = {
    "office:text", "text:section", "text:list", "text:list-item", "text:list-header", TABLE,
    "table:table-header-rows", "table:table-rows", ROW, CELL,
}
SPACES = {"text:tab": "\t", "text:line-break": "\n"}


def features(node: Node) -> list[str]:
    """What makes two blocks alike. Their structure counts too, so that empty rows can be told from text."""
    structure = [inner.tag for inner in node.walk() if inner.tag in CONTAINERS]
    return structure + words(node.text())


def characters(paragraph: Node) -> list[Run]:
    return [
        Run(wrappers, piece) for wrappers, content in runs(paragraph)
        for piece in (content if isinstance(content, str) else [content])
    ]


def letter(run: Run) -> str:
    return run.content if isinstance(run.content, str) else SPACES.get(run.content.tag, OBJECT)


def merge_paragraph(base: Node, file: Node, other: Node) -> Node:
    versions = [characters(paragraph) for paragraph in (base, file, other)]
    texts = ["".join(map(letter, version)) for version in versions]
    return file.holding(nested(merge_sentences(versions, texts)))


def has_independent_rows(base: Node, file: Node, other: Node) -> bool:
    """Whether a change to one row of a table cannot affect another, through a column, span or formula."""
    columns = [[node for node in table.elements() if "column" in node.tag] for table in (file, other)]
    cells = [cell for table in (base, file, other) for row in rows(table) for cell in row.elements()]
    if columns[0] != columns[1] or any(cell.get("table:formula") for cell in cells):
        return False
    return all(cell.get("table:number-rows-spanned") in ("", "1") for cell in cells) or all(
        len(edit.units) == edit.stop - edit.start
        for table in (file, other) for edit in find_edits(rows(base), rows(table), features))


def can_look_inside(base: Node, file: Node, other: Node) -> bool:
    if file.holding(()) != other.holding(()) or file.tag != base.tag:
        return False
    if base.tag in PARAGRAPHS:
        return True
    if base.tag not in CONTAINERS or any(str in map(type, node.children) for node in (base, file, other)):
        return False
    if base.tag == ROW:
        return len(base.children) == len(file.children) == len(other.children)
    return base.tag != TABLE or has_independent_rows(base, file, other)


def merge_block(base: Node, file: Node, other: Node) -> Node:
    """Merges an element that both sides changed. Raises Overlap."""
    if not can_look_inside(base, file, other):
        raise Overlap(base.text())
    if base.tag in PARAGRAPHS:
        return merge_paragraph(base, file, other)
    old = base.elements()
    ours, theirs = (
        list(edits_in_place(old, new) if base.tag == ROW else find_edits(old, new, features))
        for new in (file.elements(), other.elements()))
    children = combine(old, ours, theirs, Node.text, merge_block)
    if not any(node.tag in PARAGRAPHS for child in children for node in child.walk()):
        raise Overlap(base.text())
    # To the body's outline, a whole row is one paragraph.
    if base.tag == CELL:
        check_prose([odt_outline(cell) for cell in (base, file, other)])
    return file.holding(children)
