"""Recognizes a file's format, and makes the private copy that LibreOffice opens."""

import codecs
import collections
import difflib
import io
import re
import stat
import zipfile
from pathlib import Path
from typing import Literal, NamedTuple

from byline_comparison.failure import Failure
from byline_comparison.formats.texts import DAMAGED, ENCRYPTED, MIB, plain_encoding, reading
from byline_comparison.languages import t

# Packed or unpacked. A larger document could exhaust the LibreOffice that holds the editor's other work.
MAX_BYTES = 512 * MIB

OVERSIZED = t("it is larger than {limit} MiB", {"limit": MAX_BYTES // MIB}), t("open both files side by side")
UNSUPPORTED = t("it is not a text document or a spreadsheet"), t("open both files side by side")
LINE_END = re.compile("\r\n|\r|\n")
BOM = "\ufeff"


class Format(NamedTuple):
    """The part of LibreOffice that opens a format, and its filter. Naming the filter avoids dialogs."""

    program: str
    filter: str
    options: str = ""
    # Why a merged text cannot be stored in this format.
    obstacle: Literal["variant", "encoding", ""] = ""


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
    is_variant = re.search(rb"-(template|master|web)$|(template|macroEnabled\w*)\.main", types)
    obstacle: Literal["variant", ""] = "variant" if is_variant else ""
    for media_type, found in ODF_TYPES.items():
        if media_type in beginning("mimetype"):
            return found._replace(obstacle=obstacle)
    for directory, found in OOXML_DIRECTORIES.items():
        if any(name.startswith(directory) for name in names):
            return found._replace(obstacle=obstacle)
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
    return TEXT if plain_encoding(data) else TEXT._replace(obstacle="encoding")


def as_utf8(data: bytes) -> bytes:
    """Returns plain text with a BOM and LF. Every line ends, so that Writer can mark the last one whole."""
    is_utf16 = data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    try:
        text = data.decode("utf-16" if is_utf16 else "utf-8-sig")
    except UnicodeDecodeError:
        text = data.decode("cp1252", "replace")
    if "\0" in text or text.startswith("%PDF-"):
        raise Failure(*UNSUPPORTED)
    # Writer makes no paragraph of the last line end.
    return (LINE_END.sub("\n", text).removesuffix("\n") + "\n\n").encode("utf-8-sig")


def like_original(exported: bytes, original: bytes) -> bytes:
    """Gives Writer's plain text the original's encoding, BOM, line ends and final newline."""
    encoding = plain_encoding(original) or "utf-8"
    old = original.decode(encoding)
    old_lines, old_ends = LINE_END.split(old.removeprefix(BOM)), LINE_END.findall(old)
    lines = exported.decode("utf-8-sig").removesuffix("\n").removesuffix("\n").split("\n")
    usual_end = collections.Counter(old_ends or "\n").most_common(1)[0][0]
    ends = [usual_end] * len(lines)
    if len(set(old_ends)) > 1:
        matcher = difflib.SequenceMatcher(None, old_lines[:-1], lines, autojunk=False)
        for old_start, start, count in matcher.get_matching_blocks():
            ends[start:start + count] = old_ends[old_start:old_start + count]
    if old_lines[-1] or not old_ends:
        ends[-1] = ""
    text = "".join(line + end for line, end in zip(lines, ends, strict=True))
    return (BOM * old.startswith(BOM) + text).encode(encoding)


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
