"""What the extension itself tells the editor, and how long a passing message stays."""

import time
from collections.abc import Callable

from . import limits, unknown_api
from .bars import ERROR_SEVERITY, INFO_SEVERITY, WARNING_SEVERITY, Bar
from .languages import t
from .main_thread import MainThread


def no_server() -> Bar:
    return Bar(WARNING_SEVERITY, t(
        "Byline is not answering, so colleagues may not see that you are editing. "
        "You can still work and save."))


def off() -> Bar:
    return Bar(ERROR_SEVERITY, unknown_api.notice())


def waits_for_dialog() -> Bar:
    return Bar(INFO_SEVERITY, t("This window will be updated when you close the dialog or menu."))


def waits_for_cell() -> Bar:
    return Bar(INFO_SEVERITY, t("This window will be updated when you finish the other sheet’s cell."))


def reload_failed() -> Bar:
    return Bar(
        WARNING_SEVERITY, t("This window could not be updated, so its text may be out of date."),
        ({"title": t("Try again"), "command": "byline.reload"},))


def format_drops_words() -> Bar:
    return Bar(WARNING_SEVERITY, t(
        "Byline did not save this file, because its format cannot hold all of your text. Save your copy in "
        "LibreOffice’s own format."))


def detached() -> Bar:
    return Bar(ERROR_SEVERITY, t("This window cannot save to its file. Use Save As to keep your changes."))


def copy_needs_password() -> Bar:
    return Bar(
        WARNING_SEVERITY,
        t("This document has a password. The copy gets one only with “Save with password”."))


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
