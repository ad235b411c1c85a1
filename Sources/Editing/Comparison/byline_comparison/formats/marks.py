"""Describes a text as its words, with a named mark for everything else that it contains."""

import functools
import io
import itertools
import posixpath
import re
import unicodedata
import zipfile
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import NamedTuple
from xml.etree.ElementTree import Element

from byline_comparison.formats.archive import (
    HARMLESS_MEMBERS,
    Member,
    Package,
    Properties,
    children,
    effective,
    is_harmless,
    setting,
)
from byline_comparison.formats.texts import (
    BODY,
    CHARACTERS,
    DOCX_MEMBERS,
    HIDDEN,
    LINE_END,
    ODT_MEMBERS,
    PART_OF_ELEMENT,
    ZIP_SIGNATURE,
    decode,
    is_odt_archive,
    printable,
)
from byline_comparison.languages import t

FORMATTING = t("formatting")
SPACING = t("spaces or line breaks")
HIDDEN_TEXT = t("hidden text")
TRACKED = t("tracked changes")
LINK = t("a link's target")
PROPERTIES = t("the document's properties")
SETTINGS = t("the document's settings")
IMPORTED = t("embedded HTML or other imported text")
# These patterns only name a difference. An element or member that matches none counts all the same.
NAMES = {name: re.compile(pattern) for name, pattern in {
    t("a chart or other embedded object"):
        r"draw:object.*|c:chart|w:object|Object.*|word/(chart|embedding).*",
    t("a picture"): r"draw:image|pic:pic|v:imagedata|(Pictures|word/media)/.*",
    t("a frame or drawing"): r"draw:(?!control).*|w:(drawing|pict)|mc:AlternateContent",
    IMPORTED: r"w:altChunk.*",
    t("a formula"): r"m:.*",
    t("a form field"):
        r"field:.*|office:forms|draw:control|loext:content-control|text:drop-down|w:(sdt|ffData)",
    t("a field"):
        r"w:(fld.*|instrText)|text:(date|time|page-\w+|.*-(ref|count|name|decls)|title|subject|chapter"
        r"|(variable|user|database)-.*|sequence|placeholder|text-input|conditional-text|expression)",
    TRACKED: r"text:(tracked-changes|change.*)|w:(ins|del|move\w+|\w+Change)",
    HIDDEN_TEXT: r"text:hidden-\w+",
    t("a table's layout"): r"table:.*|w:tbl",
    t("a list"): r"text:list",
    t("a section or index"): r"text:(section|table-of-content|.*-index|.*-mark(-start|-end)?|bibliography)",
    t("a bookmark"): r"(text|w):bookmark.*",
    t("a footnote's place"): r"text:note|w:(foot|end)note(s|Ref|Reference)?",
    t("a comment's place or details"): r"office:annotation.*|w:comment.*|word/(comments\w+|people)\.xml",
    t("page layout or styles"): r"office:(master-)?styles|w:(sectPr|hdr|ftr)|word/theme/.*",
    t("a page break"): r"w:br",
    t("a special character"): r"w:(sym|softHyphen)",
    t("macros"): r"office:scripts|(Basic|Scripts)/.*|word/vba.*",
    SETTINGS: r"word/(webS|s)ettings\.xml",
}.items()}
# Elements whose name comes from what they contain.
CONTAINERS = {"draw:frame", "w:drawing", "w:pict", "mc:AlternateContent", "w:fldChar"}
# Elements that say nothing beyond their content.
WRAPPERS = {"office:document-content", "office:document-styles",
            "w:document", "w:body", "w:footnotes", "w:endnotes", "w:comments", "w:t"}
HIDES = re.compile(r"\S+ text:display=(?!true).*|w:vanish w:val=(?!0|false).*")
TRACKS = re.compile(r"w:(\w+Change|ins|del) ")
# In DOCX, Writer gives a heading's spacing to a new paragraph after it.
CARRIED_OVER = re.compile(r"w:spacing w:(before|after|line)")
# Writer adds these to a comment in DOCX, and changes them from one save to the next.
COMMENT_DEFAULTS = ("w:lang ", "w:kern ", "w:overflowPunct ")
STATISTICS = re.compile(
    r"meta:(generator|creation-date|print-date|printed-by|editing-\w+|document-statistic)"
    r"|cp:(lastModifiedBy|lastPrinted|revision)|dcterms:(created|modified)"
    r"|TotalTime|Application|AppVersion|Pages|Words|Characters(WithSpaces)?|Paragraphs|Lines"
    r"|HeadingPairs|TitlesOfParts")
