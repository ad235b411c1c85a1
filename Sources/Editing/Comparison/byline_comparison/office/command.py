"""Opens LibreOffice's Compare Document on an untitled copy.

LibreOffice sees only private copies of the two files, so it leaves no marker in their folder. Exits
with 0 once the window is open, and with 1 if the files cannot be compared. With --resolver, a detached
process stays to serve the window's button; see resolver.py.
"""

import argparse
import contextlib
import json
import os
import signal
import tempfile
from collections.abc import Callable, Sequence
from pathlib import Path

from byline_comparison.failure import Failure, report_failure
from byline_comparison.languages import t
from byline_comparison.office.connection import running_office
from byline_comparison.office.copies import make_copy
from byline_comparison.office.marks import Comparison
from byline_comparison.office.resolver import Resolver, running_resolver
from byline_comparison.office.window import DECIDE, SAVE_AS, Window


def one_line(text: str) -> str:
    return "".join(character if character.isprintable() else " " for character in text)


def parse_arguments(arguments: Sequence[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--article", type=one_line, help="the article's name")
    parser.add_argument("--position", type=one_line, help='which of its conflicts this is, as in "1 of 2"')
    parser.add_argument("--resolver", type=json.loads, help="the resolver's command line, as a JSON array")
    for side in ("file", "other"):
        parser.add_argument(f"{side}_path", type=Path)
        parser.add_argument(f"{side}_label", type=one_line)
    return parser.parse_args(arguments)


def reason_to_only_look(comparison: Comparison, resolver: Resolver | None) -> str | None:
    if not resolver:
        return t("Neither file changes.")
    if not resolver.greeting["mayUse"]:
        return one_line(resolver.greeting["reason"])
    return comparison.obstacles[0] if comparison.obstacles else None


def compare(options: argparse.Namespace, let_go: Callable[[], None]) -> None:
    """Calls `let_go` once the window is open, if this process must stay."""
    title = options.article or one_line(options.file_path.name)
    title += f" ({options.position})" if options.position else ""
    with contextlib.ExitStack() as cleanup:
        scratch = Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="byline-compare-")))
        # The files are read under the lock, so that no colleague's save is missed.
        resolver = cleanup.enter_context(running_resolver(options.resolver)) if options.resolver else None
        file = make_copy(options.file_path, options.file_label, scratch / "file")
        other = make_copy(options.other_path, options.other_label, scratch / "other")
        if file.format.program != other.format.program:
            raise Failure(
                t("of {file} and {other}, only one is a spreadsheet",
                  {"file": file.label, "other": other.label}),
                t("name two files of the same kind"))
        office = cleanup.enter_context(running_office())
        window = office.on_main_thread(lambda: Window(Comparison(office, file, other), title))
        window.finish_opening()
        reason = reason_to_only_look(window.comparison, resolver)
        advice = f"{reason} {SAVE_AS}" if reason else DECIDE

        def report() -> None:
            print(f"LibreOffice {file.format.program} shows the differences in an untitled copy of {title}.")
            print(*window.explanation, *window.comparison.warnings, advice, sep="\n", flush=True)
            if not reason:
                let_go()

        if resolver and not reason:
            window.serve(resolver, report)
            return
        office.on_main_thread(lambda: window.explain(advice))
    # After the cleanup, which may still fail.
    report()


def run(options: argparse.Namespace, let_go: Callable[[], None] = lambda: None) -> int:
    """Returns the exit status."""
    try:
        compare(options, let_go)
        return 0
    except SystemExit as interruption:
        return int(interruption.code or 0)
    except Exception as error:
        return report_failure(error)


def run_detached(options: argparse.Namespace) -> int:
    """Returns the exit status as soon as the child has opened the window, or has ended."""
    reader, writer = os.pipe()

    def let_go() -> None:
        os.chdir("/")
        # The caller reads the output until every process has closed it.
        with open(os.devnull, "r+b") as nothing:
            for stream in range(3):
                os.dup2(nothing.fileno(), stream)
        os.write(writer, b"open")

    if not (child := os.fork()):
        os.setsid()
        return run(options, let_go)
    os.close(writer)
    try:
        return 0 if os.read(reader, 1) else int(os.waitpid(child, 0)[1] != 0)
    except SystemExit:
        os.kill(child, signal.SIGTERM)
        raise


def main(arguments: Sequence[str]) -> None:
    options = parse_arguments(arguments)
    # UNO's threads could still call Python during an orderly exit.
    os._exit(run_detached(options) if options.resolver else run(options))
