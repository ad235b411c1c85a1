"""Reads the members of an ODT or DOCX file without what merely varies from one save to the next.

The patterns below list what is known to be harmless. Everything else is kept, known or not. References
are replaced with what they refer to, so a style counts through its effect, and not at all if it is unused.
"""

import contextlib
import hashlib
import itertools
import posixpath
import re
import zipfile
from collections.abc import Iterator
from xml.etree.ElementTree import Element, TreeBuilder
from xml.parsers import expat

from byline_comparison.formats.texts import (
    DOCX_MEMBERS,
    MAX_ELEMENTS,
    MAX_XML_BYTES,
    check_depth,
    check_size,
    parse_xml,
    unpack,
)

HARMLESS_MEMBERS = re.compile(
    r".*/|mimetype|layout-cache|META-INF/manifest\.xml|(Thumbnails|ObjectReplacements)/.*"
    r"|Object[^/]*/meta\.xml|\[Content_Types\]\.xml|.*\.rels|docProps/thumbnail\..*"
    r"|word/(fontTable|styles|numbering)\.xml")
HARMLESS_ELEMENTS = re.compile(
    r"office:(font-face-decls|automatic-styles)|style:(default-)?style|text:(list-style|soft-page-break)"
    r"|number:\w+-style|loext:theme|w1\d:docId|c:(axId|crossAx)|mc:Fallback|w:(hdrS|s)hapeDefaults"
    r"|w:(rsids?|annotationRef|proofErr|proofState|lastRenderedPageBreak|zoom|view|themeFontLang|nsid|tmpl)")
# Matches "element attribute".
HARMLESS_ATTRIBUTES = re.compile(
    r"\S+ (xmlns(:.*)?|xml:(id|space)|(text|form):id|office:version|mc:Ignorable|officeooo:.*rsid|w:rsid\w*"
    r"|w14:(paraId|textId)|wp14:(anchorId|editId)|text:use-soft-page-breaks|loext:num-list-format|w:hint"
    r"|w:abstractNumId|style:(parent-style|display)-name|style:class)|style:style style:next-style-name"
    r"|text:notes-configuration text:master-page-name"
    r"|(style:(style|page-layout)|text:list-style|number:\S+) style:name|field:fieldmark\S* text:name"
    r"|ds:datastoreItem ds:itemID"
    r"|(w:(bookmark\w+|ins|del)|wp:docPr|pic:cNvPr) (w:)?id")
# Properties with the value that applies in their absence, which Writer spells out on some saves.
DEFAULTS = re.compile(
    r"\S+ (style:writing-mode=lr-tb|fo:background-color=transparent|draw:fill=none|loext:tab-stop-distance=0"
    r"|fo:(margin-\w+=0|text-indent=0|hyphenation-keep=auto)|style:auto-text-indent=false"
    r"|draw:background-size=full"
    r"|loext:(hyphenation-keep-type=column|color-lum-mod=100%|color-lum-off=0%))"
    r"|w:(jc w:val=(left|start)|bidi w:val=(0|false)|spacing w:(before|after)=0|widowControl w:val=true"
    r"|kern w:val=0|numPr w:ilvl=0)")
REFERENCES = {"text:change-id", "text:continue-list", "text:ref-name", "draw:control"}
GENERATED_NAME = re.compile(r"^(__(Fieldmark|Annotation|UnoMark)__)[\d_]+$")
MILLIMETERS = {"mm": 1, "cm": 10, "in": 25.4}
LENGTH = re.compile(r"(-?\d{1,9}(?:\.\d+)?)(mm|cm|in)\b")
TWIPS_PER_MILLIMETER = 56.7

Properties = dict[str, str]


def parse(markup: bytes) -> Element:
    builder = TreeBuilder()
    open_elements: list[Element] = []

    def start(tag: str, attributes: dict[str, str]) -> None:
        open_elements.append(builder.start(tag, attributes))
        check_depth(len(open_elements))

    parse_xml(markup, start, lambda _: builder.end(open_elements.pop().tag), builder.data)
    return builder.close()


def drop_last_edit_mark(root: Element) -> None:
    """Word remembers where the last edit was in a hidden bookmark."""
    starts = root.iter("w:bookmarkStart")
    numbers = {start.get("w:id") for start in starts if start.get("w:name") == "_GoBack"}
    for parent in root.iter() if numbers else ():
        parent[:] = [
            child for child in parent
            if child.tag not in ("w:bookmarkStart", "w:bookmarkEnd") or child.get("w:id") not in numbers]


def digest(value: object) -> str:
    return hashlib.sha256(ascii(value).encode()).hexdigest()


