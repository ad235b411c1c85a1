"""Opens LibreOffice's Compare Document on an untitled copy. `byline compare` embeds and runs this program.

LibreOffice sees only private copies of the two files, so it leaves no marker in their folder. It is
driven through a pipe with a random name, which is closed again. Exits with 0 once the window is open,
and with 1 if the files cannot be compared.
"""

import argparse
import codecs
import contextlib
import io
import os
import secrets
import shutil
import signal
import stat
import subprocess
import sys
import tempfile
import time
import zipfile
import zlib
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

try:
    import uno  # type: ignore[import-not-found, unused-ignore]
except ImportError:
    sys.exit("byline: cannot control LibreOffice: python3-uno is missing; install it, or use `byline diff`")

# UNO's objects have no static types.
UnoObject = Any
UnoError = uno.getClass("com.sun.star.uno.Exception")

MIB = 1 << 20
# Packed or unpacked. A larger document could exhaust the LibreOffice that holds the editor's other work.
MAX_BYTES = 512 * MIB
CONNECT_SECONDS = 120
COMMAND_SECONDS = 30

DAMAGED = "it is damaged; try to repair it in LibreOffice, or choose a text from `byline versions`"
ENCRYPTED = "it is encrypted; save a copy without a password, and compare that"
OVERSIZED = f"it is larger than {MAX_BYTES // MIB} MiB; open both files side by side"
UNSUPPORTED = "it is not a text document or a spreadsheet; open both files side by side"


class Failure(Exception):
    """Why a comparison is impossible, and what to do instead."""


class Format(NamedTuple):
    """The part of LibreOffice that opens a format, and its filter. Naming the filter avoids dialogs."""

    program: str
    filter: str
    options: str = ""


TEXT = Format("Writer", "Text (encoded)", "UTF8")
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


def archive_format(archive: zipfile.ZipFile) -> Format:
    names = archive.namelist()

    def beginning(name: str) -> bytes:
        return archive.open(name).read(MIB) if name in names else b""

    if sum(member.file_size for member in archive.infolist()) > MAX_BYTES:
        raise Failure(OVERSIZED)
    if any(member.compress_type > zipfile.ZIP_DEFLATED for member in archive.infolist()):
        raise Failure(DAMAGED)
    if b"encryption-data" in beginning("META-INF/manifest.xml"):
        raise Failure(ENCRYPTED)
    for media_type, found in ODF_TYPES.items():
        if media_type in beginning("mimetype"):
            return found
    for directory, found in OOXML_DIRECTORIES.items():
        if any(name.startswith(directory) for name in names):
            return found
    raise Failure(UNSUPPORTED)


def detect_format(data: bytes) -> Format:
    """Recognizes a format by content, because a kept version has no extension."""
    if data.startswith(b"PK\x03\x04"):
        return archive_format(zipfile.ZipFile(io.BytesIO(data)))
    if data.startswith(b"\xd0\xcf\x11\xe0"):
        if "EncryptedPackage".encode("utf-16-le") in data:
            raise Failure(ENCRYPTED)
        for stream, found in OLE_STREAMS.items():
            if stream.encode("utf-16-le") in data:
                return found
    return Format("Writer", "Rich Text Format") if data.startswith(b"{\\rtf") else TEXT


def as_utf8(data: bytes) -> bytes:
    is_utf16 = data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    try:
        text = data.decode("utf-16" if is_utf16 else "utf-8-sig")
    except UnicodeDecodeError:
        text = data.decode("cp1252", "replace")
    if "\0" in text or text.startswith("%PDF-"):
        raise Failure(UNSUPPORTED)
    return text.replace("\r\n", "\n").encode("utf-8-sig")


def make_copy(source: Path, label: str, target: Path) -> Copy:
    label = "".join(character if character.isprintable() else " " for character in label)
    try:
        status = source.stat()
        if not stat.S_ISREG(status.st_mode):
            raise Failure("it is not a regular file; name a document")
        if status.st_size > MAX_BYTES:
            raise Failure(OVERSIZED)
        data = source.read_bytes()
        found = detect_format(data)
        if found == TEXT and source.suffix.lower() in (".odt", ".ods", ".docx", ".xlsx"):
            raise Failure(DAMAGED)
        target.write_bytes(as_utf8(data) if found == TEXT else data)
        return Copy(target, label, found)
    except Failure as failure:
        cause = str(failure)
    except OSError as error:
        cause = f"{error.strerror}; check its path, its permissions and the free disk space"
    except (zipfile.BadZipFile, zlib.error, EOFError, ValueError, RuntimeError):
        cause = DAMAGED
    raise Failure(f"cannot compare {label}: {cause}")


