"""Combines two texts that were edited from one base.

It merges plain text and ODT, and changes no input. It exits with 0 once it has written a verified
result, and otherwise with 1, without writing. It always prints {mergeable, changes: [{label, paragraphs,
otherDifferences}], overlaps, reason, preview, summary, result}. `paragraphs` is as in diff/command.py.
`result` is null, or the merged text as [{part, runs: [{change, text, joined, sides}], excerpt, close}].
"""

import argparse
import contextlib
import io
import json
import signal
import zipfile
from collections.abc import Sequence
from pathlib import Path

from byline_comparison.diff.remainder import other_differences
from byline_comparison.diff.words import compare
from byline_comparison.failure import Failure, Unreadable
from byline_comparison.formats.texts import (
    MAX_SECONDS,
    ZIP_SIGNATURE,
    Text,
    is_odt_archive,
    printable,
    read,
    text_of,
)
from byline_comparison.languages import DIRECTION_CONTROL, t
from byline_comparison.merge.diff3 import Overlap
from byline_comparison.merge.odt.document import merge_odt
from byline_comparison.merge.plain import merge_plain
from byline_comparison.merge.quotation import quotation
from byline_comparison.merge.report import Changes, Report
from byline_comparison.merge.result import marked_result

ROLES = ("base", "file", "other")


def format_of(text: Text) -> str:
    if not text.data.startswith(ZIP_SIGNATURE):
        return "plain text"
    return "ODT" if is_odt_archive(zipfile.ZipFile(io.BytesIO(text.data))) else "DOCX"


def merge_texts(texts: list[Text]) -> bytes:
    formats = set(map(format_of, texts))
    if "DOCX" in formats:
        raise Failure(t("only plain text and ODT can be merged, and not DOCX"))
    if len(formats) > 1:
        raise Failure(t("the versions are not all in the same format"))
    return merge_odt(texts) if "ODT" in formats else merge_plain(texts)


def merge_files(paths: list[Path], labels: list[str], report: Report) -> bytes:
    """Returns the merged file. Each side's changes go into the report, also if they cannot be merged."""
    base, *sides = (read(path, label) for path, label in zip(paths, labels, strict=True))
    for changes, side in zip(report.changes, sides, strict=True):
        changes.paragraphs = list(compare(base.document, side.document))
        changes.other_differences = other_differences(base, side)
    merged = merge_texts([base, *sides])
    report.result = list(marked_result([base, *sides, text_of(merged, t("the merged text"))]))
    return merged


def write_result(output: Path, merged: bytes) -> None:
    try:
        output.write_bytes(merged)
    except OSError as error:
        with contextlib.suppress(OSError):
            output.unlink()
        raise Failure(t(
            "the result cannot be written: {error}", {"error": str(error.strerror).lower()})) from None


def time_out(*_: object) -> None:
    raise Failure(t("the merge took more than {seconds} seconds", {"seconds": MAX_SECONDS}))


def merge(paths: list[Path], labels: list[str], output: Path) -> Report:
    report = Report([Changes(label, [], []) for label in labels[1:]])
    try:
        if output.exists() and any(path.exists() and output.samefile(path) for path in paths):
            raise Failure(t("the result would overwrite one of the versions"))
        signal.signal(signal.SIGALRM, time_out)
        signal.alarm(MAX_SECONDS)
        try:
            merged = merge_files(paths, labels, report)
        finally:
            signal.alarm(0)
        write_result(output, merged)
    except Overlap as overlap:
        report.overlaps = list(dict.fromkeys(map(quotation, overlap.passages)))
        report.reason = overlap.cause
    except Unreadable as failure:
        cause = failure.cause[:1].lower() + failure.cause[1:]
        report.reason = t("cannot read {label}: {cause}", {"label": failure.label, "cause": cause})
    except Failure as failure:
        report.reason = printable(DIRECTION_CONTROL.sub("", failure.cause))
    except OSError as error:
        name = printable(str(error.filename or t("a file")))
        report.reason = t("{file} cannot be used: {error}", {"file": name, "error": error.strerror})
    except MemoryError:
        report.reason = t("there is not enough memory")
    except Exception as error:
        # Valid XML can still lack what ODF requires. The caller needs a report in every case.
        report.reason = t(
            "one of the versions has markup that cannot be merged ({error})", {"error": type(error).__name__})
    return report


def main(arguments: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--color", action="store_true")
    parser.add_argument("--output", required=True, type=Path)
    for role in ROLES:
        parser.add_argument(f"{role}_path", type=Path)
        parser.add_argument(f"{role}_label", type=printable)
    options = parser.parse_args(arguments)
    paths, labels = ([vars(options)[f"{role}_{kind}"] for role in ROLES] for kind in ("path", "label"))
    report = merge(paths, labels, options.output)
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    print(json.dumps(report.as_json(options.color)))
    return 0 if report.reason is None else 1
