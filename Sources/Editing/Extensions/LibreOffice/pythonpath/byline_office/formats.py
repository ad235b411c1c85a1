"""What a document's file format can hold."""

import collections
import contextlib
import pathlib
import re
import zipfile
from collections.abc import Iterator
from typing import Any
from xml.etree import ElementTree

from .office import format_of, is_spreadsheet, properties, value_of

OPEN_DOCUMENT = re.compile(r"(writer|writerglobal|calc|impress|draw)8(_template)?|OpenDocument .* Flat XML")
# These have a place for every sheet, note and comment.
WORD_PRESERVING = re.compile(r"MS (Word|Excel|PowerPoint)|Office Open XML|Rich Text Format")
OPEN_DOCUMENT_FILTERS = {
    "sheet.SpreadsheetDocument": "calc8", "presentation.PresentationDocument": "impress8",
    "drawing.DrawingDocument": "draw8", "text.WebDocument": "writerweb8_writer",
}
TEXT = "{urn:oasis:names:tc:opendocument:xmlns:text:1.0}"


def is_open_document(model: Any) -> bool:
    return bool(OPEN_DOCUMENT.fullmatch(_filter_of(model)))


def may_drop_words(model: Any) -> bool:
    """True for formats such as CSV, which has one sheet, and plain text, which has no footnotes."""
    return not is_open_document(model) and not WORD_PRESERVING.search(_filter_of(model))


def has_several_sheets(model: Any) -> bool:
    return is_spreadsheet(model) and model.getSheets().getCount() > 1


def open_document_arguments(model: Any) -> tuple[Any, ...]:
    """The arguments that store the document as OpenDocument, with its password."""
    password = tuple(one for one in format_of(model) if one.Name in ("EncryptionData", "Password"))
    return properties(FilterName=_open_document_filter(model)) + password


def _open_document_filter(model: Any) -> str:
    if is_open_document(model):
        return _filter_of(model)
    filters = OPEN_DOCUMENT_FILTERS.items()
    return next((name for kind, name in filters if model.supportsService(f"com.sun.star.{kind}")), "writer8")


def has_all_words(exported: pathlib.Path, open_document: pathlib.Path, model: Any) -> bool:
    """Whether a text file has every word of an OpenDocument copy, and as often. False in any doubt."""
    # Every spreadsheet has a header and a footer that nobody has written.
    parts = ["content.xml"] if is_spreadsheet(model) else ["content.xml", "styles.xml"]
    try:
        with zipfile.ZipFile(open_document) as archive:
            roots = [ElementTree.fromstring(archive.read(part)) for part in parts]
    except (KeyError, zipfile.BadZipFile, ElementTree.ParseError):
        return False
    wanted = _words("".join(text for root in roots for text in _texts(root, is_in_paragraph=False)))
    for encoding in ("utf-8", "utf-16", "cp1252"):
        with contextlib.suppress(UnicodeError):
            if wanted <= _words(exported.read_bytes().decode(encoding)):
                return True
    return False


def _filter_of(model: Any) -> str:
    return value_of("FilterName", model.getArgs()) or ""


def _words(text: str) -> collections.Counter[str]:
    return collections.Counter(re.findall(r"\w+", text))


def _texts(element: ElementTree.Element, is_in_paragraph: bool) -> Iterator[str]:
    is_in_paragraph = is_in_paragraph or element.tag in (f"{TEXT}p", f"{TEXT}h")
    separator = "" if element.tag in (f"{TEXT}span", f"{TEXT}a", f"{TEXT}soft-page-break") else " "
    yield separator + (element.text or "" if is_in_paragraph else "")
    for child in element:
        yield from _texts(child, is_in_paragraph)
        yield child.tail or "" if is_in_paragraph else ""
    yield separator
