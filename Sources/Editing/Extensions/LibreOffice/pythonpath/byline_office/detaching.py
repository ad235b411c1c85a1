"""Closes a window's file and removes its marker. Unlike a reload, that leaves the focus and dialogs alone.

The window is saved as a private copy of the same name. The editor's Save would then write to that copy, and
must be stopped. `switchToStorage` needs no copy, but makes a later Save As crash.
"""

import contextlib
import pathlib
import tempfile
from typing import Any

from com.sun.star.uno import Exception as UnoException

from . import formats, recent
from .files import path_of
from .office import format_of, service
from .saving import silently

# The URL for which each copy stands.
_origins: dict[pathlib.Path, str] = {}


def detach(model: Any) -> pathlib.Path | None:
    """Returns the copy, or None on failure. The model must be unchanged."""
    url, arguments, copy = model.getURL(), format_of(model), None
    try:
        # Save As will suggest this directory, so it must outlast a restart.
        backups = path_of(service("util.PathSettings").Backup)
        backups.mkdir(parents=True, exist_ok=True)
        copy = pathlib.Path(tempfile.mkdtemp(prefix="byline-", dir=backups), path_of(url).name)
        # The export into such a format can open a dialog.
        stored = formats.open_document_arguments(model) if formats.may_drop_words(model) else arguments
        model.storeAsURL(copy.as_uri(), stored + silently())
    except (OSError, UnoException):
        if model.getURL() == url:
            remove(copy)
            return None
    # With its URL, opening the file again finds this window.
    model.attachResource(url, arguments)
    if copy:
        _origins[copy] = url
        recent.forget(copy.as_uri())
    return copy


def origin_of(model: Any) -> str | None:
    """The file that she meant, if File > Reload has loaded a private copy."""
    return _origins.get(path_of(model.getURL()))


def remove(copy: pathlib.Path | None) -> None:
    """Leaves anything that the editor has saved beside the copy."""
    if copy:
        recent.forget(copy.as_uri())
        with contextlib.suppress(OSError):
            copy.unlink(missing_ok=True)
            copy.with_name(f".~lock.{copy.name}#").unlink(missing_ok=True)
            copy.parent.rmdir()
