"""One open file: reports what the editor does with it, and applies the state that the server returns."""

import contextlib
import dataclasses
import pathlib
import time
from collections.abc import Callable, Iterator
from typing import Any

from . import cells, detaching, formats, limits, loading, messages, office, recent, saving
from .bars import ERROR_SEVERITY, Bar, Bars
from .connection import Json, RequestError
from .dialogs import is_dialog_open
from .files import stamp_of
from .focus import has_focus
from .keyboard import Keyboard
from .main_thread import MainThread
from .place import go_to, place_in
from .server import Reply, Server

UNKNOWN_BASE = "unknown"
SAVE_EVENTS = ("OnSave", "OnSaveAs", "OnCopyTo")


class Document:
    """Outlives its model, which each reload replaces.

    `is_office_busy` says whether any document is being loaded or saved.
    """

    def __init__(
        self, model: Any, server: Server, main: MainThread, is_office_busy: Callable[[], bool]
    ) -> None:
        self.url: str = model.getURL()
        self._server, self._main, self._is_office_busy = server, main, is_office_busy
        self._listener = office.EventListener(self._handle_event)
        self._bars = Bars()
        self._state: Json = {}
        self._message: messages.PassingMessage | None = None
        self._yields: list[tuple[bool, Reply]] = []
        self._is_view_only = self._is_closed = self._is_saving = self._is_postponed = False
        self._reported_modified = False
        self._reported_time = self._resume_time = 0.0
        # True while the extension itself loads or saves.
        self.is_working = False
        self._base: str | None = None
        self._private_copy: pathlib.Path | None = None
        self._stamp = stamp_of(self.url)
        self._attach(model)
        if office.is_spreadsheet(model):
            self._main.post(self._watch_cells)

    @property
    def is_busy(self) -> bool:
        return self.is_working or self._is_saving

    @property
    def _is_detached(self) -> bool:
        return self._private_copy is not None

    # What the editor does.

    def did_load(self, model: Any, plan: loading.LoadPlan | None) -> None:
        """Reports a load. It has no plan if the server was not asked first, or did not answer."""
        if model != self.model:
            self._attach(model)
        # File > Reload keeps the lock on Edit Mode.
        is_kept_read_only = plan.is_read_only and not plan.is_view_only if plan else self._is_edit_mode_locked
        self._is_view_only = self._is_read_only and not is_kept_read_only
        if plan:
            self._set_base(plan.base)
        else:
            self._set_base(UNKNOWN_BASE if loading.is_recovered(model) else None)
        self.report()

    def did_save_as(self, old_url: str | None) -> None:
        # A read-only model turns editable only after the event.
        self._is_read_only = False
        self._notify("didSaveAs", **({"oldUri": old_url} if old_url else {}))

    def did_add_window(self) -> None:
        self._keyboard.attach()
        self._main.post(self.update)

    def report(self) -> None:
        """Sends everything that the server needs to know about the document."""
        if self._base is None and self._stamp != stamp_of(self.url):
            self._base = UNKNOWN_BASE
        self._state, self._yields = {}, []
        self._reported_modified = self._is_modified()
        base = {"base": self._base} if self._base else {}
        self._notify(
            "didLoad", readOnly=self._is_read_only, viewOnly=self._is_view_only,
            modified=self._reported_modified, detached=self._is_detached, **base)
        self._main.post(self.update)

    def close(self) -> None:
        """Stops following the model, which lives on after Save As."""
        self._is_closed = True
        for _, reply in self._yields:
            reply({"result": "failed"})
        self.model.removeDocumentEventListener(self._listener)
        self._keyboard.resume()
        self._keyboard.detach()
        self._bars.clear(self.model)
        self._remove_private_copy()
        if self._is_edit_mode_locked:
            recent.forget_read_only(self.url)
            self._lock_edit_mode(False)

    def press(self, url: str) -> None:
        """Performs a button's action, if the button is one of this document's."""
        if self._is_closed or self.is_busy or not (action := self._bars.action_for(url)):
            return
        # In a bar, Space would press the button again.
        self.model.getCurrentController().ComponentWindow.setFocus()
        if action["command"] == "byline.reload":
            self._has_reload_failed, self._state["reload"] = False, True
            self.update()
        elif action["command"] == "byline.saveCopy":
            if saving.has_password(self.model):
                self.show_message(messages.COPY_NEEDS_PASSWORD)
            office.run_command(self.model.getCurrentController(), ".uno:SaveACopy")
        else:
            self._server.execute(
                action["command"], action.get("arguments", []),
                lambda error: self.show_message(Bar(ERROR_SEVERITY, error)))

    def _attach(self, model: Any) -> None:
        self.model = model
        self._remove_private_copy()
        self._is_read_only = bool(model.isReadonly())
        self._is_edit_mode_locked = bool(office.value_of("LockEditDoc", model.getArgs()))
        self._has_reload_failed = self._has_tried_detaching = self._would_drop_words = False
        # Whether the window may have something that its file's format has dropped.
        self._needs_copy = False
        self._keyboard = Keyboard(model, lambda: self._main.post(self._report_key))
        self._keyboard.attach()
        model.addDocumentEventListener(self._listener)

    def _remove_private_copy(self) -> None:
        detaching.remove(self._private_copy)
        self._private_copy = None

    def _handle_event(self, name: str, model: Any) -> None:
        if self.is_working or self._is_closed or model != self.model:
            return
        if name in SAVE_EVENTS:
            self._is_saving = True
            if self._refuses(name):
                self._is_saving = False
                self._main.post(self.update)
                saving.veto()
        elif name.removesuffix("Done").removesuffix("Failed") in SAVE_EVENTS:
            self._is_saving = False
            if name.startswith("OnSave") and model.getURL() == self.url:
                self._did_save(name.endswith("Done"))
            self._main.post(self.update)
        elif name == "OnLoad":
            # LibreOffice adds its own bar for a read-only document only now.
            self._main.post(self.update)
        elif name in ("OnModifyChanged", "OnModeChanged"):
            self._main.post(self.update)

    def _refuses(self, event: str) -> bool:
        if event == "OnSave":
            return self._is_detached or self._permission_to_save() is False
        # Asking the server without a reason would claim the article that she is leaving.
        if event == "OnSaveAs" and (refusal := self._state.get("saveRefusal")) and not self._is_hidden():
            return self._permission_to_save() is False and not saving.confirms_other_name(self.model, refusal)
        return False

    def _permission_to_save(self) -> bool | None:
        """None if the server has no opinion, or does not answer."""
        self._report_modified()
        try:
            answer = self._server.request("byline/willSave", {"uri": self.url})
        except RequestError:
            return None
        return bool(answer["allowed"]) if answer else None

    def _did_save(self, is_saved: bool) -> None:
        self._notify("didSave", saved=is_saved)
        if is_saved:
            self._remove_private_copy()
            self._reported_modified = self._would_drop_words = False
            self._needs_copy = not formats.is_open_document(self.model)
            self._set_base(None)

    def _set_base(self, base: str | None) -> None:
        """None stands for the file as it is now, until the server names it."""
        self._base = base
        self._stamp = stamp_of(self.url)

    def _is_modified(self) -> bool:
        return bool(self.model.isModified()) or self._keyboard.may_have_changed_cell()

    def _report_key(self) -> None:
        if not self._is_closed and not self.is_busy:
            self._report_modified(again=time.monotonic() - self._reported_time > limits.ACTIVITY_SECONDS)

    def _watch_cells(self) -> None:
        if self._is_closed:
            return
        self._main.post_after(limits.CELL_SECONDS, self._watch_cells)
        if not self.is_busy:
            self._report_modified()

    def _report_modified(self, again: bool = False) -> None:
        is_modified = self._is_modified()
        if is_modified != self._reported_modified or (is_modified and again):
            self._reported_modified, self._reported_time = is_modified, time.monotonic()
            self._notify("didModify", modified=is_modified)

    def _report_mode(self) -> None:
        """Edit Mode switches an ODF document without loading it, so the base stays."""
        if (self.model.isReadonly() or self._is_detached) != self._is_read_only:
            self._is_read_only = not self._is_read_only
            self._is_view_only = bool(self.model.isReadonly())
            self.report()

    def _notify(self, method: str, **params: object) -> None:
        self._server.notify(f"byline/{method}", {"uri": self.url, **params})

    # What the server asks for.

    def set_state(self, state: Json) -> None:
        is_news = self._state and state.get("holder") != self._state.get("holder")
        if is_news and self._message and self._message.bar.severity != ERROR_SEVERITY:
            self._message = None
        self._state = state
        self._base = state.get("base") or self._base
        # States that have already arrived supersede this one.
        self._main.post(self.update)

    def request_yield(self, may_save: bool, reply: Reply) -> None:
        self._yields.append((may_save, reply))
        self.update()

    def show_message(self, message: Bar) -> None:
        self._message = messages.PassingMessage(message)
        self.update()

    def update(self) -> None:
        """Does all outstanding work. A load or a save calls it again when it ends."""
        if self._is_closed or self.is_busy:
            return
        self._report_mode()
        self._report_modified()
        while self._yields:
            may_save, reply = self._yields.pop(0)
            with self._working():
                reply({"result": self._yield(may_save)})
        if self._needs_reload():
            self._reload_or_wait()
        if time.monotonic() >= self._resume_time:
            self._keyboard.resume()
        self._keyboard.refuses_typing = self._waits_for_reload()
        self._show_bars()

    @contextlib.contextmanager
    def _working(self) -> Iterator[None]:
        self.is_working = True
        try:
            self._keyboard.stop()
            yield
        finally:
            self.is_working = False
            self._main.post(self.update)

    def _postpone(self) -> None:
        def retry() -> None:
            self._is_postponed = False
            self.update()

        if not self._is_postponed:
            self._is_postponed = True
            self._main.post_after(limits.POSTPONE_SECONDS, retry)

    def _yield(self, may_save: bool) -> str:
        # The lock may have moved if LibreOffice was busy when the request came.
        may_save = may_save and saving.saves_at_handover() and not self._is_detached
        copy = None if formats.is_open_document(self.model) else self._keep_copy()
        self._would_drop_words = copy == saving.Copy.KEPT_MORE_THAN_FITS
        if may_save and copy in (None, saving.Copy.KEPT) and self._permission_to_save():
            is_saved = saving.save(self.model)
            self._did_save(is_saved)
            if is_saved:
                self._needs_copy = False
                # Saving has enabled the window again.
                self._keyboard.stop()
                self._resume_time = time.monotonic() + limits.STOPPED_INPUT_SECONDS
                self._main.post_after(limits.STOPPED_INPUT_SECONDS, self.update)
                return "saved"
        return "failed" if (copy or self._keep_copy()) == saving.Copy.FAILED else "copied"

    def _keep_copy(self) -> saving.Copy:
        copy = saving.keep_copy(self.model, self.url, self._server)
        # Storing has enabled the window again.
        self._keyboard.stop()
        return copy

    def _needs_reload(self) -> bool:
        if not self._state.get("reload") or not self._server.is_available or self._is_modified():
            return False
        return not self._is_hidden()

    def _waits_for_reload(self) -> bool:
        """Whether the window only seems editable."""
        if self.model.isReadonly() or self._is_modified() or not self._server.is_available:
            return False
        return self._is_detached or (self._needs_reload() and not self._has_reload_failed)

    def _reason_to_wait(self) -> Bar | None:
        if self._has_reload_failed:
            return messages.RELOAD_FAILED
        if is_dialog_open():
            return messages.WAITS_FOR_DIALOG
        return messages.WAITS_FOR_CELL if cells.is_in_other_spreadsheet(self.model) else None

    def _reload_or_wait(self) -> None:
        if self._is_office_busy():
            self._postpone()
            return
        if has_focus(self.model) and not self._reason_to_wait() and not office.is_presenting(self.model):
            with self._working():
                self._reload()
            return
        # Typing is refused from here on.
        self._resume_time = 0.0
        if self._state.get("detach") and not self._has_tried_detaching:
            with self._working():
                self._has_tried_detaching = True
                if not self._is_modified():
                    self._private_copy = detaching.detach(self.model)
        if not self._has_reload_failed:
            self._postpone()

    def _is_hidden(self) -> bool:
        """A hidden document belongs to a script, whose reference to it must stay valid."""
        return bool(office.value_of("Hidden", self.model.getArgs()))

    def _reload(self) -> None:
        self._resume_time = 0.0
        # Stopping the input may have put a cell's text into the document.
        if self._is_modified():
            return
        if self._needs_copy and self._keep_copy() == saving.Copy.FAILED:
            self._has_reload_failed = True
            return
        self._state["reload"] = self._needs_copy = False
        plan = loading.plan_load(self._server, self.url, self._is_view_only)
        if not plan:
            self._state["reload"] = not self._server.is_available
            return
        place, steps = place_in(self.model), [plan]
        if not plan.is_read_only and not self._is_read_only:
            # Otherwise the old model would remove the new one's marker as it closes.
            steps.insert(0, dataclasses.replace(plan, is_read_only=True))
        for step in steps:
            if not (model := loading.reload(self.model, step)):
                self._has_reload_failed = self._state["reload"] = True
                return
            self._attach(model)
            if is_dialog_open():
                break
        self.did_load(self.model, step)
        # Until the cursor is back, keys would go to the beginning.
        self._keyboard.stop()
        self._resume_time = time.monotonic() + limits.PLACE_SECONDS
        self._restore(place, self.model)

    def _restore(self, place: Any, model: Any) -> None:
        if self._is_closed or model != self.model:
            return
        if go_to(place, model) or time.monotonic() >= self._resume_time:
            self._resume_time = 0.0
            self.update()
        else:
            self._main.post_after(limits.PAINT_SECONDS, lambda: self._restore(place, model))

    def _current_bars(self) -> list[Bar]:
        current = [
            Bar(bar["severity"], bar["message"], tuple(bar["actions"])) for bar in self._state.get("bars", [])
        ]
        if not self._server.is_available:
            current = [messages.NO_SERVER]
        if self._is_modified():
            if self._is_detached and all(bar.severity != ERROR_SEVERITY for bar in current):
                current.append(messages.DETACHED)
            if self._would_drop_words:
                current.append(messages.FORMAT_DROPS_WORDS)
        elif self._needs_reload() and (reason := self._reason_to_wait()):
            current.append(reason)
        message = self._message
        if message and not message.has_expired and all(bar.message != message.bar.message for bar in current):
            current.append(message.bar)
        return current

    def _show_bars(self) -> None:
        self._lock_edit_mode(self._is_read_only and not self._is_view_only and self._server.is_available)
        if self._is_hidden():
            return
        current = self._current_bars()
        if not self._bars.show(current, self.model, self._is_edit_mode_locked, self._is_office_busy()):
            self._postpone()
        elif self._message:
            self._message.did_show(self._main, self.update)

    def _lock_edit_mode(self, is_locked: bool) -> None:
        """LibreOffice's own Edit Document could make stale text editable."""
        if is_locked != self._is_edit_mode_locked:
            self._is_edit_mode_locked = is_locked
            self.model.setArgs(office.properties(LockEditDoc=is_locked))