MAX_REPEATED_COLUMNS = 64
VOLATILE_SETTINGS = re.compile(r"Rsid.*|Print(er|Fax).*")


class Mark(NamedTuple):
    """Something other than a word. A loose mark comes and goes with typing, as a paragraph break does."""

    name: str
    value: str
    is_loose: bool = False


class Span(NamedTuple):
    """Text and the marks that apply to it."""

    text: str
    marks: frozenset[Mark]


# A paragraph that has words, with everything since the previous one.
Line = list[Span | Mark]
PARAGRAPH = Mark(SPACING, "paragraph", True)


@dataclass
class Description:
    kind: str
    # Notes, headers and text boxes each form a sequence of their own.
    stories: dict[tuple[str, int], list[Line]] = field(default_factory=dict)
    attachments: list[Mark] = field(default_factory=list)
    # Each version of LibreOffice has its own set of these.
    settings: dict[str, str] = field(default_factory=dict)


class Place(NamedTuple):
    """Where an element is: `depth` counts the paragraphs around it, and `owner` names the nearest object."""

    part: str = BODY
    depth: int = 0
    in_paragraph: bool = False
    owner: str = ""
    style: Properties = {}
    properties: Properties = {}
    links: frozenset[Mark] = frozenset()


@functools.cache
def known_name(tag: str) -> str:
    return next((name for name, pattern in NAMES.items() if pattern.fullmatch(tag)), "")


def element_name(element: Element, owner: str) -> str:
    if element.tag in CONTAINERS:
        inside = {known_name(tag) for tag in {node.tag for node in element.iter()}}
        return next(name for name in NAMES if name in inside)
    is_detail = owner and element.tag.startswith(("draw:", "mc:")) and element.tag != "draw:control"
    name = owner if is_detail else known_name(element.tag)
    return name or owner or t("the element {name}", {"name": element.tag})


def formatting(place: Place) -> frozenset[Mark]:
    """The paragraph's style is loose: a new paragraph after a heading gets another one by itself."""
    style, actual = effective(place.style), effective(place.properties)
    if place.part == PART_OF_ELEMENT["comments"]:
        style, actual = (
            frozenset(pair for pair in pairs if not pair.startswith(COMMENT_DEFAULTS))
            for pairs in (style, actual))
    marks = {Mark(FORMATTING, " ".join(sorted(style)), True)}
    marks |= {Mark(HIDDEN_TEXT, pair) for pair in actual if HIDES.fullmatch(pair)}
    marks |= {
        Mark(TRACKED if TRACKS.match(pair) else FORMATTING, pair, bool(CARRIED_OVER.match(pair)))
        for pair in style ^ actual if not HIDES.fullmatch(pair)}
    return place.links | marks


def expand_columns(element: Element) -> list[Element]:
    """Writer lists equal columns singly on some saves, and as one repeated column on others."""
    attributes = dict(element.attrib)
    count = int(attributes.pop("table:number-columns-repeated", "1"))
    if element.tag == "table:table-column" and 1 <= count <= MAX_REPEATED_COLUMNS:
        return [Element(element.tag, attributes)] * count
    return [element]


def loosen(marks: Iterable[Mark]) -> list[Mark]:
    return sorted(mark._replace(is_loose=True) for mark in marks)


