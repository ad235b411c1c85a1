"""Takes the identifiers out of an ODT's body, because Writer makes them up again whenever it saves.

During the merge, a reference names its target by the target's words, and the mark of a tracked change
contains its record. Afterwards the identifiers are put back.
"""

from collections import Counter
from collections.abc import Callable

from byline_comparison.failure import Failure
from byline_comparison.formats.odt.xml import PARAGRAPHS, Node, digest
from byline_comparison.languages import t

INDEX_MARKS = [f"text:{kind}-mark" for kind in ("alphabetical-index", "toc", "user-index")]
# The attribute that holds an element's identifier, or its reference to one.
IDENTIFIERS = {
    "text:note": "text:id", "text:list": "xml:id", "text:sequence": "text:ref-name",
    **{f"{mark}-start": "text:id" for mark in INDEX_MARKS},
}
REFERENCES = {
    "text:note-ref": "text:ref-name", "text:list": "text:continue-list", "text:sequence-ref": "text:ref-name",
    **{f"{mark}-end": "text:id" for mark in INDEX_MARKS},
}
CHANGES = "text:tracked-changes"
CHANGE_ID = "text:change-id"


def identity(node: Node, paragraph: str) -> str:
    """Names a note by its words, a list by its first paragraph, and a mark by the paragraph around it."""
    if node.tag == "text:list":
        paragraph = next((inner.text() for inner in node.walk() if inner.tag in PARAGRAPHS), "")
    bare = node.setting({IDENTIFIERS[node.tag]: None, "text:continue-list": None, "text:style-name": None})
    return "id" + digest((bare.tag, bare.attributes, node.text() if node.tag == "text:note" else paragraph))


def with_targets(node: Node, change: Callable[[Node, str], Node], paragraph: Node | None = None) -> Node:
    """Passes each element that can have an identifier to `change`, with its identity."""
    paragraph = node if node.tag in PARAGRAPHS else paragraph
    if node.tag in IDENTIFIERS:
        node = change(node, identity(node, paragraph.text() if paragraph else ""))
    return node.holding(
        with_targets(child, change, paragraph) if isinstance(child, Node) else child
        for child in node.children)


def with_explicit_lists(body: Node) -> Node:
    """Makes a list name the first one that it continues. Otherwise it could continue one that is new."""
    sublists = {id(inner) for node in body.walk() if "list-" in node.tag for inner in node.elements()}
    previous = Node("")
    origins: dict[str, str] = {}

    def visit(node: Node) -> Node:
        nonlocal previous
        if node.tag == "text:list" and id(node) not in sublists:
            name, origin = node.get("xml:id") or f"list {len(origins)}", node.get("text:continue-list")
            is_alike = previous.tag and previous.get("text:style-name") == node.get("text:style-name")
            if not origin and is_alike and node.get("text:continue-numbering") == "true":
                origin = previous.get("xml:id")
            origins[name] = origins.get(origin, origin) or name
            if origin:
                node = node.setting({"text:continue-numbering": None, "text:continue-list": origins[name]})
            previous = node = node.setting({"xml:id": name})
        return node.holding(visit(child) if isinstance(child, Node) else child for child in node.children)

    return visit(body)


def without_identifiers(body: Node) -> Node:
    identities: dict[str, str] = {}
    counts: Counter[str] = Counter()

    def remove(node: Node, name: str) -> Node:
        identities[node.get(IDENTIFIERS[node.tag])] = name
        counts[name] += 1
        return node.setting({IDENTIFIERS[node.tag]: None})

    def refer(node: Node) -> Node:
        target = node.get(REFERENCES[node.tag]) if node.tag in REFERENCES else ""
        if not target or target not in identities:
            return node
        if counts[identities[target]] > 1:
            raise Failure(t("it refers to one of several notes, lists or marks that read the same"))
        return node.setting({REFERENCES[node.tag]: identities[target]})

    return with_targets(body, remove).rewritten(refer)


def with_identifiers(body: Node) -> Node:
    counts: Counter[str] = Counter()

    def add(node: Node, name: str) -> Node:
        counts[name] += 1
        return node.setting({IDENTIFIERS[node.tag]: name if counts[name] == 1 else f"{name}-{counts[name]}"})

    return with_targets(body, add)


def with_inline_changes(text: Node) -> Node:
    """Moves each tracked change's record into its mark. An empty list stays if changes are being recorded."""
    records = {
        record.get("text:id") or record.get("xml:id"): record.setting({"text:id": None, "xml:id": None})
        for container in text.elements(CHANGES) for record in container.elements()
    }
    started: list[str] = []

    def inline(node: Node) -> Node | None:
        if node.tag == CHANGES:
            is_idle = node.attributes == (("text:track-changes", "false"),)
            return None if is_idle else node.holding(())
        if not (name := node.get(CHANGE_ID)):
            return node
        if node.tag == "text:change-end" and started[-1:] == [name]:
            started.pop()
            return Node(node.tag)
        if node.tag == "text:change-end" or any(inner.get(CHANGE_ID) for inner in records[name].walk()):
            raise Failure(t("its tracked changes cross each other"))
        started.extend([name] * (node.tag == "text:change-start"))
        return Node(node.tag, children=(records[name],))

    return text.rewritten(inline)


def with_listed_changes(text: Node) -> Node:
    records: list[Node] = []
    started: list[str] = []

    def extract(node: Node) -> Node | None:
        if node.tag == "text:change-end":
            return node.setting({CHANGE_ID: started.pop() if started else "unknown"})
        if node.tag not in ("text:change", "text:change-start"):
            return None if node.tag == CHANGES else node
        name = f"change{len(records)}"
        records.append(node.elements()[0].setting({"text:id": name, "xml:id": name}))
        started.extend([name] * (node.tag == "text:change-start"))
        return Node(node.tag, ((CHANGE_ID, name),))

    children = text.rewritten(extract).children
    containers = text.elements(CHANGES) or [Node(CHANGES, (("text:track-changes", "false"),))] * bool(records)
    start = len(text.elements("office:forms"))
    listed = (container.holding(records) for container in containers)
    return text.holding((*children[:start], *listed, *children[start:]))
