"""Shows the differences between two texts by word. `byline diff` embeds and runs this program.

It reads plain text, ODT and DOCX, and recognizes them by content, because a kept version has no
extension. Tracked changes count as accepted. Exits with 1 if a file cannot be compared, else with 0.

--json prints {old, new, same, paragraphs: [{part, number, runs: [{change, text}]}]}, with only the
changed paragraphs. `change` is "same", "removed" or "added".
"""

import argparse
import codecs
import difflib
import io
import itertools
import json
import re
import signal
import stat
import subprocess
import sys
import tempfile
import unicodedata
import zipfile
import zlib
from collections.abc import Iterator
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import NamedTuple
from xml.parsers import expat

MIB = 1 << 20
MAX_FILE_BYTES = 128 * MIB  # Includes pictures, which are never unpacked.
MAX_XML_BYTES = 32 * MIB
MAX_CHARACTERS = 4_000_000  # A long novel has 3 million.
MAX_ELEMENTS = 1_000_000
MAX_SECONDS = 60
# Up to this product of two lengths, difflib is faster than starting diff.
MAX_DIFFLIB_PAIRS = 20_000
# Unchanged words shown on each side of a change.
CONTEXT_WORDS = 20

DAMAGED = "it is damaged; try to repair it in LibreOffice, or choose a text from `byline versions`"
ENCRYPTED = "it is encrypted; save a copy without a password, and compare that"
UNSUPPORTED = "it is not plain text, ODT or DOCX; for a spreadsheet, use `byline compare`"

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


class Failure(Exception):
    """Why a comparison is impossible, and what to do instead."""


def check_size(size: int, limit: int, unit: str) -> None:
    if size > limit:
        raise Failure(f"it is too large, with more than {limit:,} {unit}; compare it in LibreOffice")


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
        raise Failure(DAMAGED)

    def start(self, qualified_name: str, _: dict[str, str]) -> None:
        self.elements += 1
        check_size(self.elements, MAX_ELEMENTS, "XML elements")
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
        raise Failure(ENCRYPTED)
    # Neither format allows other methods, and zipfile cannot limit their output.
    if member.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
        raise Failure(DAMAGED)
    check_size(member.file_size, MAX_XML_BYTES, "bytes of XML")
    with archive.open(member) as stream:
        return stream.read(member.file_size + 1)


def read_archive(archive: zipfile.ZipFile) -> Document:
    names = sorted(archive.namelist())
    if "META-INF/manifest.xml" in names and b"encryption-data" in unpack(archive, "META-INF/manifest.xml"):
        raise Failure(ENCRYPTED)
    is_odt = "mimetype" in names and b"opendocument.text" in unpack(archive, "mimetype")
    members = list(filter((ODT_MEMBERS if is_odt else DOCX_MEMBERS).fullmatch, names))
    if not any(name.startswith(("content", "word/document")) for name in members):
        raise Failure(DAMAGED if is_odt or members else UNSUPPORTED)
    check_size(sum(archive.getinfo(name).file_size for name in members), MAX_XML_BYTES, "bytes of XML")
    reader = MarkupReader(is_odt)
    for name in members:
        reader.read(unpack(archive, name))
    return {part: list(filter(str.strip, map("".join, found))) for part, found in reader.parts.items()}


def decode(data: bytes) -> str:
    """Decodes UTF-16 or UTF-8, and reads any other text as Windows-1252."""
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return data.decode("utf-16")
    # Without a BOM, UTF-16 in Latin script shows by its zero bytes.
    for encoding, high_bytes in (("utf-16-le", data[1::2]), ("utf-16-be", data[::2])):
        if len(data) % 2 == 0 and high_bytes.count(0) > len(high_bytes) / 2:
            return data.decode(encoding)
    try:
        return data.decode("utf-8-sig")
    except UnicodeDecodeError:
        return data.decode("cp1252", "surrogateescape")


