"""Saves without the editor's help, and stops a save of hers."""

import contextlib
import enum
import itertools
import pathlib
import tempfile
from typing import Any, NoReturn

import uno
import unohelper
from com.sun.star.awt.MessageBoxButtons import BUTTONS_YES_NO, DEFAULT_BUTTON_NO
from com.sun.star.awt.MessageBoxResults import YES
from com.sun.star.awt.MessageBoxType import QUERYBOX
from com.sun.star.task import ErrorCodeIOException, XInteractionHandler
from com.sun.star.uno import Exception as UnoException

from . import formats
from .connection import RequestError
from .files import path_of
from .languages import t
from .office import configuration, format_of, properties, service, value_of
from .server import Server

# LibreOffice shows no error for this code, and leaves the window open and modified.
ERRCODE_ABORT = 283


class Copy(enum.Enum):
    """The result of keeping a copy."""

    FAILED = enum.auto()
    KEPT = enum.auto()
    # The file's own format would drop some of its words.
    KEPT_MORE_THAN_FITS = enum.auto()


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


def silently() -> tuple[Any, ...]:
    """The argument that makes a store cancel every question."""
    return properties(InteractionHandler=_Answers(approvals=0))


def veto() -> NoReturn:
    """Stops a save, if it is called at OnSave in a listener of the document itself.

    This is no official interface: the broadcaster merely does not catch the exception.
    """
    raise ErrorCodeIOException("Byline refused the save", None, ERRCODE_ABORT)


def confirms_other_name(model: Any, reasons: list[str]) -> bool:
    """Asks the editor, because the events of Save As do not name its target."""
    warning = t("Do not save over “{file}”.", {"file": path_of(model.getURL()).name})
    question = "\n\n".join([warning, *reasons, t("Have you chosen another name or folder?")])
    parent = model.getCurrentController().getFrame().getContainerWindow()
    box = service("awt.Toolkit").createMessageBox(
        parent, QUERYBOX, BUTTONS_YES_NO | DEFAULT_BUTTON_NO, "Byline", question)
    try:
        return bool(box.execute() == YES)
    finally:
        box.dispose()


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


def keep_copy(model: Any, url: str, server: Server) -> Copy:
    """Has the text kept as an unsaved version: as OpenDocument, which holds all of it, with its password."""
    result = Copy.FAILED
    with (
        contextlib.suppress(OSError, RequestError, UnoException),
        tempfile.TemporaryDirectory(prefix="byline-") as directory,
    ):
        copy, exported = pathlib.Path(directory, "copy"), pathlib.Path(directory, "exported")
        # Drawing a thumbnail would take most of the time, and a hand-over has only seconds.
        arguments = formats.open_document_arguments(model) + properties(NoThumbnail=True)
        model.storeToURL(copy.as_uri(), arguments + silently())
        server.request("byline/keep", {"uri": url, "path": str(copy)})
        if formats.may_drop_words(model):
            result = Copy.KEPT_MORE_THAN_FITS
            # Version 25.2 warns of those in a dialog, whatever the handler says.
            if formats.has_several_sheets(model):
                return result
            model.storeToURL(exported.as_uri(), format_of(model) + silently())
            if not formats.has_all_words(exported, copy, model):
                return result
        result = Copy.KEPT
    return result
