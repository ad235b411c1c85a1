"""Reads the paragraphs of plain text, ODT and DOCX, within limits.

Formats are recognized by content, because a kept version has no extension. Tracked changes count as
accepted.
"""

import contextlib
import io
import itertools
import re
import stat
import unicodedata
import zipfile
import zlib
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NamedTuple
from xml.parsers import expat

from byline_comparison.failure import USE_COMPARE, Failure, Unreadable
from byline_comparison.languages import t

MIB = 1 << 20
MAX_FILE_BYTES = 128 * MIB  # Includes pictures, which are never unpacked.
MAX_XML_BYTES = 32 * MIB
MAX_CHARACTERS = 4_000_000  # A long novel has 3 million.
MAX_ELEMENTS = 1_000_000
MAX_DEPTH = 128  # Of XML elements. A table inside a text box inside a table takes about 25.
MAX_SECONDS = 60

# Each is the cause and the advice of a failure.
DAMAGED = t("it is damaged"), t("try to repair it in LibreOffice"), "choose a text from `byline versions`"
ENCRYPTED = t("it is encrypted"), t("save a copy without a password, and compare that")
UNSUPPORTED = t("it is not plain text, ODT or DOCX"), "", "for a spreadsheet, use `byline compare`"
OLD_FORMAT = t("it is not plain text, ODT or DOCX, but an older format such as .doc"), "", USE_COMPARE
RTF = t("it is not plain text, ODT or DOCX, but RTF"), "", USE_COMPARE
NUL_BYTES = (
    t("it has NUL bytes, so it is a binary file, or UTF-16 without a byte order mark"),
    t("if it is text, save it as UTF-8"))

BOM = "\ufeff"
LINE_END = re.compile("\r\n|\r|\n")
ZIP_SIGNATURE = b"PK\x03\x04"
BODY = "Text"
PARTS = (BODY, "Footnotes and endnotes", "Headers", "Footers", "Comments")
# The XML names below are those of ODF and of WordprocessingML, without their namespaces.
PART_OF_ELEMENT = {
    **dict.fromkeys(("note", "footnotes", "endnotes"), PARTS[1]),
    **dict.fromkeys(("header", "header-left", "header-first", "hdr"), PARTS[2]),
    **dict.fromkeys(("footer", "footer-left", "footer-first", "ftr"), PARTS[3]),
    **dict.fromkeys(("annotation", "comments"), PARTS[4]),
}
# Deleted text, and the second copy of a text box that DOCX keeps for older programs.
HIDDEN = {"tracked-changes", "del", "moveFrom", "Fallback", "binary-data"}
CHARACTERS = {**dict.fromkeys(("s", "tab", "ptab", "line-break", "br", "cr"), " "), "noBreakHyphen": "\u2011"}
ODT_MEMBERS = re.compile(r"(content|styles)\.xml")
DOCX_MEMBERS = re.compile(r"word/(document|footnotes|endnotes|header|footer|comments)\d*\.xml")
# Controls, overrides of the writing direction, and undecodable bytes in a file's name.
UNPRINTABLE = re.compile("[\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069\ud800-\udfff]")

# The paragraphs of each part of a document.
Document = dict[str, list[str]]


def check_size(size: int, limit: int, unit: str) -> None:
    if size > limit:
        values = {"limit": f"{limit:,}"}
        causes = {
            "bytes": t("it is too large, with more than {limit} bytes", values),
            "bytes of XML": t("it is too large, with more than {limit} bytes of XML", values),
            "XML elements": t("it is too large, with more than {limit} XML elements", values),
            "characters": t("it is too large, with more than {limit} characters", values),
        }
        raise Failure(causes[unit], t("compare it in LibreOffice"))


def check_depth(depth: int) -> None:
    if depth > MAX_DEPTH:
        cause = t("it is nested too deeply, with more than {limit} levels of XML", {"limit": MAX_DEPTH})
        raise Failure(cause, t("compare it in LibreOffice"))


def reject_declaration(*_: object) -> None:
    raise expat.error("the XML declares a document type or an entity")


