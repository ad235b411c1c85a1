"""Detects open dialogs and menus. If a document is reloaded under one, LibreOffice crashes as it closes."""

from typing import Any

from com.sun.star.accessibility.AccessibleRole import POPUP_MENU

from . import gtk
from .office import accessible_context, service


def is_dialog_open() -> bool:
    toolkit = service("awt.Toolkit")
    windows = [toolkit.getTopWindow(index) for index in range(toolkit.getTopWindowCount())]
    frames = [frame.getContainerWindow() for frame in service("frame.Desktop").getFrames()]
    others = [window for window in windows if window and window.isVisible() and window not in frames]
    return any(map(_is_dialog_or_menu, others)) or gtk.is_dialog_open()


def _is_dialog_or_menu(window: Any) -> bool:
    """False for a tooltip, a floating toolbar or the Navigator."""
    if hasattr(window, "endExecute"):
        return True
    context = accessible_context(window)
    # A menu of the menu bar has no context.
    return not context or context.getAccessibleRole() == POPUP_MENU
