"""Names an ODT's automatic styles by their content. Writer numbers them again whenever it saves."""

from collections import defaultdict

from byline_comparison.formats.odt.xml import PARAGRAPHS, WRAPPERS, Node, digest

CONTAINER = "office:automatic-styles"
# Writer marks typed text with the number of the editing session.
NOISE: dict[str, str | None] = dict.fromkeys(("officeooo:rsid", "officeooo:paragraph-rsid"))
PARENT = "style:parent-style-name"


def names_style(attribute: str) -> bool:
    return attribute.endswith("style-name") or attribute in ("style:page-layout-name", "text:style-override")


def family_of(style: Node) -> str:
    family = "list" if style.tag == "text:list-style" else style.get("style:family")
    return family if family in ("list", "paragraph", "text") else "other"


def wanted_family(tag: str, attribute: str) -> str:
    if tag == "text:list" or attribute in ("style:list-style-name", "text:style-override"):
        return "list"
    if attribute.endswith(("data-style-name", "apply-style-name")):
        return "other"
    if tag in PARAGRAPHS or attribute == "draw:text-style-name":
        return "paragraph"
    return "text" if tag in WRAPPERS else "none" if tag.startswith(("style:", "text:index")) else "other"


def without_noise(node: Node) -> Node | None:
    node = node.setting(NOISE)
    return None if node == Node("style:text-properties") else node


class StyleNamer:
    """Renames the automatic styles of content.xml or styles.xml, and drops those that are unused."""

    def __init__(self, root: Node, common_names: set[str]) -> None:
        self.root, self.common_names = root, common_names
        self.styles: defaultdict[str, list[Node]] = defaultdict(list)
        self.new_names: dict[tuple[str, str], str | None] = {}
        self.used: dict[str, Node] = {}
        for container in root.elements(CONTAINER):
            for style in container.elements():
                self.styles[style.get("style:name")].append(style)

    def renamed(self) -> Node:
        parts = self.root.rewritten(lambda node: None if node.tag == CONTAINER else node)
        renamed = iter(parts.rewritten(self.with_new_names).elements())
        styles = Node(CONTAINER, children=tuple(self.used.values()))
        return self.root.holding(
            styles if part.tag == CONTAINER else next(renamed) for part in self.root.elements())

    def with_new_names(self, node: Node) -> Node:
        names = {
            attribute: self.new_name(value, wanted_family(node.tag, attribute))
            for attribute, value in node.attributes
            if value in self.styles and attribute != PARENT and names_style(attribute)
        }
        return node.setting(names) if names else node

    def new_name(self, name: str, family: str) -> str | None:
        if (name, family) not in self.new_names:
            candidates = self.styles[name]
            if name in self.common_names or len(candidates) > 1:
                candidates = [style for style in candidates if family_of(style) == family]
            self.new_names[name, family] = self.register(candidates[0]) if candidates else name
        return self.new_names[name, family]

    def register(self, style: Node) -> str | None:
        """Returns the name to use. A style that adds nothing to its parent gives way to it."""
        style = self.with_new_names(style.rewritten(without_noise).rewritten(self.with_new_names))
        style = style.setting({"style:name": None})
        is_empty = style.setting({"style:family": None, PARENT: None}) == Node("style:style")
        if is_empty and family_of(style) in ("paragraph", "text"):
            return style.get(PARENT) or None
        name = f"S{digest((self.root.tag, style))}"
        self.used[name] = style.setting({"style:name": name})
        return name
