"""The errors that an editor gets to read."""

import json
import traceback

from byline_comparison.languages import english, t

USE_DIFF, USE_COMPARE = "use `byline diff`", "use `byline compare`"


class Failure(Exception):
    """Why a comparison or a merge is impossible, and what to do instead.

    `cause` and `advice` are translated sentences, without the initial capital and the period.
    Only a terminal shows `command`, a next step that names one, and `detail`, another program's message.
    """

    def __init__(self, cause: str, advice: str = "", command: str = "", *, detail: str = "") -> None:
        steps = ", or ".join(filter(None, (english(advice), command)))
        fact = english(cause) + (f" ({detail})" if detail else "")
        super().__init__(fact + (f"; {steps}" if steps else ""))
        self.cause = cause
        self.editor_text = " ".join(f"{part[0].upper()}{part[1:]}." for part in (cause, advice) if part)


class Unreadable(Failure):
    """The text with this label cannot be read."""

    def __init__(self, label: str, failure: Failure) -> None:
        super().__init__(f"cannot compare {label}: {failure}")
        self.label = label
        self.cause = failure.cause
        self.editor_text = t("Byline cannot compare {label}.", {"label": label}) + " " + failure.editor_text


def report_failure(error: Exception) -> int:
    """Prints {error, editorText}, and returns the exit status."""
    if not isinstance(error, Failure):
        traceback.print_exception(error)
        error = Failure(t("the comparison ended unexpectedly"), t("try again"))
    print(json.dumps({"error": str(error), "editorText": error.editor_text}), flush=True)
    return 1
