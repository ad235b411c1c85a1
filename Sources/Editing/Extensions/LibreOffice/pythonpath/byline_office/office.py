"""Small helpers for UNO, LibreOffice's object model. Its objects have no static types."""

from collections.abc import Callable
from typing import Any

import uno
import unohelper
from com.sun.star.beans import PropertyValue
from com.sun.star.document import XDocumentEventListener

from . import unknown_api


class EventListener(unohelper.Base, XDocumentEventListener):
    """Passes the name and the model of each document event to a function."""

    def __init__(self, handle: Callable[[str, Any], None]) -> None:
        self._handle = handle

    def documentEventOccured(self, event: Any) -> None:
        with unknown_api.Guard():
            self._handle(event.EventName, event.Source)

    def disposing(self, event: Any) -> None:
        pass


def service(name: str) -> Any:
    context = uno.getComponentContext()
    instance = context.ServiceManager.createInstanceWithContext(f"com.sun.star.{name}", context)
    if instance is None:
        raise unknown_api.UnknownService(name)
    return instance


def accessible_context(window: Any) -> Any:
    """None if the window has none. In newer versions, such as 26.8, a window is not itself accessible."""
    accessible = window if hasattr(window, "getAccessibleContext") else window.getProperty("XAccessible")
    return accessible and accessible.getAccessibleContext()


def properties(**values: object) -> tuple[Any, ...]:
    return tuple(PropertyValue(Name=name, Value=value) for name, value in values.items())


def configuration(path: str) -> Any:
    return service("configuration.ConfigurationProvider").createInstanceWithArguments(
        "com.sun.star.configuration.ConfigurationUpdateAccess", properties(nodepath=path))


def value_of(name: str, arguments: Any) -> Any:
    """The value of a named argument, or None."""
    return next((one.Value for one in arguments if one.Name == name), None)


def format_of(model: Any) -> tuple[Any, ...]:
    """The arguments that load or store a file in the document's format, with its password."""
    names = ("FilterName", "FilterOptions", "EncryptionData", "Password")
    return tuple(one for one in model.getArgs() if one.Name in names)


def controllers_of(model: Any) -> list[Any]:
    """One controller for each of the document's windows."""
    return [controller for controller in model.getControllers() if controller.getFrame()]


def may_be_reloading(url: str, besides: Any) -> bool:
    """File > Reload loads a second model of the file, and gives it the window when the first has unloaded.

    A spreadsheet that another one refers to also has a model without a window, but that is loaded as hidden.
    """
    return any(
        other != besides and other.getURL() == url and not controllers_of(other)
        and not value_of("Hidden", other.getArgs())
        for other in service("frame.GlobalEventBroadcaster"))


def is_spreadsheet(model: Any) -> bool:
    return bool(model.supportsService("com.sun.star.sheet.SpreadsheetDocument"))


def is_presenting(model: Any) -> bool:
    return hasattr(model, "getPresentation") and bool(model.getPresentation().isRunning())


def run_command(controller: Any, command: str) -> None:
    """Runs a menu command, and returns when it has ended."""
    service("frame.DispatchHelper").executeDispatch(controller.getFrame(), command, "", 0, ())
