"""Reports a document to the server, and keeps the server's state and requests for it."""

import time
from typing import Any

from . import limits, loading
from .connection import Json, RequestError
from .files import stamp_of
from .scheduler import Scheduler
from .server import Reply, Server
from .window import Window

UNKNOWN_BASE = "unknown"


class Reporter:
    def __init__(self, window: Window, scheduler: Scheduler, server: Server) -> None:
        self._window, self._scheduler, self._server = window, scheduler, server
        self.state: Json = {}
        # The unanswered requests to yield, and whether each permits a save.
        self.yields: list[tuple[bool, Reply]] = []
        self._reported_modified = False
        self._reported_time = 0.0
        self._base: str | None = None
        self._stamp = stamp_of(self._window.url)

    def set_state(self, state: Json) -> None:
        self.state = state
        self._base = state.get("base") or self._base

    def did_load(self, model: Any, plan: loading.LoadPlan | None) -> None:
        """Reports a load. It has no plan if the server was not asked first, or did not answer."""
        if model != self._window.model:
            self._window.attach(model)
        if plan:
            is_kept_read_only = plan.is_read_only and not plan.is_view_only
            self._set_base(plan.base)
        else:
            # File > Reload keeps the lock on Edit Mode.
            is_kept_read_only = self._window.is_edit_mode_locked
            self._set_base(UNKNOWN_BASE if loading.is_recovered(model) else None)
        self._window.is_view_only = self._window.is_read_only and not is_kept_read_only
        self.report()

    def permission_to_save(self) -> bool | None:
        """None if the server has no opinion, or does not answer."""
        self.report_modified()
        try:
            answer = self._server.request("byline/willSave", {"uri": self._window.url})
        except RequestError:
            return None
        return bool(answer["allowed"]) if answer else None

    def did_save(self, is_saved: bool) -> None:
        self._notify("didSave", saved=is_saved)
        if is_saved:
            self._reported_modified = False
            self._set_base(None)

    def did_save_as(self, old_url: str | None) -> None:
        # A read-only model turns editable only after the event.
        self._window.is_read_only = False
        self._notify("didSaveAs", **({"oldUri": old_url} if old_url else {}))

    def report(self) -> None:
        """Sends everything that the server needs to know about the document."""
        if self._base is None and self._stamp != stamp_of(self._window.url):
            self._base = UNKNOWN_BASE
        self.state, self.yields = {}, []
        self._reported_modified = self._window.is_modified()
        base = {"base": self._base} if self._base else {}
        self._notify(
            "didLoad", readOnly=self._window.is_read_only, viewOnly=self._window.is_view_only,
            modified=self._reported_modified, detached=self._window.is_detached, **base)
        self._scheduler.update_soon()

    def report_key(self) -> None:
        if not self._window.is_closed and not self._scheduler.is_busy:
            self.report_modified(again=time.monotonic() - self._reported_time > limits.ACTIVITY_SECONDS)

    def watch_cells(self) -> None:
        if self._window.is_closed:
            return
        self._scheduler.main.post_after(limits.CELL_SECONDS, self.watch_cells)
        if not self._scheduler.is_busy:
            self.report_modified()

    def report_modified(self, again: bool = False) -> None:
        is_modified = self._window.is_modified()
        if is_modified != self._reported_modified or (is_modified and again):
            self._reported_modified, self._reported_time = is_modified, time.monotonic()
            self._notify("didModify", modified=is_modified)

    def report_mode(self) -> None:
        """Edit Mode switches an ODF document without loading it, so the base stays."""
        if (self._window.model.isReadonly() or self._window.is_detached) != self._window.is_read_only:
            self._window.is_read_only = not self._window.is_read_only
            self._window.is_view_only = bool(self._window.model.isReadonly())
            self.report()

    def _set_base(self, base: str | None) -> None:
        """None stands for the file as it is now, until the server names it."""
        self._base = base
        self._stamp = stamp_of(self._window.url)

    def _notify(self, method: str, **params: object) -> None:
        self._server.notify(f"byline/{method}", {"uri": self._window.url, **params})
