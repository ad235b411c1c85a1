"""What UNO does not offer for GTK's native windows. With another toolkit there are none."""

import ctypes
import functools
import os
from typing import Any


def is_dialog_open() -> bool:
    """UNO does not list them. A modal dialog or a menu holds a grab."""
    gtk = _library()

    def is_open(window: ctypes.c_void_p) -> bool:
        is_dialog = gtk.g_type_check_instance_is_a(window, _pointer(gtk.gtk_dialog_get_type))
        grab = _pointer(gtk.gtk_window_group_get_current_grab, _pointer(gtk.gtk_window_get_group, window))
        return bool(gtk.gtk_widget_get_visible(window) and (is_dialog or grab))

    return any(map(is_open, _windows()))


def _windows() -> list[ctypes.c_void_p]:
    if not (gtk := _library()):
        return []
    windows = _pointer(gtk.gtk_window_list_toplevels)
    try:
        return [_pointer(gtk.g_list_nth_data, windows, index) for index in range(gtk.g_list_length(windows))]
    finally:
        gtk.g_list_free(windows)


@functools.cache
def _library() -> Any:
    """None unless LibreOffice has loaded GTK 3."""
    try:
        return ctypes.CDLL("libgtk-3.so.0", os.RTLD_NOLOAD)
    except OSError:
        return None


def _pointer(function: Any, *arguments: object) -> ctypes.c_void_p:
    function.restype = ctypes.c_void_p
    return ctypes.c_void_p(function(*arguments))
