"""Loads a document in the mode that the server asks for."""

import dataclasses
from typing import Any

import uno
from com.sun.star.document.MacroExecMode import USE_CONFIG_REJECT_CONFIRMATION
from com.sun.star.uno import Exception as UnoException

from .connection import RequestError
from .files import path_of
from .office import controllers_of, format_of, properties, service, value_of
from .server import Server


@dataclasses.dataclass(frozen=True)
class LoadPlan:
    """The answer to `byline/willLoad`, and whether the editor herself wants only to read."""

    url: str
    base: str
    is_read_only: bool
    is_view_only: bool
    may_keep_open: bool

    def arguments(self) -> tuple[Any, ...]:
        """The arguments for LibreOffice's loader. Raises OSError if the file cannot be read."""
        if not self.is_read_only:
            # With ReadOnly set to false, a file that cannot be locked would not open at all.
            return ()
        if self.may_keep_open:
            return properties(ReadOnly=True)
        stream = service("io.SequenceInputStream")
        stream.initialize((uno.ByteSequence(path_of(self.url).read_bytes()),))
        return properties(ReadOnly=True, InputStream=stream)


def plan_load(server: Server, url: str, is_view_only: bool) -> LoadPlan | None:
    """Asks the server. Returns None for a file outside its folders, and if it does not answer."""
    try:
        answer = server.request("byline/willLoad", {"uri": url, "viewOnly": is_view_only})
    except RequestError:
        return None
    if not answer:
        return None
    is_read_only = answer["readOnly"] or is_view_only
    return LoadPlan(url, answer["base"], is_read_only, is_view_only, answer["mayKeepOpen"])


def reload(model: Any, plan: LoadPlan) -> Any:
    """Replaces the model in its window, discarding any changes. Returns the new model, or None on failure.

    The commands Reload and Edit Mode would keep the marker of a Microsoft format, or choose the wrong mode.
    """
    current = model.getCurrentController()
    # A colleague may have changed the macros, so an earlier permission does not carry over.
    arguments = format_of(model) + properties(MacroExecutionMode=USE_CONFIG_REJECT_CONFIRMATION)
    # The loader of Microsoft's formats ignores EncryptionData.
    if password := value_of("OOXPassword", value_of("EncryptionData", arguments) or ()):
        arguments += properties(Password=password)
    try:
        arguments += plan.arguments()
        for controller in controllers_of(model):
            # A second window would keep the old text and its marker.
            if controller != current:
                controller.getFrame().close(True)
        loaded = current.getFrame().loadComponentFromURL(plan.url, "_self", 0, arguments)
    except (OSError, UnoException):
        return None
    # A cancelled question for the password leaves the old model.
    return None if loaded == model else loaded


def is_recovered(model: Any) -> bool:
    """Whether a model that has just been loaded has its text from a recovery file."""
    return bool(model.isModified()) or value_of("SalvagedFile", model.getArgs()) is not None