def parse_xml(
    markup: bytes, start: Callable[[str, dict[str, str]], object], end: Callable[[str], object],
    text: Callable[[str], object], *, allows_doctype: bool = False,
) -> None:
    """Passes adjacent characters to `text` in one call. Entities are refused: they can exhaust memory."""
    parser = expat.ParserCreate()
    parser.buffer_text, parser.buffer_size = True, len(markup) + 1
    parser.StartElementHandler, parser.EndElementHandler, parser.CharacterDataHandler = start, end, text
    parser.EntityDeclHandler = reject_declaration
    parser.StartDoctypeDeclHandler = None if allows_doctype else reject_declaration
    parser.Parse(markup, True)


class Scope(NamedTuple):
    """Where the text inside an XML element goes."""

    part: str = BODY
    paragraph: list[str] | None = None
    row: list[str] | None = None
    is_hidden: bool = False
    has_text: bool = False


class MarkupReader:
    """Collects the paragraphs of ODT or DOCX markup. A table's row is one paragraph."""

    def __init__(self, is_odt: bool) -> None:
        self.is_odt = is_odt
        self.parts: dict[str, list[list[str]]] = {part: [] for part in PARTS}
        self.scopes = [Scope()]
        self.elements = 0

    def read(self, markup: bytes) -> None:
        parse_xml(markup, self.start, lambda _: self.scopes.pop(), self.text)

    def start(self, qualified_name: str, _: dict[str, str]) -> None:
        self.elements += 1
        check_size(self.elements, MAX_ELEMENTS, "XML elements")
        check_depth(len(self.scopes))
        name = qualified_name.rpartition(":")[2]
        part, paragraph, row, is_hidden, _has_text = self.scopes[-1]
        if is_hidden or name in HIDDEN:
            paragraph, is_hidden = None, True
        elif name in PART_OF_ELEMENT:
            part, paragraph, row = PART_OF_ELEMENT[name], None, None
        elif name in ("table-row", "tr"):
            row = self.new_paragraph(part)
        elif name in ("table-cell", "tc") and row is not None:
            row.append(" | ")
        elif name in ("p", "h"):
            paragraph = self.new_paragraph(part) if row is None else row
            paragraph.append(" ")
        elif name in CHARACTERS and paragraph is not None:
            paragraph.append(CHARACTERS[name])
        self.scopes.append(Scope(part, paragraph, row, is_hidden, self.is_odt or name == "t"))

    def new_paragraph(self, part: str) -> list[str]:
        self.parts[part].append([])
        return self.parts[part][-1]

    def text(self, characters: str) -> None:
        scope = self.scopes[-1]
        if scope.has_text and scope.paragraph is not None:
            scope.paragraph.append(characters)


def unpack(archive: zipfile.ZipFile, name: str) -> bytes:
    member = archive.getinfo(name)
    if member.flag_bits & 1:
        raise Failure(*ENCRYPTED)
    # Neither format allows other methods, and zipfile cannot limit their output.
    if member.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
        raise Failure(*DAMAGED)
    check_size(member.file_size, MAX_XML_BYTES, "bytes of XML")
    with archive.open(member) as stream:
        return stream.read(member.file_size + 1)


def is_odt_archive(archive: zipfile.ZipFile) -> bool:
    return "mimetype" in archive.namelist() and b"opendocument.text" in unpack(archive, "mimetype")


def read_archive(archive: zipfile.ZipFile) -> Document:
    names = sorted(archive.namelist())
    if "META-INF/manifest.xml" in names and b"encryption-data" in unpack(archive, "META-INF/manifest.xml"):
        raise Failure(*ENCRYPTED)
    is_odt = is_odt_archive(archive)
    members = list(filter((ODT_MEMBERS if is_odt else DOCX_MEMBERS).fullmatch, names))
    if not any(name.startswith(("content", "word/document")) for name in members):
        raise Failure(*(DAMAGED if is_odt or members else UNSUPPORTED))
    check_size(sum(archive.getinfo(name).file_size for name in members), MAX_XML_BYTES, "bytes of XML")
    reader = MarkupReader(is_odt)
    for name in members:
        reader.read(unpack(archive, name))
    return {part: list(filter(str.strip, map("".join, found))) for part, found in reader.parts.items()}


