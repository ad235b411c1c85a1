"""Recognizes a file's format, and makes the private copy that LibreOffice opens."""

import io
import re
import stat
import zipfile
from pathlib import Path
from typing import NamedTuple

from byline_comparison.failure import Failure
from byline_comparison.formats.plain import LINE, split_lines
from byline_comparison.formats.texts import DAMAGED, ENCRYPTED, MIB, decode, reading
from byline_comparison.languages import t
from byline_comparison.merge.form import in_form_of

# Packed or unpacked. A larger document could exhaust the LibreOffice that holds the editor's other work.
MAX_BYTES = 512 * MIB

OVERSIZED = t("it is larger than {limit} MiB", {"limit": MAX_BYTES // MIB}), t("open both files side by side")
UNSUPPORTED = t("it is not a text document or a spreadsheet"), t("open both files side by side")


class Format(NamedTuple):
    """The part of LibreOffice that opens a format, and its filter. Naming the filter avoids dialogs."""

    program: str
    filter: str
    options: str = ""
    # Whether it is a template or has macros, so that a merged text cannot be stored in it.
    is_variant: bool = False


TEXT = Format("Writer", "Text (encoded)", "UTF8,LF")
FLAT = {
    "Writer": Format("Writer", "OpenDocument Text Flat XML"),
    "Calc": Format("Calc", "OpenDocument Spreadsheet Flat XML"),
}
NATIVE = {"Writer": Format("Writer", "writer8"), "Calc": Format("Calc", "calc8")}
ODF_TYPES = {b"opendocument.text": NATIVE["Writer"], b"opendocument.spreadsheet": NATIVE["Calc"]}
OOXML_DIRECTORIES = {
    "word/": Format("Writer", "MS Word 2007 XML"), "xl/": Format("Calc", "Calc MS Excel 2007 XML"),
}
OLE_STREAMS = {"WordDocument": Format("Writer", "MS Word 97"), "Workbook": Format("Calc", "MS Excel 97")}


class Copy(NamedTuple):
    """The private copy of one of the two files."""

    path: Path
    label: str
    format: Format
    original: bytes

    @property
    def is_plain(self) -> bool:
        return self.format.filter == TEXT.filter


def archive_format(archive: zipfile.ZipFile) -> Format:
    names = archive.namelist()

    def beginning(name: str) -> bytes:
        return archive.open(name).read(MIB) if name in names else b""

    if sum(member.file_size for member in archive.infolist()) > MAX_BYTES:
        raise Failure(*OVERSIZED)
    if any(member.compress_type > zipfile.ZIP_DEFLATED for member in archive.infolist()):
        raise Failure(*DAMAGED)
    if b"encryption-data" in beginning("META-INF/manifest.xml"):
        raise Failure(*ENCRYPTED)
    # These are opened with the filter of an ordinary document, which would store them as one.
    types = beginning("mimetype") + beginning("[Content_Types].xml")
    is_variant = bool(re.search(rb"-(template|master|web)$|(template|macroEnabled\w*)\.main", types))
    for media_type, found in ODF_TYPES.items():
        if media_type in beginning("mimetype"):
            return found._replace(is_variant=is_variant)
    for directory, found in OOXML_DIRECTORIES.items():
        if any(name.startswith(directory) for name in names):
            return found._replace(is_variant=is_variant)
    raise Failure(*UNSUPPORTED)


def detect_format(data: bytes) -> Format:
    """Recognizes a format by content, because a kept version has no extension."""
    if data.startswith(b"PK\x03\x04"):
        return archive_format(zipfile.ZipFile(io.BytesIO(data)))
    if data.startswith(b"\xd0\xcf\x11\xe0"):
        if "EncryptedPackage".encode("utf-16-le") in data:
            raise Failure(*ENCRYPTED)
        for stream, found in OLE_STREAMS.items():
            if stream.encode("utf-16-le") in data:
                return found
    if data.startswith(b"{\\rtf"):
        return Format("Writer", "Rich Text Format")
    return TEXT


def as_utf8(data: bytes) -> bytes:
    """Returns plain text with a BOM and LF. Every line ends, so that Writer can mark the last one whole."""
    if data.startswith(b"%PDF-"):
        raise Failure(*UNSUPPORTED)
    text = "".join(f"{line}\n" for line in split_lines(decode(data), LINE))
    # Writer makes no paragraph of the last line end.
    return f"{text}\n".encode("utf-8-sig")


def like_original(exported: bytes, original: bytes) -> bytes:
    """Reverses `as_utf8` for the plain text that Writer has exported."""
    return in_form_of(original, split_lines(decode(exported).removesuffix("\n"), LINE), LINE)


def make_copy(source: Path, label: str, target: Path) -> Copy:
    with reading(label):
        status = source.stat()
        if not stat.S_ISREG(status.st_mode):
            raise Failure(t("it is not a regular file"), t("name a document"))
        if status.st_size > MAX_BYTES:
            raise Failure(*OVERSIZED)
        data = source.read_bytes()
        copy = Copy(target, label, detect_format(data), data)
        if copy.is_plain and source.suffix.lower() in (".odt", ".ods", ".docx", ".xlsx"):
            raise Failure(*DAMAGED)
        try:
            target.write_bytes(as_utf8(data) if copy.is_plain else data)
        except OSError as error:
            raise Failure(str(error.strerror), t("check the free disk space")) from None
        return copy
