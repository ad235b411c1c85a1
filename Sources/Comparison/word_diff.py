"""Shows the differences between two texts by word. `byline diff` runs this program.

It reads plain text, ODT and DOCX, and recognizes them by content, because a kept version has no
extension. Tracked changes count as accepted. Exits with 1 if a file cannot be compared, else with 0.

--json prints {old, new, same, paragraphs: [{part, number, runs: [{change, text}]}]}, with only the
changed paragraphs. `change` is "same", "removed" or "added".
"""

import argparse
import difflib
import itertools
import json
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import NamedTuple

from texts import BODY, MAX_SECONDS, PARTS, Document, Failure, load, printable

# Up to this product of two lengths, difflib is faster than starting diff.
MAX_DIFFLIB_PAIRS = 20_000
# Unchanged words shown on each side of a change.
CONTEXT_WORDS = 20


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
