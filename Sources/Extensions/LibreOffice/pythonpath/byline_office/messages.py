"""What the extension itself tells the editor, and how long a passing message stays."""

import time
from collections.abc import Callable

from . import limits, unknown_api
from .bars import ERROR_SEVERITY, INFO_SEVERITY, WARNING_SEVERITY, Bar
from .main_thread import MainThread

NO_SERVER = Bar(
    WARNING_SEVERITY,
    "Byline is not answering, so colleagues may not see that you are editing. You can still work and save.")
OFF = Bar(ERROR_SEVERITY, unknown_api.NOTICE)
WAITS_FOR_DIALOG = Bar(INFO_SEVERITY, "This window will be updated when you close the dialog or menu.")
WAITS_FOR_CELL = Bar(INFO_SEVERITY, "This window will be updated when you finish the other sheet’s cell.")
RELOAD_FAILED = Bar(
    WARNING_SEVERITY, "This window could not be updated, so its text may be out of date.",
    ({"title": "Try again", "command": "byline.reload"},))
FORMAT_DROPS_WORDS = Bar(
    WARNING_SEVERITY,
    "Byline did not save this file, because its format cannot hold all of your text. Save your copy in "
    "LibreOffice’s own format.")
DETACHED = Bar(ERROR_SEVERITY, "This window cannot save to its file. Use Save As to keep your changes.")
COPY_NEEDS_PASSWORD = Bar(
    WARNING_SEVERITY, "This document has a password. The copy gets one only with “Save with password”.")


class PassingMessage:
    """Its time begins when it is shown, which may be long after it has arrived."""

    def __init__(self, bar: Bar) -> None:
        self.bar = bar
        self._expiry: float | None = None

    @property
    def has_expired(self) -> bool:
        return self._expiry is not None and time.monotonic() >= self._expiry

    def did_show(self, main: MainThread, on_expiry: Callable[[], None]) -> None:
        if self._expiry is None:
            self._expiry = time.monotonic() + limits.MESSAGE_SECONDS
            main.post_after(limits.MESSAGE_SECONDS, on_expiry)
