"""Notices that this LibreOffice lacks an interface that the extension uses, and tells the editor.

An extension that works only in part is worse than none, because the folder watcher ignores its documents.
This module imports no other that uses LibreOffice, since that may be what has failed.
"""

import traceback
from collections.abc import Callable
from typing import Any

import uno

from .languages import t

_UNO_ERRORS = ("com.sun.star.beans.UnknownPropertyException", "com.sun.star.script.CannotConvertException")


class UnknownService(Exception):
    """LibreOffice has no service of this name."""


def notice() -> str:
    return t(
        "Byline’s extension does not work with this version of LibreOffice, and is off. Opening a document "
        "now claims it, and a hand-over does not save for you. Ask for a newer Byline.")


def show_in_dialog() -> None:
    """Without a display, LibreOffice closes the dialog at once."""
    services = uno.getComponentContext().ServiceManager
    kind = uno.Enum("com.sun.star.awt.MessageBoxType", "WARNINGBOX")
    buttons = uno.getConstantByName("com.sun.star.awt.MessageBoxButtons.BUTTONS_OK")
    toolkit: Any = services.createInstance("com.sun.star.awt.Toolkit")
    box = toolkit.createMessageBox(toolkit.getActiveTopWindow(), kind, buttons, "Byline", notice())
    box.execute()
    box.dispose()


_handler: Callable[[], None] = show_in_dialog


def set_handler(handler: Callable[[], None]) -> None:
    global _handler
    _handler = handler


class Guard:
    """Surrounds code that LibreOffice calls. Other errors, and the veto of a save, pass through.

    It must not be a `contextlib.contextmanager`, which destroys a UNO exception by setting its traceback.
    """

    def __enter__(self) -> None:
        pass

    def __exit__(self, kind: object, error: BaseException | None, trace: object) -> bool:
        if error is None or not _is_unknown_api(error):
            return False
        traceback.print_exc()
        _handler()
        return True


def _is_unknown_api(error: BaseException) -> bool:
    if isinstance(error, AttributeError):
        # LibreOffice returns None for a window that is closing, which is no lasting fault.
        return error.obj is not None or error.name is None
    is_python_error = isinstance(error, (ImportError, TypeError, UnknownService))
    return is_python_error or getattr(error, "typeName", None) in _UNO_ERRORS