class Walker:
    """Adds a member to a description. Text counts as words exactly where `texts` reads it."""

    def __init__(self, member: Member, description: Description) -> None:
        self.member = member
        self.description = description
        self.is_odt = description.kind == "ODT"
        defaults = member.package.tree("word/styles.xml")
        groups = itertools.chain(*itertools.chain(*children(defaults, "w:docDefaults")))
        self.defaults = member.properties(*groups)
        self.default_style = next((
            style.get("w:styleId", "") for style in defaults
            if (style.get("w:type"), style.get("w:default")) == ("paragraph", "1")), "")
        self.known: dict[object, frozenset[Mark]] = {}

    def story(self, place: Place) -> list[Line]:
        return self.description.stories.setdefault((place.part, max(place.depth, 1)), [[]])

    def add(self, place: Place, *items: Span | Mark) -> None:
        self.story(place)[-1].extend(items)

    def marks(self, place: Place) -> frozenset[Mark]:
        key = (tuple(place.style.items()), tuple(place.properties.items()), place.links)
        if key not in self.known:
            self.known[key] = formatting(place)
        return self.known[key]

    def text(self, text: str | None, element: Element, place: Place) -> None:
        if text and place.in_paragraph and (self.is_odt or element.tag.rpartition(":")[2] == "t"):
            self.add(place, Span(unicodedata.normalize("NFC", text), self.marks(place)))
        elif text and text.strip():
            self.add(place, Mark(element_name(element, place.owner), text))

    def inside(self, element: Element, place: Place) -> None:
        self.text(element.text, element, place)
        for child in element:
            if not is_harmless(child):
                self.walk(child, place)
            self.text(child.tail, element, place)

    def walk(self, element: Element, place: Place) -> None:
        tag, name = element.tag, element.tag.rpartition(":")[2]
        if name in ("p", "h"):
            self.paragraph(element, place)
        elif tag in ("text:span", "w:r"):
            self.inside(element, place._replace(properties=place.properties | self.run_properties(element)))
        elif tag in ("text:a", "w:hyperlink"):
            target = [pair for pair in self.member.attributes(element) if "style-name" not in pair[0]]
            self.inside(element, place._replace(links=place.links | {Mark(LINK, str(target))}))
        elif tag in WRAPPERS:
            self.inside(element, place._replace(part=PART_OF_ELEMENT.get(name, place.part)))
        elif tag == "text:list-item" and not self.member.attributes(element):
            self.add(place, Mark(SPACING, tag, True))
            self.inside(element, place)
        elif name in CHARACTERS and place.in_paragraph and not len(element) and not element.get("w:type"):
            self.add(place, Span(CHARACTERS[name], self.marks(place)))
            if CHARACTERS[name].isspace():
                self.add(place, Mark(SPACING, self.member.content(element), True))
        elif tag not in ("w:pPr", "w:rPr"):
            self.other(element, place)

    def run_properties(self, run: Element) -> Properties:
        direct = list(children(run, "w:rPr"))
        name = run.get("text:style-name") or "".join(setting(group, "w:rStyle") for group in direct)
        style = self.member.find_style(name, "text" if self.is_odt else "character") if name else None
        return self.member.style(style) | self.member.properties(*direct) | self.own_attributes(run)

    def own_attributes(self, element: Element) -> Properties:
        return {key: value for key, value in self.member.attributes(element) if key != "text:style-name"}

    def paragraph(self, element: Element, outer: Place) -> None:
        member, direct = self.member, list(children(element, "w:pPr"))
        name = element.get("text:style-name") or "".join(setting(group, "w:pStyle") for group in direct)
        style = named = member.find_style(name or self.default_style, "paragraph")
        if style is not None and style in member.automatic:
            named = member.find_style(style.get("style:parent-style-name", ""), "paragraph")
        own = self.own_attributes(element)
        level = {key: own.pop(key) for key in own.keys() & {"text:outline-level"}}
        place = Place(
            outer.part, outer.depth + 1, True, "", self.defaults | member.style(named) | level,
            self.defaults | member.style(style) | member.properties(*direct) | own | level)
        story = self.story(place)
        start = len(story[-1])
        self.add(place, PARAGRAPH)
        self.inside(element, place)
        has_words = any(isinstance(item, Span) and item.text.strip() for item in story[-1][start:])
        for group in direct:
            for section in children(group, "w:sectPr"):
                self.other(section, place)
            # The formatting of the paragraph's end, which is also that of text typed into an empty one.
            end = place._replace(properties=place.properties | self.run_properties(group))
            self.add(place, *loosen(self.marks(end) - self.marks(place)))
        if has_words:
            story.append([])
        else:
            self.add(place, *loosen(self.marks(place)))

    def other(self, element: Element, place: Place) -> None:
        name, local = element_name(element, place.owner), element.tag.rpartition(":")[2]
        if place.in_paragraph:
            self.add(place, *sorted(mark for mark in self.marks(place) if mark.name in (HIDDEN_TEXT, LINK)))
        has_words = any(node.tag.rpartition(":")[2] in ("p", "h", "t") for node in element.iter())
        has_words = has_words or (self.is_odt and place.in_paragraph and any(element.itertext()))
        if local in HIDDEN or not has_words:
            self.add(place, *[Mark(name, self.member.content(part)) for part in expand_columns(element)])
            return
        inner = place._replace(owner=name if known_name(element.tag) else place.owner)
        if local in PART_OF_ELEMENT:
            inner = Place(PART_OF_ELEMENT[local], owner=name)
        self.add(place, Mark(name, f"{element.tag} {self.member.attributes(element)}"))
        self.inside(element, inner)
        self.add(place, Mark(name, f"end of {element.tag}"))


