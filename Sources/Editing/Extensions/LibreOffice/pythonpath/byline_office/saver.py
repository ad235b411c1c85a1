"""Permits or refuses the editor's saves, and saves or copies her text at a hand-over."""

import time

from . import formats, limits, saving
from .reporter import Reporter
from .scheduler import Scheduler
from .server import Server
from .window import Window


class Saver:
    def __init__(self, window: Window, scheduler: Scheduler, server: Server, reporter: Reporter) -> None:
        self._window, self._scheduler = window, scheduler
        self._server, self._reporter = server, reporter

    def will_save(self, event: str) -> None:
        self._scheduler.is_saving = True
        if self._refuses(event):
            self._scheduler.is_saving = False
            self._scheduler.update_soon()
            saving.veto()

    def did_end_save(self, event: str) -> None:
        self._scheduler.is_saving = False
        if event.startswith("OnSave") and self._window.model.getURL() == self._window.url:
            self._did_save(event.endswith("Done"))
        self._scheduler.update_soon()

    def answer_yields(self) -> None:
        while self._reporter.yields:
            may_save, reply = self._reporter.yields.pop(0)
            with self._scheduler.working():
                reply({"result": self._yield(may_save)})

    def keep_copy(self) -> saving.Copy:
        copy = saving.keep_copy(self._window.model, self._window.url, self._server)
        # Storing has enabled the window again.
        self._window.keyboard.stop()
        return copy

    def _refuses(self, event: str) -> bool:
        if event == "OnSave":
            return self._window.is_detached or self._reporter.permission_to_save() is False
        refusal = self._reporter.state.get("saveRefusal")
        # Asking the server without a reason would claim the article that she is leaving.
        if event == "OnSaveAs" and refusal and not self._window.is_hidden():
            is_refused = self._reporter.permission_to_save() is False
            reasons = [bar["message"] for bar in self._reporter.state.get("bars", [])]
            return is_refused and not saving.confirms_other_name(self._window.model, reasons)
        return False

    def _did_save(self, is_saved: bool) -> None:
        self._reporter.did_save(is_saved)
        if is_saved:
            self._window.remove_private_copy()
            self._window.would_drop_words = False
            self._window.needs_copy = not formats.is_open_document(self._window.model)

    def _yield(self, may_save: bool) -> str:
        # The lock may have moved if LibreOffice was busy when the request came.
        may_save = may_save and saving.saves_at_handover() and not self._window.is_detached
        copy = None if formats.is_open_document(self._window.model) else self.keep_copy()
        self._window.would_drop_words = copy == saving.Copy.KEPT_MORE_THAN_FITS
        if may_save and copy in (None, saving.Copy.KEPT) and self._reporter.permission_to_save():
            is_saved = saving.save(self._window.model)
            self._did_save(is_saved)
            if is_saved:
                self._window.needs_copy = False
                # Saving has enabled the window again.
                self._window.keyboard.stop()
                self._window.resume_time = time.monotonic() + limits.STOPPED_INPUT_SECONDS
                self._scheduler.main.post_after(limits.STOPPED_INPUT_SECONDS, self._scheduler.update)
                return "saved"
        return "failed" if (copy or self.keep_copy()) == saving.Copy.FAILED else "copied"
