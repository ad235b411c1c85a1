"""Detects open dialogs and menus. If a document is reloaded under one, LibreOffice crashes as it closes."""

import ctypes
import os
from typing import Any

from com.sun.star.accessibility.AccessibleRole import POPUP_MENU

from .office import service


def is_dialog_open() -> bool:
    toolkit = service("awt.Toolkit")
    windows = [toolkit.getTopWindow(index) for index in range(toolkit.getTopWindowCount())]
    frames = [frame.getContainerWindow() for frame in service("frame.Desktop").getFrames()]
    others = [window for window in windows if window and window.isVisible() and window not in frames]
    return any(map(_is_dialog_or_menu, others)) or _is_gtk_dialog_open()


def _is_dialog_or_menu(window: Any) -> bool:
    """False for a tooltip, a floating toolbar or the Navigator."""
    if hasattr(window, "endExecute"):
        return True
    context = window.getAccessibleContext()
    # A menu of the menu bar has no context.
    return not context or context.getAccessibleRole() == POPUP_MENU


def _is_gtk_dialog_open() -> bool:
    """With GTK they are native windows, which UNO does not list. A modal dialog or a menu holds a grab."""
    try:
        gtk = ctypes.CDLL("libgtk-3.so.0", os.RTLD_NOLOAD)
    except OSError:
        return False

    def pointer(function: Any, *arguments: object) -> ctypes.c_void_p:
        function.restype = ctypes.c_void_p
        return ctypes.c_void_p(function(*arguments))

    def is_open(window: ctypes.c_void_p) -> bool:
        is_dialog = gtk.g_type_check_instance_is_a(window, pointer(gtk.gtk_dialog_get_type))
        grab = pointer(gtk.gtk_window_group_get_current_grab, pointer(gtk.gtk_window_get_group, window))
        return bool(gtk.gtk_widget_get_visible(window) and (is_dialog or grab))

    windows = pointer(gtk.gtk_window_list_toplevels)
    try:
        indices = range(gtk.g_list_length(windows))
        return any(is_open(pointer(gtk.g_list_nth_data, windows, index)) for index in indices)
    finally:
        gtk.g_list_free(windows)