def document_properties(package: Package, name: str) -> list[Mark]:
    member = Member(package, name)
    entries = itertools.chain(*member.root) if name == "meta.xml" else member.root
    # In ODF, these two record the last save.
    saved = ("dc:creator", "dc:date") if name == "meta.xml" else ()
    return [
        Mark(PROPERTIES, member.content(entry)) for entry in entries
        if not (STATISTICS.fullmatch(entry.tag) or entry.tag in saved)
        and (entry.text or len(entry) or entry.attrib)]


def document_settings(package: Package) -> dict[str, str]:
    member = Member(package, "settings.xml")
    return {
        item.get("config:name", ""): member.content(item)
        for group in itertools.chain(*member.root) if group.get("config:name") != "ooo:view-settings"
        for item in group if not VOLATILE_SETTINGS.fullmatch(item.get("config:name", ""))}


def drop_unused_pages(package: Package) -> None:
    """Writer adds page styles by itself. One that has a header or footer stays, for its words."""
    nodes = [*package.tree("content.xml").iter(), *package.tree("styles.xml").iter()]
    used = {node.get(key) for node in nodes for key in ("style:master-page-name", "style:next-style-name")}
    if any(node.tag == "text:note" and node.get("text:note-class") == "endnote" for node in nodes):
        used |= {node.get("text:master-page-name") for node in nodes}
    for pages in children(package.tree("styles.xml"), "office:master-styles"):
        pages[:] = [page for page in pages if len(page) or page.get("style:name") in {"Standard", *used}]


def imported_members(package: Package) -> set[str]:
    """Returns the members that a DOCX's `altChunk` elements show. They can have any name."""
    return {
        posixpath.normpath(posixpath.join("word", link.get("Target", ""))).lstrip("/")
        for name in package.names if re.fullmatch(r"word/_rels/[^/]*\.rels", name)
        for link in package.tree(name) if link.get("Type", "").lower().endswith("/afchunk")}


def describe(data: bytes) -> Description:
    """Describes a file that `texts` has read without a failure."""
    if not data.startswith(ZIP_SIGNATURE):
        lines: list[Line] = [[]]
        for text in LINE_END.split(unicodedata.normalize("NFC", decode(data))):
            lines[-1] += [PARAGRAPH, Span(text, frozenset())]
            if text.strip():
                lines.append([])
        return Description("plain text", {(BODY, 1): lines})
    package = Package(zipfile.ZipFile(io.BytesIO(data)))
    is_odt = is_odt_archive(package.archive)
    description = Description("ODT" if is_odt else "DOCX")
    drop_unused_pages(package)
    imported = imported_members(package)
    for name in sorted(package.names):
        if (ODT_MEMBERS if is_odt else DOCX_MEMBERS).fullmatch(name):
            member = Member(package, name)
            Walker(member, description).walk(member.root, Place())
        elif name in imported:
            description.attachments.append(Mark(IMPORTED, package.digest(name)))
        elif name == "settings.xml":
            description.settings = document_settings(package)
        elif re.fullmatch(r"meta\.xml|docProps/\w+\.xml", name):
            description.attachments += document_properties(package, name)
        elif not HARMLESS_MEMBERS.fullmatch(name) and package.archive.getinfo(name).file_size:
            # Members that are referred to by their digests may be renamed.
            key = "" if name.startswith(("Pictures/", "word/media/", "word/charts/")) else name
            label = known_name(name) or t("the part {name}", {"name": printable(name)})
            description.attachments.append(Mark(label, key + package.digest(name)))
    return description
