"""Watches and stops the input to a document's windows."""

from collections.abc import Callable
from typing import Any

import unohelper
from com.sun.star.awt import XKeyHandler
from com.sun.star.awt.Key import BACKSPACE, DELETE, RETURN, TAB, V, X
from com.sun.star.awt.KeyModifier import MOD1, MOD2

from . import cells, unknown_api
from .focus import is_active
from .office import controllers_of, run_command


class Keyboard(unohelper.Base, XKeyHandler):
    def __init__(self, model: Any, on_key: Callable[[], None]) -> None:
        self._model, self._on_key = model, on_key
        self._has_typed = False
        self.is_stopped = False
        # Unlike a stopped window, one that only refuses typing can be scrolled, searched and closed.
        self.refuses_typing = False

    def may_have_changed_cell(self) -> bool:
        """Handlers do not see the keys in GTK's input line, so the focus there counts as typing."""
        editing = [controller for controller in controllers_of(self._model) if cells.is_in_cell(controller)]
        self._has_typed = any(self._has_typed or not is_active(controller) for controller in editing)
        return self._has_typed

    def attach(self) -> None:
        self.detach()
        for controller in controllers_of(self._model):
            controller.addKeyHandler(self)

    def detach(self) -> None:
        for controller in controllers_of(self._model):
            controller.removeKeyHandler(self)

    def stop(self) -> None:
        """Puts all typed text into the document, and accepts no more: a reload would discard it."""
        self.is_stopped = True
        for controller in controllers_of(self._model):
            # This command ends the input of whichever spreadsheet has one.
            if cells.is_in_cell(controller):
                run_command(controller, ".uno:AcceptFormula")
            elif hasattr(controller, "setCurrentPage"):
                # That ends the editing of a shape's text, which a save may otherwise omit.
                controller.setCurrentPage(controller.getCurrentPage())
            controller.ComponentWindow.setEnable(False)

    def resume(self) -> None:
        if not self.is_stopped:
            return
        self.is_stopped = False
        for controller in controllers_of(self._model):
            controller.ComponentWindow.setEnable(True)
            if is_active(controller):
                controller.ComponentWindow.setFocus()

    def keyPressed(self, event: Any) -> bool:
        with unknown_api.Guard():
            if self.is_stopped or (self.refuses_typing and _changes_text(event)):
                return True
            self._has_typed = self._has_typed or _changes_text(event)
            self._on_key()
        return False

    def keyReleased(self, event: Any) -> bool:
        return False

    def disposing(self, event: Any) -> None:
        pass


def _changes_text(event: Any) -> bool:
    if event.KeyCode in (BACKSPACE, DELETE, RETURN, TAB):
        return True
    if event.Modifiers & (MOD1 | MOD2):
        return event.KeyCode in (V, X)
    return bool(event.KeyChar.value.isprintable())
