"""Reads a document that LibreOffice has stored as flat OpenDocument XML, to see what it contains."""

import collections
import hashlib
import re
from pathlib import Path
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

from byline_comparison.languages import t

BODY, TABLES, HEADERS = t("paragraphs"), t("tables"), t("headers and footers")
FIELDS, LINKS = t("fields"), t("link targets")
# The XML names in this module lack their namespaces.
PART_OF_ELEMENT = {
    "note": t("footnotes"), "annotation": t("comments"), "table": TABLES,
    "text-box": t("frames and captions"), "master-styles": HEADERS, "forms": t("form controls"),
    **dict.fromkeys(("image", "object", "object-ole"), t("pictures and charts")),
    **dict.fromkeys(
        ("custom-shape", "line", "rect", "ellipse", "path", "polygon", "connector"), t("drawings")),
}
CHARACTERS = {"s": " ", "tab": "\t", "line-break": "\n"}
# Bookkeeping, and what changes with the layout or the clock.
IGNORED = re.compile(
    "tracked-changes|change(-start|-end)?|soft-page-break|page-(number|count)|note-citation|annotation-end"
    "|bookmark(-start|-end)?|meta|settings|.*-decls")
# In a style, it marks a number or a formula's result, which each format displays in its own way.
COMPUTED = "computed"
CLOCKS = ("date", "time")
UNSTABLE_ATTRIBUTE = re.compile("(?!font-name$)(.*-)?(name|id|rsid)|text-changes-only")
# Elements whose text belongs to their paragraph. A field's does not: each format computes it in its own way.
INLINE = ("span", "a", "content-control", "ruby", "ruby-base", *CHARACTERS)

Style = dict[str, str]
# Characters, each with its style.
Runs = list[tuple[str, str]]


def local(name: str) -> str:
    return name.rpartition("}")[2]


def attributes(element: Element) -> dict[str, str]:
    return {local(name): value for name, value in element.items()}


def stable_attributes(element: Element) -> dict[str, str]:
    found = attributes(element)
    return {name: found[name] for name in sorted(found) if not UNSTABLE_ATTRIBUTE.fullmatch(name)}


class Content:
    """The parts of a document, by the name that an editor knows them by."""

    def __init__(self, path: Path) -> None:
        root = ElementTree.parse(path).getroot()
        self.is_spreadsheet = root.find("{*}body/{*}spreadsheet") is not None
        self.parts: dict[str, list[str]] = collections.defaultdict(list)
        self.words: collections.Counter[str] = collections.Counter()
        # The formatting that occurs with each paragraph's text.
        self.formats: dict[str, set[int]] = collections.defaultdict(set)
        self.changes = root.findall("{*}body/*/{*}tracked-changes/*")
        self.styles = {attributes(one)["name"]: one for one in root.iterfind("*/{*}style")}
        # Every spreadsheet has headers that nobody has written.
        headers = [] if self.is_spreadsheet else root.findall("{*}master-styles")
        for section in root.findall("{*}body") + headers:
            self.read(section, BODY, {}, None)
        # Writer cannot mark the end of the last paragraph.
        while self.parts[BODY][-1:] == [""]:
            self.parts[BODY].pop()

    def style(self, name: str | None) -> Style:
        """Resolves a style, because automatic ones are numbered again in each document."""
        if name not in self.styles:
            return {}
        found = self.style(attributes(self.styles[name]).get("parent-style-name"))
        for group in self.styles[name]:
            found |= stable_attributes(group)
        return found

    def read(self, element: Element, part: str, style: Style, runs: Runs | None) -> None:
        """Adds an element. `runs` collects the characters and styles of the enclosing paragraph."""
        name, found = local(element.tag), attributes(element)
        if IGNORED.fullmatch(name) or (name in CLOCKS and found.get("fixed") != "true"):
            return
        if name in PART_OF_ELEMENT and part in (BODY, TABLES, PART_OF_ELEMENT["text-box"]):
            part = PART_OF_ELEMENT[name]
        style = style | self.style(found.get("style-name"))
        if name == "table-cell" and ("formula" in found or found.get("value-type", "string") != "string"):
            style[COMPUTED] = "true"
        if name in ("p", "h"):
            self.read_paragraph(element, part, style)
        elif runs is not None and name in INLINE:
            # A mark can split a link.
            if name == "a" and self.parts[LINKS][-1:] != [found["href"]]:
                self.parts[LINKS].append(found["href"])
            self.read_runs(element, part, style, runs)
        else:
            self.read_other(element, part, runs is not None)
            for child in element:
                self.read(child, part, style, None)

    def read_other(self, element: Element, part: str, is_in_paragraph: bool) -> None:
        name = local(element.tag)
        if name == "binary-data":
            self.parts[part].append(hashlib.sha256((element.text or "").encode()).hexdigest())
        elif name == "table" and part == TABLES:
            self.parts["sheets" if self.is_spreadsheet else part].append(
                attributes(element).get("name", "") if self.is_spreadsheet else name)
        elif name == "form" or (is_in_paragraph and name not in (*PART_OF_ELEMENT, "frame")):
            values = [(stable_attributes(one), (one.text or "").strip()) for one in element.iter()]
            self.parts[FIELDS if part in (BODY, TABLES) else part].append(repr(values))
        elif name in PART_OF_ELEMENT and name not in ("forms", "master-styles"):
            self.parts[part].append(name + attributes(element).get("href", ""))

    def read_runs(self, element: Element, part: str, style: Style, runs: Runs) -> None:
        look = repr(sorted(style.items()))
        spaces = CHARACTERS.get(local(element.tag), "") * int(attributes(element).get("c", 1))
        runs.append((spaces + (element.text or ""), look))
        for child in element:
            self.read(child, part, style, runs)
            runs.append((child.tail or "", look))

    def read_paragraph(self, element: Element, part: str, style: Style) -> None:
        runs: Runs = []
        self.read_runs(element, part, style, runs)
        text = "".join(characters for characters, _ in runs)
        if text or part == BODY:
            self.parts[part].append(text)
        if not text.strip():
            return
        looks = (look for characters, look in runs for character in characters if not character.isspace())
        self.formats[text].add(hash(tuple(looks)))
        words = collections.Counter(() if COMPUTED in style else re.findall(r"\w+", text))
        # Formats differ in how many page styles repeat a header.
        self.words.update(words - self.words if part == HEADERS else words)

    def differing_parts(self, other: "Content") -> list[str]:
        names = [name for name in self.parts | other.parts if self.parts[name] != other.parts[name]]
        shared = self.formats.keys() & other.formats.keys()
        is_reformatted = any(self.formats[text].isdisjoint(other.formats[text]) for text in shared)
        return sorted(names) + [t("formatting")] * is_reformatted

    def tracked_changes(self) -> set[tuple[str, ...]]:
        """The kind, author and time of each tracked change."""
        return {
            (local(kind.tag), info.findtext("{*}creator", ""), info.findtext("{*}date", "")[:16])
            for change in self.changes for kind in change.iter() for info in kind.iterfind("{*}change-info")
        }

    def pending_ids(self) -> set[str]:
        """The changes of a spreadsheet that are neither accepted nor rejected."""
        changes = map(attributes, self.changes)
        return {one["id"] for one in changes if one.get("acceptance-state", "pending") == "pending"}