def read_document(path: Path) -> Document:
    status = path.stat()
    if not stat.S_ISREG(status.st_mode):
        raise Failure("it is not a regular file; name a document")
    check_size(status.st_size, MAX_FILE_BYTES, "bytes")
    # Read at once: on SMB, an open handle endangers a colleague's save.
    data = path.read_bytes()
    if data.startswith(b"PK\x03\x04"):
        return read_archive(zipfile.ZipFile(io.BytesIO(data)))
    if data.startswith(b"\xd0\xcf\x11\xe0"):
        raise Failure(ENCRYPTED if "EncryptedPackage".encode("utf-16-le") in data else UNSUPPORTED)
    if path.suffix.lower() in (".odt", ".docx"):
        raise Failure(DAMAGED)
    text = decode(data)
    if "\0" in text or text.startswith("%PDF-"):
        raise Failure(UNSUPPORTED)
    check_size(len(text), MAX_CHARACTERS, "characters")
    return {BODY: re.split("\r\n|\r|\n", text)}


def load(path: Path, label: str) -> Document:
    """Returns the file's paragraphs in NFC, with single spaces. A failure names the file by its label."""
    try:
        document = read_document(path)
        check_size(sum(map(len, itertools.chain(*document.values()))), MAX_CHARACTERS, "characters")
        return {
            part: [" ".join(unicodedata.normalize("NFC", text).split()) for text in document.get(part, [])]
            for part in PARTS
        }
    except Failure as failure:
        cause = str(failure)
    except OSError as error:
        cause = f"{error.strerror}; check its path and permissions"
    except (zipfile.BadZipFile, zlib.error, expat.error, EOFError, ValueError, LookupError, RuntimeError):
        cause = DAMAGED
    raise Failure(f"cannot compare {label}: {cause}")


def differences(old: list[str], new: list[str]) -> list[tuple[slice, slice]]:
    """Returns each range of `old` that was replaced, with its replacement in `new`. Either may be empty."""
    if len(old) * len(new) <= MAX_DIFFLIB_PAIRS:
        edits = difflib.SequenceMatcher(None, old, new, autojunk=False).get_opcodes()
        return [(slice(*edit[1:3]), slice(*edit[3:])) for edit in edits if edit[0] != "equal"]
    with tempfile.NamedTemporaryFile(prefix="byline-diff-") as file:
        lines = [("\n".join(items) + "\n").encode(errors="surrogatepass") for items in (old, new)]
        file.write(lines[0])
        file.flush()
        formats = [f"--{group}-group-format=%de %dl %dE %dL\n" for group in ("old", "new", "changed")]
        command = ["/usr/bin/diff", "--text", "--speed-large-files", "--unchanged-group-format=", *formats]
        result = subprocess.run([*command, file.name, "-"], input=lines[1], capture_output=True)
    if result.returncode not in (0, 1):
        raise Failure(f"diff failed: {result.stderr.decode(errors='replace').strip()}; use `byline compare`")
    bounds = [list(map(int, line.split())) for line in result.stdout.splitlines()]
    return [(slice(*edit[:2]), slice(*edit[2:])) for edit in bounds]


class Numbered(NamedTuple):
    """A paragraph or one of its words, with the paragraph's number."""

    number: int
    text: str


def texts(items: list[Numbered]) -> list[str]:
    return [item.text for item in items]


def words(paragraphs: list[Numbered]) -> list[Numbered]:
    return [Numbered(number, word) for number, text in paragraphs for word in text.split()]


def by_paragraph(items: list[Numbered]) -> list[list[Numbered]]:
    return [list(group) for _, group in itertools.groupby(items, lambda item: item.number)]


class AlignedWord(NamedTuple):
    """A word with its paragraph's number in each text, or 0 where it is absent."""

    text: str
    old: int
    new: int

    def change(self) -> str:
        return "same" if self.old and self.new else "removed" if self.old else "added"


def align(old: list[Numbered], new: list[Numbered]) -> Iterator[AlignedWord]:
    old_end = new_end = 0
    ends = (slice(len(old), len(old)), slice(len(new), len(new)))
    for removed, added in [*differences(texts(old), texts(new)), ends]:
        for before, after in zip(old[old_end:removed.start], new[new_end:added.start], strict=True):
            yield AlignedWord(after.text, before.number, after.number)
        # A change that spans paragraphs is shown in each of them.
        for left, right in itertools.zip_longest(by_paragraph(old[removed]), by_paragraph(new[added])):
            yield from (AlignedWord(text, number, 0) for number, text in left or ())
            yield from (AlignedWord(text, 0, number) for number, text in right or ())
        old_end, new_end = removed.stop, added.stop


