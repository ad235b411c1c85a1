"""The model that shows a file, and what is known about it. Each reload attaches a new model."""

import pathlib
from collections.abc import Callable
from typing import Any

from . import detaching, office, recent
from .keyboard import Keyboard


class Window:
    def __init__(self, model: Any, on_event: Callable[[str, Any], None], on_key: Callable[[], None]) -> None:
        self.url: str = model.getURL()
        self._listener = office.EventListener(on_event)
        self._on_key = on_key
        self.is_view_only = self.is_closed = False
        # The monotonic time until which a stopped keyboard stays stopped.
        self.resume_time = 0.0
        self.private_copy: pathlib.Path | None = None
        self.attach(model)

    @property
    def is_detached(self) -> bool:
        return self.private_copy is not None

    def is_modified(self) -> bool:
        return bool(self.model.isModified()) or self.keyboard.may_have_changed_cell()

    def is_hidden(self) -> bool:
        """A hidden document belongs to a script, whose reference to it must stay valid."""
        return bool(office.value_of("Hidden", self.model.getArgs()))

    def attach(self, model: Any) -> None:
        self.model = model
        self.remove_private_copy()
        self.is_read_only = bool(model.isReadonly())
        self.is_edit_mode_locked = bool(office.value_of("LockEditDoc", model.getArgs()))
        self.has_reload_failed = self.has_tried_detaching = self.would_drop_words = False
        # Whether the window may have something that its file's format has dropped.
        self.needs_copy = False
        self.keyboard = Keyboard(model, self._on_key)
        self.keyboard.attach()
        model.addDocumentEventListener(self._listener)

    def stop_listening(self) -> None:
        self.model.removeDocumentEventListener(self._listener)
        self.keyboard.resume()
        self.keyboard.detach()

    def remove_private_copy(self) -> None:
        detaching.remove(self.private_copy)
        self.private_copy = None

    def lock_edit_mode(self, is_locked: bool) -> None:
        """LibreOffice's own Edit Document could make stale text editable."""
        if is_locked != self.is_edit_mode_locked:
            self.is_edit_mode_locked = is_locked
            self.model.setArgs(office.properties(LockEditDoc=is_locked))

    def restore_edit_mode(self) -> None:
        if self.is_edit_mode_locked:
            recent.forget_read_only(self.url)
            self.lock_edit_mode(False)
