"""What the extension needs to know about a file without asking the server."""

import os
import pathlib
import urllib.parse


def path_of(url: str) -> pathlib.Path:
    return pathlib.Path(os.fsdecode(urllib.parse.unquote_to_bytes(urllib.parse.urlsplit(url).path)))


def is_in_folder(url: str) -> bool:
    """Whether a Byline folder may contain the file. Other files never wait for the server."""
    if not url.startswith("file:///"):
        return False
    parents = pathlib.Path(os.path.realpath(path_of(url))).parents
    return any(os.path.isfile(parent / ".byline") for parent in parents)


def is_writable(url: str) -> bool:
    return os.access(path_of(url), os.W_OK)


def stamp_of(url: str) -> tuple[int, int] | None:
    """The file's size and modification time, or None if it is missing."""
    try:
        status = path_of(url).stat()
    except OSError:
        return None
    return status.st_size, status.st_mtime_ns
