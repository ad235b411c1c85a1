"""Combines two texts that were edited from one base. `byline merge` embeds and runs this program.

It merges plain text and ODT, and changes no input. It exits with 0 once it has written a verified
result, and otherwise with 1, without writing. It always prints {mergeable, changes: [{label, paragraphs,
otherDifferences}], overlaps, reason, preview, summary}; `paragraphs` is as in word_diff.py.
"""

import argparse
import contextlib
import json
import signal
import sys
import zipfile
import zlib
from pathlib import Path
from xml.parsers import expat

from merge_diff3 import Overlap
from merge_plain import merge_plain
from merge_report import Changes, Report, quotations
from remainder import differing_parts
from texts import MAX_SECONDS, Failure, load, plain_encoding, printable
from word_diff import compare

ROLES = ("base", "file", "other")
# What reading a damaged archive, or markup that is nested too deeply, can raise.
DAMAGE = (zipfile.BadZipFile, zlib.error, expat.error, EOFError, ValueError, LookupError, RuntimeError)


def merge_contents(contents: list[bytes], labels: list[str]) -> bytes:
    if any(data.startswith(b"PK\x03\x04") for data in contents):
        raise Failure("only plain text can be merged")
    encodings = []
    for data, label in zip(contents, labels, strict=True):
        if not (encoding := plain_encoding(data)):
            raise Failure(f"the encoding of {label} can only be guessed")
        encodings.append(encoding)
    return merge_plain(list(map(bytes.decode, contents, encodings))).encode(encodings[1])


def merge_files(paths: list[Path], labels: list[str], report: Report) -> bytes:
    """Returns the merged file. Each side's changes go into the report, also if they cannot be merged."""
    try:
        base, *sides = (load(path, label) for path, label in zip(paths, labels, strict=True))
    except Failure as failure:
        # The advice after the last semicolon is about comparing.
        cause = str(failure).rsplit("; ", 1)[0]
        raise Failure(cause.replace("cannot compare", "cannot read", 1)) from None
    for changes, side, path in zip(report.changes, sides, paths[1:], strict=True):
        changes.paragraphs = list(compare(base, side))
        changes.other_differences = differing_parts(paths[0], path)
    return merge_contents([path.read_bytes() for path in paths], labels)


def write_result(output: Path, merged: bytes) -> None:
    try:
        output.write_bytes(merged)
    except OSError as error:
        with contextlib.suppress(OSError):
            output.unlink()
        raise Failure(f"the result cannot be written: {str(error.strerror).lower()}") from None


def time_out(*_: object) -> None:
    raise Failure(f"the merge took more than {MAX_SECONDS} seconds")


def merge(paths: list[Path], labels: list[str], output: Path) -> Report:
    report = Report([Changes(label, [], []) for label in labels[1:]])
    try:
        if output.exists() and any(path.exists() and output.samefile(path) for path in paths):
            raise Failure("the result would overwrite one of the texts")
        signal.signal(signal.SIGALRM, time_out)
        signal.alarm(MAX_SECONDS)
        try:
            merged = merge_files(paths, labels, report)
        finally:
            signal.alarm(0)
        write_result(output, merged)
    except Overlap as overlap:
        report.overlaps, report.reason = quotations(overlap.passages), str(overlap)
    except Failure as failure:
        report.reason = printable(str(failure))
    except OSError as error:
        report.reason = f"{error.filename or 'a file'} cannot be used: {str(error.strerror).lower()}"
    except MemoryError:
        report.reason = "there is not enough memory"
    except DAMAGE:
        report.reason = "one of the texts is damaged"
    return report


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--color", action="store_true")
    parser.add_argument("--output", required=True, type=Path)
    for role in ROLES:
        parser.add_argument(f"{role}_path", type=Path)
        parser.add_argument(f"{role}_label", type=printable)
    options = parser.parse_args()
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda received, _: sys.exit(128 + received))
    paths, labels = ([vars(options)[f"{role}_{kind}"] for role in ROLES] for kind in ("path", "label"))
    report = merge(paths, labels, options.output)
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    print(json.dumps(report.as_json(options.color)))
    return 0 if report.reason is None else 1


if __name__ == "__main__":
    sys.exit(main())
