"""Shows the differences between two texts in a terminal."""

import itertools
from collections.abc import Iterator

from byline_comparison.diff.alignment import word_spans
from byline_comparison.diff.words import ChangedParagraph, Run
from byline_comparison.formats.texts import BODY, Text

# Unchanged words shown on each side of a change.
CONTEXT_WORDS = 20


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
        opening = "\nThe versions also differ" if paragraphs else f"{old.label} and {new.label} differ"
        yield f"{opening} in ways that a comparison by word does not show:\n"
        yield from (f"- {name}\n" for name in others)
        yield "Open both versions before you delete either.\n"
    for text in (old, new):
        if text.escaped_line:
            yield f"\nLine {text.escaped_line} of {text.label} is the first with bytes that are not UTF-8. "
            yield "They are shown as codes such as \\xe4. Save the file as UTF-8, and compare again.\n"
