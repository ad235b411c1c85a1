"""Words the outcome of a merge for a program, a terminal and a notification."""

import itertools
from collections.abc import Iterator
from dataclasses import asdict, dataclass, field

from byline_comparison.diff.report import mark
from byline_comparison.diff.words import ChangedParagraph, Run
from byline_comparison.formats.texts import BODY
from byline_comparison.languages import t
from byline_comparison.merge.quotation import quotation, shorten
from byline_comparison.merge.result import MergedParagraph, MergedRun, Sides

SUMMARY_LENGTH = 400
# The tag and the terminal's colour for the changes of each side, and of both.
TAGS: dict[Sides, tuple[str, int]] = {(0,): ("(A)", 36), (1,): ("(B)", 35), (0, 1): ("(A+B)", 33)}


def tagged(text: str, sides: Sides, color: bool) -> str:
    tag, code = TAGS[sides]
    return f"\x1b[{code}m{text}{tag}\x1b[0m" if color else text + tag


def marked(runs: list[MergedRun], color: bool) -> str:
    line = ""
    for sides, group in itertools.groupby(runs, lambda run: run.sides):
        alike = list(group)
        text = "".join(mark(run, False) if sides else run.text for run in alike)
        line += " " * (not alike[0].joined) + (tagged(text, sides, color) if sides else text)
    return line.lstrip(" ")


def excerpts(result: list[MergedParagraph], color: bool) -> Iterator[str]:
    for part in dict.fromkeys(paragraph.part for paragraph in result if paragraph.excerpt):
        if part != BODY:
            yield f"{part}:"
        paragraphs = (paragraph for paragraph in result if paragraph.part == part)
        for is_shown, group in itertools.groupby(paragraphs, lambda paragraph: paragraph.excerpt):
            if is_shown:
                yield from (("! " if one.close else "  ") + marked(one.runs, color) for one in group)
            else:
                yield "  [...]"


def described(run: Run) -> str:
    values = {"words": quotation(run.text)}
    return t("added “{words}”", values) if run.change == "added" else t("removed “{words}”", values)


@dataclass
class Changes:
    """What one side changed in the base."""

    label: str
    paragraphs: list[ChangedParagraph]
    other_differences: list[str]

    def summary(self) -> str:
        runs = (run for paragraph in self.paragraphs for run in paragraph.runs if run.change != "same")
        changes = [*map(described, runs), *self.other_differences]
        listed = ", ".join(changes) or t("no words changed")
        return shorten(f"{self.label}: {listed}", SUMMARY_LENGTH // 2 - 1)


@dataclass
class Report:
    """The texts are merged unless there is a reason against it."""

    changes: list[Changes]
    overlaps: list[str] = field(default_factory=list)
    reason: str | None = None
    result: list[MergedParagraph] = field(default_factory=list)

    def legend(self, color: bool) -> Iterator[str]:
        yield "Byline has combined the changes. Read the result to check that it makes sense."
        for number, side in enumerate(self.changes):
            yield f"{tagged('[-removed-]{+added+}', (number,), color)} in {side.label}"
            if side.other_differences:
                yield f"  Its other changes are not marked: {', '.join(side.other_differences)}."
        if any(paragraph.close for paragraph in self.result):
            yield "! marks where both changed one paragraph, or neighbouring ones."

    def preview(self, color: bool) -> str:
        if self.overlaps:
            return "Both versions changed:\n" + "".join(f"  “{passage}”\n" for passage in self.overlaps)
        if self.reason:
            return ""
        return "\n\n".join(["\n".join(self.legend(color)), *excerpts(self.result, color)]) + "\n"

    def summary(self) -> str:
        if self.overlaps:
            passages = ", ".join(f"“{passage}”" for passage in self.overlaps)
            return shorten(t("Both versions changed {passages}", {"passages": passages}), SUMMARY_LENGTH)
        if self.reason:
            return shorten(
                t("The versions cannot be merged: {reason}.", {"reason": self.reason}), SUMMARY_LENGTH)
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
            "result": None if self.reason else list(map(asdict, self.result)),
        }
