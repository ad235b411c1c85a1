"""Finds the numbers that an ODT shows for figures and cross-references.

Writer numbers notes and lists when it opens a file, but keeps these until the fields are updated. A merge
must not leave one of them out of date.
"""

from collections import Counter

from byline_comparison.formats.odt.ids import IDENTIFIERS
from byline_comparison.formats.odt.xml import Node

REFERENCES = ("text:note-ref", "text:sequence-ref", "text:bookmark-ref", "text:reference-ref")
MARKS = ("text:bookmark", "text:reference-mark")
NUMBERED_BLOCKS = ("text:h", "text:list-item")


def shows_number(reference: Node) -> bool:
    shown = reference.get("text:reference-format")
    is_counted = reference.tag in ("text:note-ref", "text:sequence-ref")
    return shown not in ("page", "direction") if is_counted else shown.startswith(("number", "chapter"))


def shown_numbers(content: Node) -> set[tuple[str, str, int]]:
    """Returns each such field's tag and text, and the position of what it counts."""
    counts: Counter[str] = Counter()
    positions: dict[str, int] = {}
    numbers = set()
    for node in content.walk():
        if node.tag in NUMBERED_BLOCKS:
            counts["block"] += 1
        elif node.tag.startswith(MARKS) and not node.tag.endswith(("-ref", "-end")):
            positions[node.get("text:name")] = counts["block"]
        elif node.tag in ("text:note", "text:sequence"):
            series = f"{node.tag} {node.get('text:note-class')}{node.get('text:name')}"
            counts[series] += 1
            positions[node.get(IDENTIFIERS[node.tag])] = counts[series]
            if node.tag == "text:sequence":
                numbers.add((series, node.text(), counts[series]))
    return numbers | {
        (node.tag, node.text(), positions.get(node.get("text:ref-name"), 0))
        for node in content.walk() if node.tag in REFERENCES and shows_number(node)
    }
