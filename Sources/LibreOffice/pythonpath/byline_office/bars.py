"""The bars above a document."""

import dataclasses
import os
from typing import Any

from com.sun.star.beans import StringPair
from com.sun.star.frame.InfobarType import DANGER, INFO, WARNING
from com.sun.star.uno import RuntimeException

from .connection import Json
from .focus import kept_in_background

BUTTON_PROTOCOL = "org.byline.button:"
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

    def show(self, bars: list[Bar], controllers: list[Any]) -> bool:
        """Makes these the only bars of Byline in the windows, apart from those that the editor has closed.

        Returns false if a window cannot show bars yet, as during the recovery after a crash.
        """
        kept = list(self._shown.items()) if controllers == self._controllers else []
        closed = [bar for name, bar in kept if not all(one.hasInfobar(name) for one in controllers)]
        self._dismissed = [bar for bar in bars if bar in self._dismissed + closed and not bar.actions]
        bars = [bar for bar in bars if bar not in self._dismissed]
        while [bar for _, bar in kept] != bars[:len(kept)]:
            kept.pop()
        for name in list(self._shown)[len(kept):]:
            for controller in controllers:
                remove_bar(controller, name)
        self._controllers, self._shown = controllers, dict(kept)
        try:
            for bar in bars[len(kept):]:
                self._append(bar)
        except RuntimeException:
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


def remove_bar(controller: Any, name: str) -> None:
    if controller.hasInfobar(name):
        with kept_in_background(controller):
            controller.removeInfobar(name)
