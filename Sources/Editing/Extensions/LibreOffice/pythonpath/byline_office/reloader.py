"""Reloads a document when the server asks for it, as soon as that does not disturb the editor."""

import dataclasses
import time
from typing import Any

from . import cells, detaching, limits, loading, messages, office, saving
from .bars import Bar
from .dialogs import is_dialog_open
from .focus import has_focus
from .place import go_to, place_in
from .reporter import Reporter
from .saver import Saver
from .scheduler import Scheduler
from .server import Server
from .window import Window


class Reloader:
    def __init__(
        self, window: Window, scheduler: Scheduler, server: Server, reporter: Reporter, saver: Saver
    ) -> None:
        self._window, self._scheduler = window, scheduler
        self._server, self._reporter = server, reporter
        self._saver = saver

    def needs_reload(self) -> bool:
        is_requested = self._reporter.state.get("reload") and self._server.is_available
        return bool(is_requested) and not self._window.is_modified() and not self._window.is_hidden()

    def waits_for_reload(self) -> bool:
        """Whether the window only seems editable."""
        if self._window.model.isReadonly() or self._window.is_modified() or not self._server.is_available:
            return False
        return self._window.is_detached or (self.needs_reload() and not self._window.has_reload_failed)

    def reason_to_wait(self) -> Bar | None:
        if self._window.has_reload_failed:
            return messages.reload_failed()
        if is_dialog_open():
            return messages.waits_for_dialog()
        return messages.waits_for_cell() if cells.is_in_other_spreadsheet(self._window.model) else None

    def reload_or_wait(self) -> None:
        if self._scheduler.is_office_busy():
            self._scheduler.postpone()
            return
        model = self._window.model
        if has_focus(model) and not self.reason_to_wait() and not office.is_presenting(model):
            with self._scheduler.working():
                self._reload()
            return
        # Typing is refused from here on.
        self._window.resume_time = 0.0
        if self._reporter.state.get("detach") and not self._window.has_tried_detaching:
            with self._scheduler.working():
                self._window.has_tried_detaching = True
                if not self._window.is_modified():
                    self._window.private_copy = detaching.detach(self._window.model)
        if not self._window.has_reload_failed:
            self._scheduler.postpone()

    def try_again(self) -> None:
        self._window.has_reload_failed, self._reporter.state["reload"] = False, True
        self._scheduler.update()

    def _reload(self) -> None:
        self._window.resume_time = 0.0
        # Stopping the input may have put a cell's text into the document.
        if self._window.is_modified():
            return
        if self._window.needs_copy and self._saver.keep_copy() == saving.Copy.FAILED:
            self._window.has_reload_failed = True
            return
        self._reporter.state["reload"] = self._window.needs_copy = False
        plan = loading.plan_load(self._server, self._window.url, self._window.is_view_only)
        if not plan:
            self._reporter.state["reload"] = not self._server.is_available
            return
        place, steps = place_in(self._window.model), [plan]
        if not plan.is_read_only and not self._window.is_read_only:
            # Otherwise the old model would remove the new one's marker as it closes.
            steps.insert(0, dataclasses.replace(plan, is_read_only=True))
        for step in steps:
            if not (model := loading.reload(self._window.model, step)):
                self._window.has_reload_failed = self._reporter.state["reload"] = True
                return
            self._window.attach(model)
            if is_dialog_open():
                break
        self._reporter.did_load(self._window.model, step)
        # Until the cursor is back, keys would go to the beginning.
        self._window.keyboard.stop()
        self._window.resume_time = time.monotonic() + limits.PLACE_SECONDS
        self._restore(place, self._window.model)

    def _restore(self, place: Any, model: Any) -> None:
        if self._window.is_closed or model != self._window.model:
            return
        if go_to(place, model) or time.monotonic() >= self._window.resume_time:
            self._window.resume_time = 0.0
            self._scheduler.update()
        else:
            self._scheduler.main.post_after(limits.PAINT_SECONDS, lambda: self._restore(place, model))
