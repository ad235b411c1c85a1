"""Detects input into a Calc cell, which is not in the document until it ends. No event announces it."""

from typing import Any

import uno
import unohelper
from com.sun.star.frame import XStatusListener

from .office import is_spreadsheet, service

# Enabled only during the input into a cell.
INSERT_FIELD = ".uno:InsertFieldSheet"


class _StatusListener(unohelper.Base, XStatusListener):
    is_enabled = False

    def statusChanged(self, event: Any) -> None:
        self.is_enabled = bool(event.IsEnabled)

    def disposing(self, event: Any) -> None:
        pass


def is_in_cell(controller: Any) -> bool:
    model = controller and controller.getModel()
    return bool(model) and is_spreadsheet(model) and _is_enabled(controller, INSERT_FIELD)


def is_in_other_spreadsheet(model: Any) -> bool:
    """Whether another document has such input. A reload would end it."""
    controllers = [frame.getController() for frame in service("frame.Desktop").getFrames()]
    return any(is_in_cell(one) and one.getModel() != model for one in controllers)


def _is_enabled(controller: Any, command: str) -> bool:
    url = uno.createUnoStruct("com.sun.star.util.URL")
    url.Complete = command
    url = service("util.URLTransformer").parseStrict(url)[1]
    listener = _StatusListener()
    if dispatch := controller.queryDispatch(url, "", 0):
        # A new listener is told the state at once.
        dispatch.addStatusListener(listener, url)
        dispatch.removeStatusListener(listener, url)
    return listener.is_enabled
