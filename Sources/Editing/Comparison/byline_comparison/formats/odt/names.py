"""Keeps an ODT's names unique, and finds references that lead nowhere."""

import itertools
from collections import Counter
from collections.abc import Collection, Iterator
from urllib.parse import unquote

from byline_comparison.formats.odt.ids import IDENTIFIERS, REFERENCES
from byline_comparison.formats.odt.styles import names_style
from byline_comparison.formats.odt.xml import Node
from byline_comparison.languages import english, t

# The attributes that hold a name which Writer chose, and those that repeat it.
CHOSEN_NAMES = {"table:name", "draw:name", "office:name", "xml:id"}
REPEATED_NAMES = {"draw:chain-next-name", "loext:parent-name", "draw:id", "form:id", "draw:control"}
MARKS = {"text:bookmark", "text:bookmark-start", "text:reference-mark", "text:reference-mark-start"}
DECLARATIONS = {"text:user-field-decl", "text:variable-decl", "text:sequence-decl"}
KIND_NAMES = {english(name): name for name in (
    t("note or list"), t("bookmark"), t("bookmark's end"), t("field"), t("tracked change"), t("change's end"),
    t("comment"), t("table"), t("frame"), t("section"), t("picture or object"), t("style"), t("element"),
)}
# The kind of name that an element defines or needs, and the attribute that holds it.
DEFINITIONS = {
    **{tag: ("note or list", attribute) for tag, attribute in IDENTIFIERS.items()},
    **dict.fromkeys(MARKS, ("bookmark", "text:name")), **dict.fromkeys(DECLARATIONS, ("field", "text:name")),
    "text:bookmark-end": ("bookmark's end", "text:name"),
    "text:change-end": ("change's end", "text:change-id"),
    "text:changed-region": ("tracked change", "text:id"), "office:annotation": ("comment", "office:name"),
    "table:table": ("table", "table:name"), "draw:frame": ("frame", "draw:name"),
    "text:section": ("section", "text:name"),
}
NEEDS = {
    **{tag: ("note or list", attribute) for tag, attribute in REFERENCES.items()},
    **dict.fromkeys(("text:bookmark-ref", "text:reference-ref"), ("bookmark", "text:ref-name")),
    **dict.fromkeys(("text:bookmark-end", "text:reference-mark-end"), ("bookmark", "text:name")),
    **dict.fromkeys(("text:user-field-get", "text:variable-set", "text:sequence"), ("field", "text:name")),
    "text:bookmark-start": ("bookmark's end", "text:name"),
    "text:change-start": ("change's end", "text:change-id"),
    "text:change-end": ("tracked change", "text:change-id"),
    "office:annotation": ("comment", "loext:parent-name"),
    "office:annotation-end": ("comment", "office:name"),
    "draw:text-box": ("frame", "draw:chain-next-name"),
}


def is_chosen_name(node: Node, attribute: str) -> bool:
    return attribute in CHOSEN_NAMES or (node.tag, attribute) == ("text:section", "text:name")


def named_elements(root: Node) -> dict[str, Node]:
    elements = {}
    for node in root.walk():
        for attribute, value in node.attributes:
            if is_chosen_name(node, attribute) and node.tag != "office:annotation-end":
                elements[value] = node
    return elements


def with_unique_names(base: Node, file: Node, other: Node) -> Node:
    """Renames in `other` what both sides added under one name, unless a formula or a link mentions it."""
    old, ours, theirs = map(named_elements, (base, file, other))
    mentions = "\n".join(
        unquote(value) for node in other.walk() for attribute, value in node.attributes
        if attribute.endswith(("formula", "href", "ranges")))
    names = {}
    for name, node in theirs.items():
        if name not in old and ours.get(name, node) != node and name not in mentions:
            candidates = (f"{name}_{number}" for number in itertools.count(2))
            names[name] = next(new for new in candidates if new not in ours and new not in theirs)

    def rename(node: Node) -> Node:
        return node.setting({
            attribute: names[value] for attribute, value in node.attributes
            if value in names and (attribute in REPEATED_NAMES or is_chosen_name(node, attribute))})

    return other.rewritten(rename) if names else other


def needs(node: Node) -> Iterator[tuple[str, str]]:
    for attribute, value in node.attributes:
        if names_style(attribute) or attribute == "style:master-page-name":
            yield "style", value
        elif attribute == "xlink:href" and node.tag not in ("text:a", "draw:a") and ":" not in value:
            yield "picture or object", unquote(value).removeprefix("./").rstrip("/")
        elif node.tag in NEEDS and attribute == NEEDS[node.tag][1]:
            yield NEEDS[node.tag][0], value


def faults(roots: list[Node], members: Collection[str]) -> set[tuple[str, str]]:
    """Returns the kind and name of everything that is needed but missing, or is defined twice."""
    present = {("picture or object", path) for name in members for path in (name, name.partition("/")[0])}
    defined: Counter[tuple[str, str]] = Counter()
    needed: set[tuple[str, str]] = set()
    for node in itertools.chain(*(root.walk() for root in roots)):
        present.add(("style", node.get("style:name")))
        needed.update(needs(node))
        if node.tag in DEFINITIONS:
            kind, attribute = DEFINITIONS[node.tag]
            defined[kind, node.get(attribute)] += 1
        defined["element", node.get("xml:id")] += 1
    repeated = {name for name, count in defined.items() if count > 1}
    return {fault for fault in (needed - present - defined.keys()) | repeated if fault[1]}