def start_office(option: str) -> subprocess.Popen[bytes]:
    """Starts LibreOffice without a window. If it already runs, the process passes the option on and ends."""
    program = shutil.which("soffice") or shutil.which("libreoffice")
    if not program:
        raise Failure("LibreOffice is not in PATH; install libreoffice-writer, or use `byline diff`")
    if not (os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY")):
        raise Failure("there is no display for LibreOffice; run this on your desktop, or use `byline diff`")
    # With a Python extension, LibreOffice crashes if another python3 is first in PATH.
    environment = {**os.environ, "PATH": f"/usr/bin:{os.environ.get('PATH', os.defpath)}"}
    return subprocess.Popen(
        [program, "--nologo", "--nodefault", option], env=environment, cwd="/", start_new_session=True,
        stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)


def connect(address: str, process: subprocess.Popen[bytes]) -> UnoObject:
    resolver = uno.getComponentContext().ServiceManager.createInstance("com.sun.star.bridge.UnoUrlResolver")
    deadline = time.monotonic() + CONNECT_SECONDS
    while time.monotonic() < deadline:
        with contextlib.suppress(UnoError):
            return resolver.resolve(f"uno:{address}StarOffice.ServiceManager")
        if process.poll():
            raise Failure("LibreOffice could not start; run `soffice` to see why, or use `byline diff`")
        time.sleep(0.1)
    raise Failure(f"LibreOffice did not answer in {CONNECT_SECONDS} seconds; close its dialogs and try again")


@contextlib.contextmanager
def running_office() -> Iterator[UnoObject]:
    """Yields LibreOffice's service manager. Afterwards closes the pipe, or an unused LibreOffice."""
    address = f"pipe,name=byline-{secrets.token_hex(12)};urp;"
    process = start_office(f"--accept={address}")
    desktop = None
    try:
        services = connect(address, process)
        desktop = services.createInstance("com.sun.star.frame.Desktop")
        yield services
    except UnoError as error:
        raise Failure(f"LibreOffice failed: {error.Message}; try again, or use `byline diff`") from None
    finally:
        with contextlib.suppress(UnoError, subprocess.TimeoutExpired):
            if desktop and not desktop.Frames.Count and process.poll() is None:
                desktop.terminate()
                process.wait(COMMAND_SECONDS)
            elif not process.poll():
                start_office(f"--unaccept={address}").wait(COMMAND_SECONDS)


def properties(**values: object) -> tuple[UnoObject, ...]:
    return tuple(
        uno.createUnoStruct("com.sun.star.beans.PropertyValue", Name=name, Value=value)
        for name, value in values.items())


def load(desktop: UnoObject, copy: Copy, hidden: bool) -> UnoObject:
    """Opens an untitled document with the copy's content. It runs no macros and updates no links."""
    options = properties(
        AsTemplate=True, Hidden=hidden, PickListEntry=False,
        FilterName=copy.format.filter, FilterOptions=copy.format.options,
        MacroExecutionMode=uno.getConstantByName("com.sun.star.document.MacroExecMode.NEVER_EXECUTE"),
        UpdateDocMode=uno.getConstantByName("com.sun.star.document.UpdateDocMode.NO_UPDATE"))
    with contextlib.suppress(UnoError):
        if document := desktop.loadComponentFromURL(copy.path.as_uri(), "_blank", 0, options):
            return document
    raise Failure(
        f"LibreOffice cannot open {copy.label}; check that libreoffice-{copy.format.program.lower()} "
        "is installed, and that the file is not damaged")


def open_comparison(services: UnoObject, file: Copy, other: Copy) -> None:
    desktop = services.createInstance("com.sun.star.frame.Desktop")
    # Only a hidden load reports damage without a dialog, so both files are loaded that way first.
    converted = other.path.with_name("converted").as_uri()
    native = NATIVE[other.format.program].filter
    with contextlib.ExitStack() as cleanup:
        cleanup.callback(load(desktop, file, hidden=True).close, True)
        source = load(desktop, other, hidden=True)
        cleanup.callback(source.close, True)
        source.storeToURL(converted, properties(FilterName=native))
    document = load(desktop, file, hidden=False)
    document.DocumentProperties.TemplateURL = document.DocumentProperties.TemplateName = ""
    # Do not add OnMainThread to these calls: it crashes LibreOffice 7.4.
    dispatch = services.createInstance("com.sun.star.frame.DispatchHelper").executeDispatch
    frame = document.CurrentController.Frame
    dispatch(frame, ".uno:CompareDocuments", "", 0, properties(URL=converted, FilterName=native))
    if file.format.program == "Calc":
        # If Manage Changes was left open last time, its list is empty until it is closed and reopened.
        for _ in range(2):
            dispatch(frame, ".uno:AcceptChanges", "", 0, ())
    # An editor who came from a notification sees no terminal.
    document.CurrentController.appendInfobar(
        "byline-compare", "Comparison", explanation(file, other),
        uno.getConstantByName("com.sun.star.frame.InfobarType.INFO"), (), True)


def explanation(file: Copy, other: Copy) -> str:
    lines = [f"Accept keeps {file.label}.", f"Reject keeps {other.label}."]
    if file.format.program == "Writer" and file.format != TEXT:
        lines.append("Writer does not mark differences in footnotes and headers.")
    return "\n".join(lines)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ("--article", "--position", "--resolver"):
        parser.add_argument(name)
    for name in ("file_path", "file_label", "other_path", "other_label"):
        parser.add_argument(name)
    options = parser.parse_args()
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda received, _: sys.exit(128 + received))
    with tempfile.TemporaryDirectory(prefix="byline-compare-") as scratch:
        file = make_copy(Path(options.file_path), options.file_label, Path(scratch, "file"))
        other = make_copy(Path(options.other_path), options.other_label, Path(scratch, "other"))
        if file.format.program != other.format.program:
            raise Failure(
                f"cannot compare {file.label} with {other.label}: only one is a spreadsheet; "
                "name two files of the same kind")
        with running_office() as services:
            open_comparison(services, file, other)
    print(f"LibreOffice {file.format.program} shows the differences in an untitled copy.")
    print(explanation(file, other))
    print("Neither file changes. To keep the result, use Save As.")


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"byline: {failure}")
