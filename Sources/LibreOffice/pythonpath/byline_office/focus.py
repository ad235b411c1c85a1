"""Leaves the keyboard focus in the window where the editor has put it.

LibreOffice focuses a document whenever the height of its bars changes, even in an inactive window.
"""

import contextlib
from collections.abc import Iterator
from typing import Any

import unohelper
from com.sun.star.awt import XFocusListener

from . import gtk
from .main_thread import MainThread
from .office import controllers_of, service


class FocusRestorer(unohelper.Base, XFocusListener):
    """With GTK, a new bar gets its height in a later layout, which `kept_in_background` cannot surround."""

    def __init__(self, main: MainThread) -> None:
        self._main = main

    def watch(self, model: Any) -> None:
        for controller in controllers_of(model):
            window = controller.getFrame().getContainerWindow()
            # The window keeps its listeners across a reload.
            window.removeFocusListener(self)
            window.addFocusListener(self)

    def focusGained(self, event: Any) -> None:
        self._main.post(gtk.announce_focus)

    def focusLost(self, event: Any) -> None:
        pass

    def disposing(self, event: Any) -> None:
        pass


def is_active(controller: Any) -> bool:
    return bool(service("awt.Toolkit").getActiveTopWindow() == controller.getFrame().getContainerWindow())


@contextlib.contextmanager
def kept_in_background(controller: Any) -> Iterator[None]:
    """Stops an inactive window from taking the focus.

    Do not reload in this context: the new document would never accept input.
    """
    window = controller.getFrame().getContainerWindow()
    with gtk.background_focus_ignored(), contextlib.ExitStack() as cleanup:
        if not is_active(controller) and window.isEnabled():
            if not controller.ComponentWindow.isEnabled():
                # Enabling a window also resumes the input to its children.
                cleanup.callback(controller.ComponentWindow.setEnable, False)
            window.setEnable(False)
            cleanup.callback(window.setEnable, True)
        yield
