"""Merges the named parts of an ODT's XML, such as styles and properties. Each part is taken whole."""

from collections import defaultdict
from collections.abc import Iterator

from byline_comparison.formats.odt.xml import Node
from byline_comparison.languages import t
from byline_comparison.merge.diff3 import choose
from byline_comparison.merge.odt.body import merge_block

PAGE = "style:master-page"
# Each side may need any of their children, so none is removed.
UNITED = {"office:automatic-styles", "office:font-face-decls"}
COLLECTIONS = {
    *UNITED, "office:body", "office:styles", "office:master-styles", "office:meta", "office:settings",
    "config:config-item-set", PAGE,
}
# Saving changes these. The file's own are kept.
INCIDENTAL = {
    "dc:creator", "dc:date", "meta:document-statistic", "meta:editing-cycles", "meta:editing-duration",
    "meta:generator", "meta:print-date", "meta:printed-by", "style:font-face", "ooo:view-settings",
    "PrinterName", "PrinterSetup", "Rsid", "RsidRoot",
}
DESCRIPTIONS = {
    PAGE: t("the headers or footers"), "office:master-styles": t("the page styles"),
    "office:styles": t("the styles"), "office:meta": t("the document's properties"),
    "config:config-item-set": t("the document's settings"),
}
NAMES = ("style:family", "style:name", "draw:name", "meta:name", "config:name", "text:note-class")

Key = tuple[str, ...]


def by_name(node: Node) -> defaultdict[Key, list[Node]]:
    parts = defaultdict(list)
    for child in node.elements():
        key = (child.tag, *filter(None, map(child.get, NAMES)))
        parts[("headers and footers",) if node.tag == PAGE else key].append(child)
    return parts


def is_incidental(key: Key) -> bool:
    return key[0] in INCIDENTAL or key[0].startswith("config:") and key[-1] in INCIDENTAL


def merge_parts(base: Node, file: Node, other: Node) -> Node:
    old, ours, theirs = map(by_name, (base, file, other))
    children: list[Node] = []
    for key in theirs | ours if len(theirs) > len(ours) else ours | theirs:
        versions = old[key], ours[key], theirs[key]
        if file.tag in UNITED or is_incidental(key):
            children += ours[key] or theirs[key]
        elif key[0] == "office:text" and old[key] != ours[key] != theirs[key] != old[key]:
            children.append(merge_block(*(nodes[0] for nodes in versions)))
        elif key[0] in COLLECTIONS and len(ours[key]) == len(theirs[key]) == 1:
            children.append(merge_parts((old[key] or [Node(key[0])])[0], ours[key][0], theirs[key][0]))
        else:
            description = DESCRIPTIONS.get(file.tag, t("the part {name}", {"name": key[-1]}))
            name = ours[key][0].get("style:display-name") if ours[key] else ""
            if key[0] == "style:style":
                description = t("the style “{name}”", {"name": name or key[-1]})
            children += choose(*versions, description)
    if file.tag == PAGE:
        layout = choose(base.attributes, file.attributes, other.attributes, t("the page layout"))
        return Node(PAGE, layout, tuple(children))
    return other.setting(dict(file.attributes)).holding(children)


def leaves(node: Node, path: Key = ()) -> Iterator[tuple[Key, object]]:
    """Yields the parts that must have come whole from one side, each with its path."""
    for key, children in by_name(node).items():
        if key[0] in UNITED or key[0] == "office:text" or is_incidental(key):
            continue
        if key[0] in COLLECTIONS:
            yield (*path, *key), children[0].attributes
            yield from leaves(children[0], (*path, *key))
        else:
            yield (*path, *key), children
