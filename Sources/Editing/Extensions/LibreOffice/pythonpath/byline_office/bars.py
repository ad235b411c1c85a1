"""The bars above a document."""

import dataclasses
import os
from typing import Any

from com.sun.star.beans import StringPair
from com.sun.star.frame.InfobarType import DANGER, INFO, WARNING
from com.sun.star.uno import RuntimeException

from . import BUTTON_PROTOCOL
from .connection import Json
from .focus import has_focus
from .office import controllers_of

ERROR_SEVERITY, WARNING_SEVERITY, INFO_SEVERITY = 1, 2, 3


@dataclasses.dataclass(frozen=True)
class Bar:
    severity: int
    message: str
    actions: tuple[Json, ...] = ()


class Bars:
    """Keeps the given order, so that buttons do not move when a message below them expires."""

    def __init__(self) -> None:
        self._controllers: list[Any] = []
        self._shown: dict[str, Bar] = {}
        self._dismissed: list[Bar] = []

    def show(self, bars: list[Bar], model: Any, hides_edit_button: bool, is_office_busy: bool) -> bool:
        """Makes these the only bars of Byline, apart from those that the editor has closed.

        Returns false if that must wait, because it would move her focus or the window is not ready.
        """
        controllers = controllers_of(model)
        # LibreOffice's own bar has the button Edit Document.
        offering = [one for one in controllers if hides_edit_button and one.hasInfobar("readonly")]
        shown = list(self._shown.values()) if controllers == self._controllers else []
        if not offering and shown == [bar for bar in bars if bar not in self._dismissed]:
            return True
        # While a window opens, the previous one can still count as active, and would take the focus back.
        if is_office_busy or not has_focus(model):
            return False
        for controller in offering:
            controller.removeInfobar("readonly")
        return self._replace(bars, controllers)

    def replace(self, bars: list[Bar], model: Any) -> bool:
        """Like `show`, without regard to her focus."""
        return self._replace(bars, controllers_of(model))

    def _replace(self, bars: list[Bar], controllers: list[Any]) -> bool:
        kept = list(self._shown.items()) if controllers == self._controllers else []
        closed = [bar for name, bar in kept if not all(one.hasInfobar(name) for one in controllers)]
        self._dismissed = [bar for bar in bars if bar in self._dismissed + closed and not bar.actions]
        bars = [bar for bar in bars if bar not in self._dismissed]
        while [bar for _, bar in kept] != bars[:len(kept)]:
            kept.pop()
        for name in list(self._shown)[len(kept):]:
            for controller in controllers:
                if controller.hasInfobar(name):
                    controller.removeInfobar(name)
        self._controllers, self._shown = controllers, dict(kept)
        try:
            for bar in bars[len(kept):]:
                self._append(bar)
        except RuntimeException:
            # As during the recovery after a crash.
            self._controllers = []
            return False
        return True

    def action_for(self, url: str) -> Json | None:
        name, _, index = url.removeprefix(BUTTON_PROTOCOL).partition("/")
        return self._shown[name].actions[int(index)] if name in self._shown else None

    def _append(self, bar: Bar) -> None:
        # A random name keeps a link in a document from pressing a button.
        name = os.urandom(16).hex()
        self._shown[name] = bar
        kind = {ERROR_SEVERITY: DANGER, WARNING_SEVERITY: WARNING}.get(bar.severity, INFO)
        buttons = [
            StringPair(action["title"], f"{BUTTON_PROTOCOL}{name}/{index}")
            for index, action in enumerate(bar.actions)
        ]
        for controller in self._controllers:
            controller.appendInfobar(name, "Byline", bar.message, kind, tuple(buttons), not buttons)
