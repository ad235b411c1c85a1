"""The errors that an editor gets to read."""

import json
import traceback

USE_DIFF, USE_COMPARE = "use `byline diff`", "use `byline compare`"


class Failure(Exception):
    """Why a comparison or a merge is impossible, and what to do instead.

    Only a terminal shows `command`, a next step that names one, and `detail`, another program's message.
    """

    def __init__(self, cause: str, advice: str = "", command: str = "", *, detail: str = "") -> None:
        steps = ", or ".join(filter(None, (advice, command)))
        super().__init__(cause + (f" ({detail})" if detail else "") + (f"; {steps}" if steps else ""))
        self.cause = cause
        self.editor_text = " ".join(f"{part[0].upper()}{part[1:]}." for part in (cause, advice) if part)


class Unreadable(Failure):
    """The text with this label cannot be read."""

    def __init__(self, label: str, failure: Failure) -> None:
        super().__init__(f"cannot compare {label}: {failure}")
        self.label = label
        self.cause = failure.cause
        self.editor_text = f"Byline cannot compare {label}. {failure.editor_text}"


def report_failure(error: Exception) -> int:
    """Prints {error, editorText}, and returns the exit status."""
    if not isinstance(error, Failure):
        traceback.print_exception(error)
        error = Failure("the comparison ended unexpectedly", "try again")
    print(json.dumps({"error": str(error), "editorText": error.editor_text}), flush=True)
    return 1
