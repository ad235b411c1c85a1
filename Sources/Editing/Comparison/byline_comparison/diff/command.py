"""Shows the differences between two texts by word.

It reads plain text, ODT and DOCX, and recognizes them by content, because a kept version has no
extension. Tracked changes count as accepted. Exits with 1 if a file cannot be compared, else with 0.

--json prints {old, new, same, paragraphs, otherDifferences}:
- `paragraphs` has the changed ones, as {part, number, runs: [{change, text, joined}]}. `change` is "same",
  "removed" or "added". `joined` is true if no space precedes the run, as in Chinese.
- `otherDifferences` names what else differs. `same` is true if both lists are empty.
"""

import argparse
import json
import signal
from collections.abc import Sequence
from dataclasses import asdict
from pathlib import Path

from byline_comparison.diff.remainder import other_differences
from byline_comparison.diff.report import render_report
from byline_comparison.diff.words import compare
from byline_comparison.failure import USE_COMPARE, Failure, report_failure
from byline_comparison.formats.texts import MAX_SECONDS, printable, read
from byline_comparison.languages import t


def time_out(*_: object) -> None:
    raise Failure(
        t("the comparison took more than {seconds} seconds", {"seconds": MAX_SECONDS}), command=USE_COMPARE)


def parse_arguments(arguments: Sequence[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    for flag in ("--color", "--json"):
        parser.add_argument(flag, action="store_true")
    for name in ("old_path", "old_label", "new_path", "new_label"):
        parser.add_argument(name)
    return parser.parse_args(arguments)


def print_differences(options: argparse.Namespace) -> None:
    signal.signal(signal.SIGALRM, time_out)
    signal.alarm(MAX_SECONDS)
    old = read(Path(options.old_path), printable(options.old_label))
    new = read(Path(options.new_path), printable(options.new_label))
    paragraphs = list(compare(old.document, new.document))
    others = other_differences(old, new)
    signal.alarm(0)
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    with open(1, "w", encoding="utf-8", closefd=False) as output:
        if options.json:
            report = {
                "old": old.label, "new": new.label, "same": not (paragraphs or others),
                "paragraphs": paragraphs, "otherDifferences": others,
            }
            print(json.dumps(report, default=asdict, ensure_ascii=False), file=output)
        else:
            output.write("".join(render_report(paragraphs, others, old, new, options.color)))


def main(arguments: Sequence[str]) -> int:
    options = parse_arguments(arguments)
    try:
        print_differences(options)
        return 0
    except OSError as error:
        cause = t("the comparison cannot be written")
        return report_failure(Failure(cause, t("check the free disk space"), detail=str(error)))
    except Exception as error:
        return report_failure(error)
