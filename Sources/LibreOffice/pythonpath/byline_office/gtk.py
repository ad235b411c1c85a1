"""What UNO does not offer for GTK's native windows. With another toolkit there are none."""

import contextlib
import ctypes
import functools
import os
from collections.abc import Iterator
from typing import Any

G_SIGNAL_MATCH_ID, G_SIGNAL_MATCH_UNBLOCKED = 1, 32


def is_dialog_open() -> bool:
    """UNO does not list them. A modal dialog or a menu holds a grab."""
    gtk = _library()

    def is_open(window: ctypes.c_void_p) -> bool:
        is_dialog = gtk.g_type_check_instance_is_a(window, _pointer(gtk.gtk_dialog_get_type))
        grab = _pointer(gtk.gtk_window_group_get_current_grab, _pointer(gtk.gtk_window_get_group, window))
        return bool(gtk.gtk_widget_get_visible(window) and (is_dialog or grab))

    return any(map(is_open, _windows()))


@contextlib.contextmanager
def background_focus_ignored() -> Iterator[None]:
    """Keeps the signal `set-focus` of inactive windows from LibreOffice.

    LibreOffice takes it for the window's activation, and may then drop the keys of the active window.
    """
    gtk = _library()
    with contextlib.ExitStack() as cleanup:
        for window in _windows():
            if gtk.gtk_window_is_active(window):
                continue
            gtk.g_object_ref(window)
            cleanup.callback(gtk.g_object_unref, window)
            while handler := _unblocked_handler(window, b"set-focus"):
                gtk.g_signal_handler_block(window, handler)
                cleanup.callback(_unblock, window, handler)
        yield


def announce_focus() -> None:
    """Tells LibreOffice again which window is active."""
    gtk = _library()
    for window in _windows():
        focus = gtk.gtk_window_is_active(window) and _pointer(gtk.gtk_window_get_focus, window)
        # Any other widget is a native control, which gets its keys from GTK.
        if focus and gtk.g_type_check_instance_is_a(focus, _pointer(gtk.gtk_fixed_get_type)):
            gtk.g_signal_emit_by_name(window, b"set-focus", focus)
            return


def _unblocked_handler(window: ctypes.c_void_p, name: bytes) -> ctypes.c_ulong:
    gtk = _library()
    signal = gtk.g_signal_lookup(name, _pointer(gtk.gtk_window_get_type))
    gtk.g_signal_handler_find.restype = ctypes.c_ulong
    mask = G_SIGNAL_MATCH_ID | G_SIGNAL_MATCH_UNBLOCKED
    return ctypes.c_ulong(gtk.g_signal_handler_find(window, mask, signal, 0, None, None, None))


def _unblock(window: ctypes.c_void_p, handler: ctypes.c_ulong) -> None:
    # A window that has closed has no handlers.
    if _library().g_signal_handler_is_connected(window, handler):
        _library().g_signal_handler_unblock(window, handler)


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