def split_paragraphs(aligned: Iterator[AlignedWord]) -> Iterator[tuple[int, list[AlignedWord]]]:
    """Yields the numbered paragraphs of the new text, and between them those that were removed."""
    old = new = 0
    paragraph: list[AlignedWord] = []
    for word in aligned:
        current, following = (new, word.new) if new and word.new else (old, word.old)
        if current and following and current != following:
            yield new or old, paragraph
            old, new, paragraph = 0, 0, []
        old, new = word.old or old, word.new or new
        paragraph.append(word)
    yield new or old, paragraph


@dataclass
class Run:
    change: str
    text: str


@dataclass
class ChangedParagraph:
    part: str
    number: int
    runs: list[Run]


def compare(old: Document, new: Document) -> Iterator[ChangedParagraph]:
    """Matches whole paragraphs first, so that common words do not tie unrelated paragraphs together."""
    for part in PARTS:
        before, after = (
            [Numbered(number, text) for number, text in enumerate(document[part], 1) if text]
            for document in (old, new)
        )
        for removed, added in differences(texts(before), texts(after)):
            for number, aligned in split_paragraphs(align(words(before[removed]), words(after[added]))):
                runs = [
                    Run(change, printable(" ".join(word.text for word in group)))
                    for change, group in itertools.groupby(aligned, AlignedWord.change)
                ]
                if any(run.change != "same" for run in runs):
                    yield ChangedParagraph(part, number, runs)


def printable(text: str) -> str:
    return UNPRINTABLE.sub(lambda match: f"<U+{ord(match[0]):04X}>", text)


def mark(run: Run, color: bool) -> str:
    if run.change == "same":
        context = run.text.split()
        if len(context) > 3 * CONTEXT_WORDS:
            context[CONTEXT_WORDS:-CONTEXT_WORDS] = ["[...]"]
        return " ".join(context)
    text, code = (f"[-{run.text}-]", 31) if run.change == "removed" else (f"{{+{run.text}+}}", 32)
    return f"\x1b[{code}m{text}\x1b[0m" if color else text


def render(paragraphs: list[ChangedParagraph], old: str, new: str, color: bool) -> Iterator[str]:
    if not paragraphs:
        yield f"The words are the same in {old} and {new}.\n"
        yield "Formatting, line breaks, link targets and pictures were not compared.\n"
        return
    yield f"{mark(Run('removed', f'only in {old}'), color)}\n{mark(Run('added', f'only in {new}'), color)}\n"
    for part, group in itertools.groupby(paragraphs, lambda paragraph: paragraph.part):
        if part != BODY:
            yield f"\n{part}\n"
        for paragraph in group:
            yield f"\n{paragraph.number}:"
            for previous, run in itertools.pairwise([Run("same", ""), *paragraph.runs]):
                is_replacement = (previous.change, run.change) == ("removed", "added")
                yield ("" if is_replacement else " ") + mark(run, color)
            yield "\n"


def time_out(*_: object) -> None:
    raise Failure(f"the comparison took more than {MAX_SECONDS} seconds; use `byline compare`")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for flag in ("--color", "--json"):
        parser.add_argument(flag, action="store_true")
    for name in ("old_path", "old_label", "new_path", "new_label"):
        parser.add_argument(name)
    options = parser.parse_args()
    old, new = printable(options.old_label), printable(options.new_label)
    signal.signal(signal.SIGALRM, time_out)
    signal.alarm(MAX_SECONDS)
    paragraphs = list(compare(load(Path(options.old_path), old), load(Path(options.new_path), new)))
    signal.alarm(0)
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    with open(1, "w", encoding="utf-8", closefd=False) as output:
        if options.json:
            report = {"old": old, "new": new, "same": not paragraphs, "paragraphs": paragraphs}
            print(json.dumps(report, default=asdict, ensure_ascii=False), file=output)
        else:
            output.writelines(render(paragraphs, old, new, options.color))


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"byline: {failure}")
    except OSError as error:
        sys.exit(f"byline: cannot write the comparison: {error}; check the free disk space")
    except KeyboardInterrupt:
        sys.exit(128 + signal.SIGINT)
