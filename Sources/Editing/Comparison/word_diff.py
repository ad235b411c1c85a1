"""Shows the differences between two texts by word. `byline diff` runs this program.

It reads plain text, ODT and DOCX, and recognizes them by content, because a kept version has no
extension. Tracked changes count as accepted. Exits with 1 if a file cannot be compared, else with 0.

--json prints {old, new, same, paragraphs, otherDifferences, guessedEncodings}:
- `paragraphs` has the changed ones, as {part, number, runs: [{change, text, joined}]}. `change` is "same",
  "removed" or "added". `joined` is true if no space precedes the run, as in Chinese.
- `otherDifferences` names what else differs. `same` is true if both lists are empty.
- `guessedEncodings` is {old, new}, each with the name of the guessed encoding, or null.
"""

import argparse
import itertools
import json
import signal
import sys
from collections.abc import Iterator
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import NamedTuple

from alignment import differences as differences
from alignment import word_spans
from remainder import other_differences
from texts import BODY, MAX_SECONDS, PARTS, Document, Failure, Text, printable, read

# Unchanged words shown on each side of a change.
CONTEXT_WORDS = 20


class Numbered(NamedTuple):
    """A paragraph or one of its words, with the paragraph's number."""

    number: int
    text: str
    joined: bool = False


def texts(items: list[Numbered]) -> list[str]:
    return [item.text for item in items]


def words(paragraphs: list[Numbered]) -> list[Numbered]:
    return [
        Numbered(number, text[start:end], start > 0 and text[start - 1] != " ")
        for number, text, _ in paragraphs for start, end in word_spans(text)
    ]


def by_paragraph(items: list[Numbered]) -> list[list[Numbered]]:
    return [list(group) for _, group in itertools.groupby(items, lambda item: item.number)]


class AlignedWord(NamedTuple):
    """A word with its paragraph's number in each text, or 0 where it is absent."""

    text: str
    old: int
    new: int
    joined: bool

    def change(self) -> str:
        return "same" if self.old and self.new else "removed" if self.old else "added"


def align(old: list[Numbered], new: list[Numbered]) -> Iterator[AlignedWord]:
    old_end = new_end = 0
    ends = (slice(len(old), len(old)), slice(len(new), len(new)))
    for removed, added in [*differences(texts(old), texts(new)), ends]:
        for before, after in zip(old[old_end:removed.start], new[new_end:added.start], strict=True):
            yield AlignedWord(after.text, before.number, after.number, after.joined)
        # A change that spans paragraphs is shown in each of them.
        for left, right in itertools.zip_longest(by_paragraph(old[removed]), by_paragraph(new[added])):
            yield from (AlignedWord(text, number, 0, joined) for number, text, joined in left or ())
            yield from (AlignedWord(text, 0, number, joined) for number, text, joined in right or ())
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
    joined: bool = False


def join(change: str, group: list[AlignedWord]) -> Run:
    text = "".join(word.text if word.joined else f" {word.text}" for word in group)
    return Run(change, printable(text.lstrip(" ")), group[0].joined)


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
                    join(change, list(group))
                    for change, group in itertools.groupby(aligned, AlignedWord.change)
                ]
                if any(run.change != "same" for run in runs):
                    yield ChangedParagraph(part, number, runs)


def mark(run: Run, color: bool) -> str:
    if run.change == "same":
        spans = word_spans(run.text)
        if len(spans) <= 3 * CONTEXT_WORDS:
            return run.text
        return f"{run.text[:spans[CONTEXT_WORDS - 1][1]]} [...] {run.text[spans[-CONTEXT_WORDS][0]:]}"
    text, code = (f"[-{run.text}-]", 31) if run.change == "removed" else (f"{{+{run.text}+}}", 32)
    return f"\x1b[{code}m{text}\x1b[0m" if color else text


def render(paragraphs: list[ChangedParagraph], old: str, new: str, color: bool) -> Iterator[str]:
    if not paragraphs:
        yield f"The words are the same in {old} and {new}.\n"
        return
    yield f"{mark(Run('removed', f'only in {old}'), color)}\n{mark(Run('added', f'only in {new}'), color)}\n"
    for part, group in itertools.groupby(paragraphs, lambda paragraph: paragraph.part):
        if part != BODY:
            yield f"\n{part}\n"
        for paragraph in group:
            yield f"\n{paragraph.number}: {mark(paragraph.runs[0], color)}"
            for previous, run in itertools.pairwise(paragraph.runs):
                is_replacement = (previous.change, run.change) == ("removed", "added")
                yield ("" if is_replacement or run.joined else " ") + mark(run, color)
            yield "\n"


def render_report(
    paragraphs: list[ChangedParagraph], others: list[str], old: Text, new: Text, color: bool
) -> Iterator[str]:
    if paragraphs or not others:
        yield from render(paragraphs, old.label, new.label, color)
    if others:
        opening = "\nThe texts also differ" if paragraphs else f"{old.label} and {new.label} differ"
        yield f"{opening} in ways that a comparison by word does not show:\n"
        yield from (f"- {name}\n" for name in others)
        yield "Open both texts before you delete either.\n"
    for text in (old, new):
        if text.guess:
            yield f"\nThe encoding of {text.label} is a guess: {text.guess}. "
            yield "If letters look wrong, save it as UTF-8 and compare again.\n"


def time_out(*_: object) -> None:
    raise Failure(f"the comparison took more than {MAX_SECONDS} seconds; use `byline compare`")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for flag in ("--color", "--json"):
        parser.add_argument(flag, action="store_true")
    for name in ("old_path", "old_label", "new_path", "new_label"):
        parser.add_argument(name)
    options = parser.parse_args()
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
                "guessedEncodings": {"old": old.guess, "new": new.guess},
            }
            print(json.dumps(report, default=asdict, ensure_ascii=False), file=output)
        else:
            output.writelines(render_report(paragraphs, others, old, new, options.color))


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"byline: {failure}")
    except OSError as error:
        sys.exit(f"byline: cannot write the comparison: {error}; check the free disk space")
    except KeyboardInterrupt:
        sys.exit(128 + signal.SIGINT)