def half_millimeters(length: re.Match[str]) -> str:
    return str(round(2 * float(length[1]) * MILLIMETERS[length[2]]))


def children(element: Element, tag: str) -> Iterator[Element]:
    return (child for child in element if child.tag == tag)


def setting(element: Element, tag: str) -> str:
    """Returns the value of a DOCX element's child."""
    return next((child.get("w:val", "") for child in children(element, tag)), "")


def name_of(style: Element) -> str:
    return style.attrib.get("style:name") or style.attrib.get("w:styleId", "")


def family_of(style: Element) -> str:
    return style.attrib.get("style:family") or style.attrib.get("w:type", "")


def is_harmless(element: Element) -> bool:
    is_empty = not len(element) and not element.attrib
    return bool(HARMLESS_ELEMENTS.fullmatch(element.tag)) or (
        (element.tag in ("w:rPr", "w:pPr", "w:trPr") and is_empty)
        or (element.tag == "w:docGrid" and element.get("w:type", "default") == "default")
        or element.get("w:type") in ("separator", "continuationSeparator"))


def effective(properties: Properties) -> frozenset[str]:
    pairs = (f"{key}={value}" for key, value in properties.items())
    return frozenset(pair for pair in pairs if not DEFAULTS.fullmatch(pair))


class Package:
    """The members of a file. Pictures, and XML beyond the size limit, are known by their checksums."""

    def __init__(self, archive: zipfile.ZipFile) -> None:
        self.archive = archive
        self.names = set(archive.namelist())
        self.trees: dict[str, Element] = {}
        self.digests: dict[str, str] = {}
        self.unpacked = self.elements = 0

    def tree(self, name: str) -> Element:
        """Returns an empty element if the member is missing."""
        if name not in self.trees:
            markup = unpack(self.archive, name) if name in self.names else b"<missing/>"
            self.unpacked += len(markup)
            self.elements += markup.count(b"<") - markup.count(b"</")
            # The text's own members have passed these limits, and the others may take as much again.
            check_size(self.unpacked, 2 * MAX_XML_BYTES, "bytes of XML")
            check_size(self.elements, 2 * MAX_ELEMENTS, "XML elements")
            self.trees[name] = parse(markup)
            drop_last_edit_mark(self.trees[name])
        return self.trees[name]

    def digest(self, name: str) -> str:
        if name not in self.digests:
            member = self.archive.getinfo(name)
            self.digests[name] = f"{member.CRC} {member.file_size}"
            if name.endswith((".xml", ".rdf")) and 0 < member.file_size <= MAX_XML_BYTES - self.unpacked:
                with contextlib.suppress(expat.error):
                    self.digests[name] = Member(self, name).content(self.tree(name))
        return self.digests[name]


