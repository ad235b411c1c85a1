"""Watches and stops the input to a document's windows."""

from collections.abc import Callable
from typing import Any

import unohelper
from com.sun.star.awt import XKeyHandler
from com.sun.star.awt.Key import BACKSPACE, ESCAPE, RETURN, TAB
from com.sun.star.awt.KeyModifier import MOD1, MOD2

from .focus import is_active
from .office import controllers_of, is_spreadsheet, run_command


class Keyboard(unohelper.Base, XKeyHandler):
    """Text in a Calc cell that is being edited is not in the document yet, so only its keys reveal it."""

    def __init__(self, model: Any, on_key: Callable[[], None]) -> None:
        self._model, self._on_key = model, on_key
        self._has_cells = is_spreadsheet(model)
        self.is_stopped = False
        self.is_in_cell = False

    def attach(self) -> None:
        self.detach()
        for controller in controllers_of(self._model):
            controller.addKeyHandler(self)

    def detach(self) -> None:
        for controller in controllers_of(self._model):
            controller.removeKeyHandler(self)

    def stop(self) -> None:
        """Puts all typed text into the document, and accepts no more: a reload would discard it."""
        self.is_stopped, self.is_in_cell = True, False
        for controller in controllers_of(self._model):
            if self._has_cells:
                run_command(controller, ".uno:AcceptFormula")
            controller.ComponentWindow.setEnable(False)

    def resume(self) -> None:
        if not self.is_stopped:
            return
        self.is_stopped = False
        for controller in controllers_of(self._model):
            controller.ComponentWindow.setEnable(True)
        self.focus()

    def focus(self) -> None:
        """Directs keys to the text, if its window is active. In a bar, Space would press a button."""
        for controller in controllers_of(self._model):
            if is_active(controller):
                controller.ComponentWindow.setFocus()

    def keyPressed(self, event: Any) -> bool:
        if self.is_stopped:
            return True
        if event.KeyCode in (ESCAPE, RETURN, TAB):
            self.is_in_cell = False
        elif self._has_cells and _changes_text(event) and not self._model.isReadonly():
            self.is_in_cell = True
        self._on_key()
        return False

    def keyReleased(self, event: Any) -> bool:
        return False

    def disposing(self, event: Any) -> None:
        pass


def _changes_text(event: Any) -> bool:
    is_shortcut = event.Modifiers & (MOD1 | MOD2)
    return not is_shortcut and bool(event.KeyCode == BACKSPACE or event.KeyChar.value.isprintable())
