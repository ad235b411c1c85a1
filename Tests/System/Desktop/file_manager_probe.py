"""A second extension of GNOME Files, through which a test reads the column and uses the context menu.

It answers ~/request, which holds [URI, LABEL or null], in ~/answer. It runs on the main thread, so an
answer also shows that the file manager is not blocked.
"""

import functools
import gc
import json
import pathlib

from gi.repository import GLib, Nautilus

REQUEST = pathlib.Path.home() / "request"


@functools.cache
def extension():
    return next(one for one in gc.get_objects() if type(one).__name__ == "BylineExtension")


def inspect(uri, choice):
    if not (file := Nautilus.FileInfo.lookup_for_uri(uri)):
        return None
    items = {item.props.label: item for item in extension().get_file_items([file])}
    # As Files 42 calls it, with the window.
    assert [item.props.label for item in extension().get_file_items(None, [file])] == list(items)
    if choice in items:
        items[choice].activate()
    return [file.get_string_attribute("byline_holder"), *items]


def answer():
    if REQUEST.exists():
        REQUEST.write_text(json.dumps(inspect(*json.loads(REQUEST.read_text()))))
        REQUEST.rename(REQUEST.with_name("answer"))
    return True


GLib.timeout_add(50, answer)