class Member:
    """An XML member, with the styles and targets that it can refer to."""

    def __init__(self, package: Package, name: str) -> None:
        self.package = package
        self.root = package.tree(name)
        self.folder, file = posixpath.split(name)
        links = package.tree(f"{self.folder}/_rels/{file}.rels")
        self.targets = {link.get("Id"): link.get("Target", "") for link in links}
        self.styles: dict[str, list[Element]] = {}
        named = children(package.tree(posixpath.join(self.folder, "styles.xml")), "office:styles")
        automatic = list(itertools.chain(*children(self.root, "office:automatic-styles")))
        self.automatic = set(automatic)
        for style in itertools.chain(*named, automatic, package.tree("word/styles.xml")):
            self.styles.setdefault(name_of(style), []).append(style)
        referenced = {node.get(key) for node in self.root.iter() for key in REFERENCES & node.attrib.keys()}
        names = (node.get("xml:id") or node.get("text:id") for node in self.root.iter())
        self.ordinals = dict(zip(filter(referenced.__contains__, names), itertools.count()))
        self.resolved: dict[str, str] = {}
        self.inherited: dict[Element, Properties] = {}
        self.lists: dict[str, str] = {}

    def content(self, element: Element) -> str:
        """Returns a digest of the element with everything inside it."""
        text = element.text or ""
        if element.tag == "w:instrText":
            text = text.replace("\\/", "/")
        inside = [text if text.strip() or not len(element) else ""]
        for child in element:
            # A list level's style is also recorded in that style.
            if not is_harmless(child) and (element.tag, child.tag) != ("w:lvl", "w:pStyle"):
                inside.append(self.content(child))
            if (child.tail or "").strip():
                inside.append(child.tail or "")
        return digest((element.tag, self.attributes(element), inside))

    def attributes(self, element: Element) -> list[tuple[str, str]]:
        found = {
            key: self.value(element.tag, key, value) for key, value in element.items()
            if not HARMLESS_ATTRIBUTES.fullmatch(f"{element.tag} {key}")}
        if element.tag in ("text:date", "text:time") and found.get("text:fixed") != "true":
            found.pop(f"{element.tag}-value", None)
        if found.get("draw:style-name") == digest([digest([])]):
            del found["draw:style-name"]  # The style sets nothing.
        if "style:column-width" in found:
            found.pop("style:rel-column-width", None)
        if found.get("style:layout-grid-mode", "none") == "none":
            found = {key: value for key, value in found.items() if not key.startswith("style:layout-grid-")}
        return sorted(found.items())

    def value(self, tag: str, key: str, value: str) -> str:
        if key == "style:next-style-name":
            return value
        if key.endswith(("style-name", "page-layout-name")) or tag == "w:tblStyle":
            return self.style_digest(value)
        if key in REFERENCES:
            return str(self.ordinals.get(value, value))
        if key.startswith("r:") and value in self.targets:
            target = self.targets[value]
            member = posixpath.normpath(posixpath.join(self.folder, target)).lstrip("/")
            has_digest = member in self.package.names and not DOCX_MEMBERS.fullmatch(member)
            return self.package.digest(member) if has_digest else target
        if key == "xlink:href" and value.startswith("Pictures/") and value in self.package.names:
            return self.package.digest(value)
        if tag == "w:numId":
            return self.list_digest(value)
        # Writer rounds lengths again, and writes them in the unit of its locale.
        if tag in ("w:gridCol", "w:tcW") and key == "w:w" and value.isdecimal():
            return str(round(int(value[:9]) / TWIPS_PER_MILLIMETER))
        if key.startswith("svg:") or tag.startswith(("style:", "loext:graphic-properties")):
            return LENGTH.sub(half_millimeters, value)
        return GENERATED_NAME.sub(r"\1", value)

    def list_digest(self, number: str) -> str:
        """Identifies a DOCX list by its definition, and by its rank among the lists that look the same."""
        if number not in self.lists:
            numbering = self.package.tree("word/numbering.xml")
            self.lists[number] = number
            for instance in children(numbering, "w:num"):
                if instance.get("w:numId") == number:
                    shared = setting(instance, "w:abstractNumId")
                    parts = [part for part in numbering if part.get("w:abstractNumId") == shared]
                    look = digest([self.content(part) for part in (*parts, *instance[1:])])
                    self.lists[number] = f"{look} {sum(look in other for other in self.lists.values())}"
        return self.lists[number]

    def style_digest(self, name: str) -> str:
        if name not in self.resolved:
            self.resolved[name] = name
            if name and (styles := self.styles.get(name)):
                self.resolved[name] = digest(sorted(
                    digest(sorted(effective(self.style(style)))) if style.tag in ("style:style", "w:style")
                    else self.content(style) for style in styles))
        return self.resolved[name]

    def find_style(self, name: str, family: str) -> Element | None:
        styles = reversed(self.styles.get(name, []))
        return next((style for style in styles if family_of(style) == family), None)

    def style(self, style: Element | None) -> Properties:
        """Returns a style's own and inherited properties."""
        if style is None:
            return {}
        if style not in self.inherited:
            self.inherited[style] = {}
            parent = style.get("style:parent-style-name") or setting(style, "w:basedOn")
            own = {} if style in self.automatic or not name_of(style) else {"name": name_of(style)}
            if style.tag == "w:style":
                table_parts = (part for part in style if part.tag.startswith("w:t"))
                own |= {part.tag + part.get("w:type", ""): self.content(part) for part in table_parts}
                own |= self.properties(*children(style, "w:pPr"), *children(style, "w:rPr"))
            else:
                own |= {key: value for key, value in self.attributes(style) if key != "style:family"}
                own |= self.properties(style)
            # An ODF family's default style has no name, so it is the parent of styles that name none.
            self.inherited[style] = self.style(self.find_style(parent, family_of(style))) | own
        return self.inherited[style]

    def properties(self, *groups: Element) -> Properties:
        """Flattens the children of an ODF style, or of w:pPr and w:rPr."""
        found: Properties = {}
        for child in itertools.chain(*groups):
            if child.tag in ("w:pStyle", "w:rStyle", "w:rPr", "w:sectPr"):
                continue
            found |= {f"{child.tag} {key}": value for key, value in self.attributes(child)}
            if child.tag.startswith("w:") and not child.attrib and not len(child):
                found[f"{child.tag} w:val"] = "true"
            for part in child:
                key = f"{child.tag} {part.tag}"
                value = part.get("w:val", "") if part.tag == "w:ilvl" else self.content(part)
                found[key] = found.get(key, "") + value
        return found
