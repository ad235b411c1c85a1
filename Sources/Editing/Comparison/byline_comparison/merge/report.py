"""Words the outcome of a merge for a program, a terminal and a notification."""

from collections.abc import Iterable, Iterator
from dataclasses import asdict, dataclass, field

from byline_comparison.formats.texts import BODY, printable
from byline_comparison.diff.words import ChangedParagraph, Run
from byline_comparison.diff.report import mark

QUOTATION_LENGTH = 70
SUMMARY_LENGTH = 400


def shorten(text: str, length: int) -> str:
    return text if len(text) <= length else text[:length - 1].rsplit(" ", 1)[0] + "…"


def quotations(passages: Iterable[str]) -> list[str]:
    short = (shorten(printable(" ".join(passage.split())), QUOTATION_LENGTH) for passage in passages)
    return list(dict.fromkeys(passage or "(a passage without words)" for passage in short))


def marked(runs: list[Run], color: bool) -> str:
    return "".join(" " * (not run.joined) + mark(run, color) for run in runs).lstrip(" ")


@dataclass
class Changes:
    """What one side changed in the base."""

    label: str
    paragraphs: list[ChangedParagraph]
    other_differences: list[str]

    def preview(self, color: bool) -> Iterator[str]:
        yield f"Changes in {self.label}:"
        for paragraph in self.paragraphs:
            part = "" if paragraph.part == BODY else f"{paragraph.part}, "
            yield f"  {part}{paragraph.number}: {marked(paragraph.runs, color)}"
        if not self.paragraphs:
            yield "  No words changed."
        if self.other_differences:
            yield f"  Other changes: {', '.join(self.other_differences)}."

    def summary(self) -> str:
        runs = (run for paragraph in self.paragraphs for run in paragraph.runs if run.change != "same")
        changes = filter(None, (" ".join(mark(run, False) for run in runs), *self.other_differences))
        return shorten(f"{self.label}: {', '.join(changes) or 'no words changed'}", SUMMARY_LENGTH // 2 - 1)


@dataclass
class Report:
    """The texts are merged unless there is a reason against it."""

    changes: list[Changes]
    overlaps: list[str] = field(default_factory=list)
    reason: str | None = None

    def preview(self, color: bool) -> str:
        if self.overlaps:
            return "Both texts changed:\n" + "".join(f"  “{passage}”\n" for passage in self.overlaps)
        if self.reason:
            return ""
        return "\n".join("".join(f"{line}\n" for line in side.preview(color)) for side in self.changes)

    def summary(self) -> str:
        if self.overlaps:
            passages = ", ".join(f"“{passage}”" for passage in self.overlaps)
            return shorten(f"Both texts changed {passages}", SUMMARY_LENGTH)
        if self.reason:
            return shorten(f"The texts cannot be merged: {self.reason}.", SUMMARY_LENGTH)
        return "\n".join(side.summary() for side in self.changes)

    def as_json(self, color: bool) -> dict[str, object]:
        changes = [
            {
                "label": side.label, "paragraphs": list(map(asdict, side.paragraphs)),
                "otherDifferences": side.other_differences,
            }
            for side in self.changes
        ]
        return {
            "mergeable": self.reason is None, "changes": changes, "overlaps": self.overlaps,
            "reason": self.reason, "preview": self.preview(color), "summary": self.summary(),
        }
