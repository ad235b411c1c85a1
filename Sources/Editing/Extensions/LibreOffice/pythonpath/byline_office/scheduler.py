"""Schedules a document's updates, which must wait while it is being loaded or saved."""

import contextlib
from collections.abc import Callable, Iterator

from . import limits
from .main_thread import MainThread
from .window import Window


class Scheduler:
    """`is_office_busy` says whether any document is being loaded or saved."""

    def __init__(
        self, window: Window, main: MainThread, update: Callable[[], None], is_office_busy: Callable[[], bool]
    ) -> None:
        self._window, self.main = window, main
        self.update, self.is_office_busy = update, is_office_busy
        # True while the extension itself loads or saves.
        self.is_working = False
        self.is_saving = self._is_postponed = False

    @property
    def is_busy(self) -> bool:
        return self.is_working or self.is_saving

    def update_soon(self) -> None:
        self.main.post(self.update)

    @contextlib.contextmanager
    def working(self) -> Iterator[None]:
        self.is_working = True
        try:
            self._window.keyboard.stop()
            yield
        finally:
            self.is_working = False
            self.update_soon()

    def postpone(self) -> None:
        def retry() -> None:
            self._is_postponed = False
            self.update()

        if not self._is_postponed:
            self._is_postponed = True
            self.main.post_after(limits.POSTPONE_SECONDS, retry)
