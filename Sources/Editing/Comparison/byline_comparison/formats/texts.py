"""Reads the paragraphs of plain text, ODT and DOCX, within limits.

Formats are recognized by content, because a kept version has no extension. Tracked changes count as
accepted.
"""

import codecs
import contextlib
import io
import itertools
import re
import stat
import unicodedata
import zipfile
import zlib
from collections.abc import Iterator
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
# Controls, overrides of the writing direction, and bytes that could not be decoded.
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
        parser = expat.ParserCreate()
        parser.buffer_text = True
        parser.StartDoctypeDeclHandler = self.reject_entities
        parser.StartElementHandler = self.start
        parser.EndElementHandler = lambda _: self.scopes.pop()
        parser.CharacterDataHandler = self.text
        parser.Parse(markup, True)

    def reject_entities(self, *_: object) -> None:
        raise Failure(*DAMAGED)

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


def detect_encoding(data: bytes) -> str:
    """Returns UTF-16, UTF-8 if most of what is not ASCII fits it, or else Windows-1252."""
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return "UTF-16"
    # Without a BOM, UTF-16 in Latin script shows by its zero bytes.
    for encoding, high_bytes in (("UTF-16LE", data[1::2]), ("UTF-16BE", data[::2])):
        if len(data) % 2 == 0 and high_bytes.count(0) > len(high_bytes) / 2:
            return encoding
    valid = data.decode("utf-8", "ignore")
    stray_bytes = len(data) - len(valid.encode())
    fitting_bytes = len(valid.encode()) - len(valid.encode("ascii", "ignore"))
    return "UTF-8" if fitting_bytes >= stray_bytes or data.startswith(codecs.BOM_UTF8) else "Windows-1252"


def decode(data: bytes) -> str:
    """Drops the BOM. A byte that does not fit the encoding becomes a surrogate, so that it still differs."""
    encoding = detect_encoding(data)
    errors = "strict" if encoding.startswith("UTF-16") else "surrogateescape"
    return data.decode("utf-8-sig" if encoding == "UTF-8" else encoding, errors)


def plain_encoding(data: bytes) -> str | None:
    """Returns the codec that reproduces these bytes, or None if it is a guess or they are not plain text.

    Only "utf-16-be" leaves the BOM in the decoded text, because Python has no codec that restores it.
    """
    marks = {codecs.BOM_UTF8: "utf-8-sig", codecs.BOM_UTF16_LE: "utf-16", codecs.BOM_UTF16_BE: "utf-16-be"}
    encoding = next((name for mark, name in marks.items() if data.startswith(mark)), "utf-8")
    try:
        text = data.decode(encoding)
    except UnicodeDecodeError:
        return None
    is_plain = "\0" not in text and not text.startswith(("%PDF-", "{\\rtf"))
    return encoding if is_plain and text.encode(encoding) == data else None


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
    text = decode(data)
    if "\0" in text or text.startswith("%PDF-"):
        raise Failure(*UNSUPPORTED)
    check_size(len(text), MAX_CHARACTERS, "characters")
    return {BODY: re.split("\r\n|\r|\n", text)}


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
    """A file as it was at one moment. `guess` is its encoding, if that had to be guessed."""

    label: str
    data: bytes
    document: Document
    guess: str | None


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
    is_certain = data.startswith(ZIP_SIGNATURE) or plain_encoding(data)
    return Text(label, data, document, None if is_certain else detect_encoding(data))


def load(path: Path, label: str) -> Document:
    """Returns the file's paragraphs in NFC, with single spaces. A failure names the file by its label."""
    return read(path, label).document


def printable(text: str) -> str:
    return UNPRINTABLE.sub(lambda match: f"<U+{ord(match[0]):04X}>", text)