def encoding_of(data: bytes) -> tuple[str, bool]:
    """Returns the codec, and whether there is a BOM. Plain text without a BOM is UTF-8."""
    marked = (codec for codec in ("utf-8", "utf-16-le", "utf-16-be") if data.startswith(BOM.encode(codec)))
    codec = next(marked, None)
    return codec or "utf-8", codec is not None


def decode(data: bytes) -> str:
    r"""Returns plain text without its BOM. A byte that is not UTF-8 is escaped, as in \xe4."""
    codec, _ = encoding_of(data)
    # This comes first, because the escapes of a large binary file would take gigabytes.
    if "\0" in data.decode(codec, "ignore"):
        raise Failure(*NUL_BYTES)
    return data.decode(codec, "backslashreplace" if codec == "utf-8" else "strict").removeprefix(BOM)


def first_escaped_line(data: bytes) -> int | None:
    """Returns the number of the first line in which `decode` escapes a byte."""
    try:
        data.decode(encoding_of(data)[0])
    except UnicodeDecodeError as error:
        return len(LINE_END.split(decode(data[:error.start])))
    return None


def read_bytes(path: Path) -> bytes:
    status = path.stat()
    if not stat.S_ISREG(status.st_mode):
        raise Failure(t("it is not a regular file"), t("name a document"))
    check_size(status.st_size, MAX_FILE_BYTES, "bytes")
    # Read at once: on SMB, an open handle endangers a colleague's save.
    return path.read_bytes()


def read_document(data: bytes, suffix: str) -> Document:
    if data.startswith(ZIP_SIGNATURE):
        return read_archive(zipfile.ZipFile(io.BytesIO(data)))
    if data.startswith(b"\xd0\xcf\x11\xe0"):
        is_encrypted = "EncryptedPackage".encode("utf-16-le") in data
        raise Failure(*(ENCRYPTED if is_encrypted else OLD_FORMAT))
    if data.startswith(b"{\\rtf"):
        raise Failure(*RTF)
    if suffix.lower() in (".odt", ".docx"):
        raise Failure(*DAMAGED)
    if data.startswith(b"%PDF-"):
        raise Failure(*UNSUPPORTED)
    text = decode(data)
    check_size(len(text), MAX_CHARACTERS, "characters")
    return {BODY: LINE_END.split(text)}


@contextlib.contextmanager
def reading(label: str) -> Iterator[None]:
    """Turns errors into a failure that names the file by its label."""
    try:
        yield
    except Failure as failure:
        raise Unreadable(label, failure) from None
    except OSError as error:
        raise Unreadable(label, Failure(str(error.strerror), t("check its path and permissions"))) from None
    except (zipfile.BadZipFile, zlib.error, expat.error, EOFError, ValueError, LookupError, RuntimeError):
        raise Unreadable(label, Failure(*DAMAGED)) from None


class Text(NamedTuple):
    """A file as it was at one moment. `escaped_line` is the first line of plain text that is not UTF-8."""

    label: str
    data: bytes
    document: Document
    escaped_line: int | None


def read(path: Path, label: str) -> Text:
    with reading(label):
        data = read_bytes(path)
    return text_of(data, label, path.suffix)


def text_of(data: bytes, label: str, suffix: str = "") -> Text:
    with reading(label):
        found = read_document(data, suffix)
        check_size(sum(map(len, itertools.chain(*found.values()))), MAX_CHARACTERS, "characters")
    document = {
        part: [" ".join(unicodedata.normalize("NFC", text).split()) for text in found.get(part, [])]
        for part in PARTS
    }
    return Text(label, data, document, None if data.startswith(ZIP_SIGNATURE) else first_escaped_line(data))


def load(path: Path, label: str) -> Document:
    """Returns the file's paragraphs in NFC, with single spaces. A failure names the file by its label."""
    return read(path, label).document


def printable(text: str) -> str:
    return UNPRINTABLE.sub(lambda match: f"<U+{ord(match[0]):04X}>", text)
