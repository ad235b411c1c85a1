"""Merges three ODT files, then reads the result again and verifies it."""

import unicodedata
from collections.abc import Hashable, Sequence
from dataclasses import replace

from byline_comparison.failure import Failure
from byline_comparison.formats.odt.names import KIND_NAMES, with_unique_names
from byline_comparison.formats.odt.outline import odt_outline
from byline_comparison.formats.odt.package import CONTENT, Package, read_package, with_body, write_package
from byline_comparison.formats.odt.xml import Node
from byline_comparison.formats.sentences import words
from byline_comparison.formats.texts import PARTS, Document, Text, read_document, reading
from byline_comparison.languages import t
from byline_comparison.merge.diff3 import choose
from byline_comparison.merge.odt.parts import leaves, merge_parts
from byline_comparison.merge.odt.tokens import End, tokens, with_shared_corrections
from byline_comparison.merge.rules.checks import check_rules
from byline_comparison.merge.rules.prose import check_prose
from byline_comparison.merge.verify import UNVERIFIED, may_move_words, verify, verify_counts
from byline_comparison.office.resave import resave

THUMBNAILS = "Thumbnails"


def merge_members(base: Package, file: Package, other: Package) -> dict[str, bytes]:
    members = dict(file.parts.get(THUMBNAILS, {}))
    for part in sorted({*base.parts, *file.parts, *other.parts} - {THUMBNAILS}):
        versions = [package.parts.get(part, {}) for package in (base, file, other)]
        description = t("a picture") if "/" in part else t("the embedded part “{name}”", {"name": part})
        members |= choose(versions[0], versions[1], versions[2], description)
    return members


def merge_trees(base: Package, file: Package, other: Package) -> dict[str, Node]:
    trees = other.trees | file.trees
    for name in file.trees.keys() & other.trees.keys():
        trees[name] = merge_parts(base.trees.get(name, Node("")), file.trees[name], other.trees[name])
    return trees


def tracked_passages(body: Sequence[Hashable]) -> set[tuple[Hashable, ...]]:
    passages, starts = set(), []
    for index, token in enumerate(body):
        if token == End("text:change-start"):
            starts.append(index)
        elif token == End("text:change-end") and starts:
            passages.add(tuple(body[starts.pop():index]))
    return passages


def whole_parts(package: Package) -> dict[Hashable, object]:
    parts: dict[Hashable, object] = {name: part for name, part in package.parts.items() if name != THUMBNAILS}
    for name, root in package.trees.items():
        parts.update(leaves(root, (name,)))
    return parts


def verify_package(base: Package, file: Package, other: Package, merged: Package) -> None:
    if faults := merged.faults - file.faults - other.faults:
        kind = KIND_NAMES[min(faults)[0]]
        raise Failure(t("a reference to a {kind} would be broken or ambiguous", {"kind": kind}))
    if merged.numbers - file.numbers - other.numbers:
        raise Failure(t("the number of a figure or in a cross-reference would be out of date"))
    versions = [whole_parts(package) for package in (base, file, other, merged)]
    for key in set().union(*versions):
        old, ours, theirs, new = (parts.get(key) for parts in versions)
        if any(side != new for side in [side for side in (ours, theirs) if side != old] or [old]):
            raise Failure(UNVERIFIED)
    bodies = [list(tokens(package.body())) for package in (base, file, other, merged)]
    verify(*bodies)
    # Otherwise rejecting one side's tracked change could remove the other's words.
    if tracked_passages(bodies[3]) - tracked_passages(bodies[1]) - tracked_passages(bodies[2]):
        raise Failure(t("an edit would become part of the other version's tracked change"))


def verify_words(documents: list[Document]) -> None:
    """Counts the words as `byline diff` reads them, and so without relying on `read_package`.

    It leaves out numbers, headers and footers, where Writer computes page numbers and dates.
    """
    for part in set(PARTS) - {"Headers", "Footers"}:
        found = (words(unicodedata.normalize("NFC", "\n".join(document[part]))) for document in documents)
        verify_counts(*(list(filter(str.isalpha, version)) for version in found), may_move=may_move_words)


def read_text(text: Text) -> Package:
    with reading(text.label):
        return read_package(text.data)


def corrected(base: Package, file: Package, other: Package) -> Package:
    body = with_shared_corrections(base.body(), file.body(), other.body())
    content = with_body(base.trees[CONTENT], lambda part: body if part.tag == body.tag else part)
    return replace(base, trees=base.trees | {CONTENT: content})


def merge_packages(base: Package, file: Package, other: Package) -> tuple[bytes, Package]:
    """Returns the verified file, and what was read from it."""
    content = with_unique_names(*(package.trees[CONTENT] for package in (base, file, other)))
    other = replace(other, trees=other.trees | {CONTENT: content})
    trees = merge_trees(corrected(base, file, other), file, other)
    members = merge_members(base, file, other)
    data = write_package(trees, members, [file.manifest, other.manifest])
    merged = read_package(data)
    verify_package(base, file, other, merged)
    return data, merged


def is_from_writer(package: Package) -> bool:
    nodes = package.trees.get("meta.xml", Node("")).walk()
    return any(node.tag == "meta:generator" and "LibreOffice" in node.text() for node in nodes)


def resaved_base(original: Text, packages: list[Package]) -> Package | None:
    """Writer rewrites another program's markup at its first save, which looks like an edit on both sides."""
    if not all(map(is_from_writer, packages[1:])):
        return None
    # If the words themselves conflict, Writer need not start.
    check_prose([odt_outline(package.body()) for package in (corrected(*packages), *packages[1:])])
    data = resave(original.data)
    return read_text(original._replace(data=data)) if data else None


def merge_odt(texts: Sequence[Text]) -> bytes:
    """Merges the base, the file and the other text. The words are always checked against the true base."""
    packages = list(map(read_text, texts))
    try:
        data, merged = merge_packages(*packages)
    except Failure:
        if not (base := resaved_base(texts[0], packages)):
            raise
        data, merged = merge_packages(base, *packages[1:])
    verify_words([*(text.document for text in texts), read_document(data, ".odt")])
    versions = corrected(*packages), *packages[1:], merged
    check_rules(odt_outline(packages[0].body()), [odt_outline(package.body()) for package in versions])
    return data
