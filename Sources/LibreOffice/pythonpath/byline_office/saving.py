"""Saves without the editor's help, and stops a save of hers."""

import itertools
import pathlib
import tempfile
from typing import Any, NoReturn

import uno
import unohelper
from com.sun.star.task import ErrorCodeIOException, XInteractionHandler
from com.sun.star.uno import Exception as UnoException

from .connection import RequestError
from .files import path_of
from .office import configuration, format_of, properties, value_of
from .server import Server

# LibreOffice shows no error for this code, and leaves the window open and modified.
ERRCODE_ABORT = 283


class _Answers(unohelper.Base, XInteractionHandler):
    """Approves a number of questions and cancels the rest, because nobody may be there to answer them."""

    def __init__(self, approvals: int) -> None:
        self._approvals = approvals

    def handle(self, request: Any) -> None:
        # Python cannot read the request "changed by others", so it cannot tell questions apart.
        answers = ("Approve", "Abort") if self._approvals > 0 else ("Abort",)
        self._approvals -= 1
        for answer, choice in itertools.product(answers, request.getContinuations()):
            if choice.queryInterface(uno.getTypeByName(f"com.sun.star.task.XInteraction{answer}")):
                choice.select()
                return


def veto() -> NoReturn:
    """Stops a save, if it is called at OnSave in a listener of the document itself.

    This is no official interface: the broadcaster merely does not catch the exception.
    """
    raise ErrorCodeIOException("Byline refused the save", None, ERRCODE_ABORT)


def saves_at_handover() -> bool:
    """The setting in Settings.xcs."""
    return bool(configuration("/org.byline.Settings/Handover").getByName("Save"))


def has_password(model: Any) -> bool:
    return bool(value_of("EncryptionData", model.getArgs()))


def save(model: Any) -> bool:
    """Saves the document in its own format, and returns whether that succeeded.

    The server must have permitted it: this overrules LibreOffice's warning that the file's time has changed,
    which on SMB follows the editor's own saves.
    """
    try:
        model.storeSelf(properties(InteractionHandler=_Answers(approvals=1)))
    except UnoException:
        return False
    return not model.isModified()


def keep_copy(model: Any, url: str, server: Server) -> bool:
    """Has the text kept as an unsaved version, and returns whether that succeeded."""
    arguments = format_of(model) + properties(InteractionHandler=_Answers(approvals=0))
    try:
        with tempfile.TemporaryDirectory(prefix="byline-") as directory:
            copy = pathlib.Path(directory, path_of(url).name)
            model.storeToURL(copy.as_uri(), arguments)
            server.request("byline/keep", {"uri": url, "path": str(copy)})
    except (OSError, RequestError, UnoException):
        return False
    return True
