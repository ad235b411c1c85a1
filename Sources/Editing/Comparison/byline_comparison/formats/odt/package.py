"""Reads an ODT into the form in which it is merged, and writes it."""

import io
import zipfile
from collections.abc import Callable, Iterable
from dataclasses import dataclass

from byline_comparison.failure import Failure
from byline_comparison.formats.odt.ids import (
    with_explicit_lists,
    with_identifiers,
    with_inline_changes,
    with_listed_changes,
    without_identifiers,
)
from byline_comparison.formats.odt.names import faults
from byline_comparison.formats.odt.numbers import shown_numbers
from byline_comparison.formats.odt.runs import plain_form, written_form
from byline_comparison.formats.odt.styles import StyleNamer
from byline_comparison.formats.odt.xml import Node, parse, serialize
from byline_comparison.formats.texts import MAX_FILE_BYTES, unpack
from byline_comparison.languages import t

CONTENT, STYLES, MANIFEST = "content.xml", "styles.xml", "META-INF/manifest.xml"
TREES = (CONTENT, STYLES, "meta.xml", "settings.xml")
PATH = "manifest:full-path"
ODF = "urn:oasis:names:tc:opendocument:xmlns"
PREFIXES = ("office", "style", "table", "text")
# It describes the pages of one text, and Writer does without it.
LAYOUT_CACHE = "layout-cache"


@dataclass
class Package:
    trees: dict[str, Node]
    # The other members, grouped into parts: a picture, or all files of an embedded object.
    parts: dict[str, dict[str, bytes]]
    manifest: Node
    faults: set[tuple[str, str]]
    numbers: set[tuple[str, str, int]]

    def body(self) -> Node:
        return self.trees[CONTENT].elements("office:body")[0].elements("office:text")[0]


def part_of(member: str) -> str:
    directory, _, rest = member.partition("/")
    return {"Pictures": member, "media": member, "ObjectReplacements": rest}.get(directory, directory)


def with_body(content: Node, change: Callable[[Node], Node]) -> Node:
    return content.holding(
        part.holding(map(change, part.elements())) if part.tag == "office:body" else part
        for part in content.elements())


def read_members(data: bytes) -> dict[str, bytes]:
    archive = zipfile.ZipFile(io.BytesIO(data))
    names = [name for name in archive.namelist() if not name.endswith("/") and name != LAYOUT_CACHE]
    if sum(member.file_size for member in archive.infolist()) > MAX_FILE_BYTES:
        raise Failure(t("it unpacks to more than {limit} bytes", {"limit": f"{MAX_FILE_BYTES:,}"}))
    if any(name.startswith("META-INF/") and "signatures" in name for name in names):
        raise Failure(t("it is digitally signed"))
    return {name: unpack(archive, name) for name in names}


def read_package(data: bytes) -> Package:
    members = read_members(data)
    manifest = parse(members.pop(MANIFEST))
    trees = {name: parse(members.pop(name)) for name in TREES if name in members}
    styled = {name: trees[name] for name in (CONTENT, STYLES) if name in trees}
    for root in styled.values():
        prefixes = {value: name for name, value in root.attributes}
        if any(prefixes.get(f"{ODF}:{name}:1.0", f"xmlns:{name}") != f"xmlns:{name}" for name in PREFIXES):
            raise Failure(t("its XML has unusual prefixes"))
    found = faults(list(styled.values()), members)
    common = {
        style.get("style:name") for root in styled.values()
        for container in root.elements("office:styles") for style in container.elements()
    }
    for name, root in (styled | {CONTENT: with_body(styled[CONTENT], with_explicit_lists)}).items():
        trees[name] = StyleNamer(root, common).renamed().rewritten(plain_form)
    trees[CONTENT] = with_body(trees[CONTENT], lambda text: without_identifiers(with_inline_changes(text)))
    parts: dict[str, dict[str, bytes]] = {}
    for name, content in members.items():
        parts.setdefault(part_of(name), {})[name] = content
    return Package(trees, parts, manifest, found, shown_numbers(styled[CONTENT]))


def manifest_for(names: Iterable[str], manifests: list[Node]) -> Node:
    """Lists these members and their directories. The first manifest that knows a path gives its entry."""
    entries = {entry.get(PATH): entry for manifest in reversed(manifests) for entry in manifest.elements()}
    paths = {"/": entries["/"]}
    for name in names:
        directories = (name[:index + 1] for index, character in enumerate(name) if character == "/")
        paths.update({path: entries[path] for path in directories if path in entries})
        unknown = Node("manifest:file-entry", ((PATH, name), ("manifest:media-type", "")))
        paths[name] = entries.get(name, unknown)
    return manifests[-1].setting(dict(manifests[0].attributes)).holding(paths.values())


def write_package(trees: dict[str, Node], members: dict[str, bytes], manifests: list[Node]) -> bytes:
    content = with_body(trees[CONTENT], lambda text: with_listed_changes(with_identifiers(text)))
    trees = trees | {CONTENT: content}
    written = {name: serialize(root.rewritten(written_form)) for name, root in trees.items()} | members
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("mimetype", written.pop("mimetype"), zipfile.ZIP_STORED)
        for name, member in written.items():
            archive.writestr(name, member, zipfile.ZIP_STORED if name.startswith("Pictures/") else None)
        archive.writestr(MANIFEST, serialize(manifest_for(written, manifests)))
    return data.getvalue()
