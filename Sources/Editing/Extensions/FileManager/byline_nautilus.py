"""Shows Byline's locks in GNOME Files: an emblem, a column with the holder, and a context menu.

This code runs on the file manager's main thread, so it only displays what it has been told. All that can
block is in a child process, byline/lock_feed.py, which also describes the messages.
"""

import contextlib
import html
import json
import os
from pathlib import Path
from typing import Any

from byline.languages import locale_language, set_language, t
from gi.repository import Gio, GLib, GObject, Nautilus  # type: ignore[import-not-found]

FEED = Path(__file__).parent / "byline" / "lock_feed.py"
ATTRIBUTE = "byline_holder"
# Files that are listed within this time share one message.
BATCH_MILLISECONDS = 100
RESTART_SECONDS = 5
NOTIFICATIONS = "org.freedesktop.Notifications"


def show_notification(text: str) -> None:
    """Gio.Notification does not say whether the desktop will take its text for markup."""
    def call(method: str, arguments: GLib.Variant | None, on_answer: Any) -> None:
        Gio.Application.get_default().get_dbus_connection().call(
            NOTIFICATIONS, "/org/freedesktop/Notifications", NOTIFICATIONS, method, arguments, None,
            Gio.DBusCallFlags.NONE, -1, None, on_answer)

    def send(bus: Gio.DBusConnection, result: Gio.AsyncResult) -> None:
        with contextlib.suppress(GLib.Error):
            has_markup = "body-markup" in bus.call_finish(result).unpack()[0]
            body = html.escape(text, quote=False) if has_markup else text
            arguments = ("Byline", 0, "", "Byline", body, (), dict[str, GLib.Variant](), -1)
            call("Notify", GLib.Variant("(susssasa{sv}i)", arguments), None)

    call("GetCapabilities", None, send)


class BylineExtension(
    GObject.GObject, Nautilus.ColumnProvider, Nautilus.InfoProvider, Nautilus.MenuProvider,  # type: ignore[misc]
):
    def __init__(self) -> None:
        super().__init__()
        self.badges: dict[str, dict[str, Any]] = {}
        self.outbox: list[tuple[str, str]] = []
        self.unwritten = b""
        self.start_feed()

    def get_columns(self) -> list[Nautilus.Column]:
        # Files asks only once, before the daemon's language is known.
        set_language(locale_language())
        return [Nautilus.Column(
            name="Byline::holder", attribute=ATTRIBUTE, label=t("Held By"),
            description=t("Who holds the article"))]

    def update_file_info(self, file: Nautilus.FileInfo) -> None:
        uri = file.get_uri()
        badge = self.badges.get(uri)
        file.add_string_attribute(ATTRIBUTE, badge["text"] if badge else "")
        if badge:
            file.add_emblem(badge["emblem"])
        if uri.startswith("file:///") and not file.is_directory():
            self.send("follow", uri)

    def get_file_items(self, *arguments: Any) -> list[Nautilus.MenuItem]:
        # Files 42 and earlier pass the window first.
        files: list[Nautilus.FileInfo] = arguments[-1]
        if len(files) != 1 or (uri := files[0].get_uri()) not in self.badges:
            return []
        items = []
        for verb, label in self.badges[uri]["actions"].items():
            items.append(Nautilus.MenuItem(name=f"Byline::{verb}", label=label))
            items[-1].connect("activate", lambda _, chosen: self.send(chosen, uri), verb)
        return items

    def start_feed(self) -> None:
        pipes = Gio.SubprocessFlags.STDIN_PIPE | Gio.SubprocessFlags.STDOUT_PIPE
        self.feed = Gio.Subprocess.new(["/usr/bin/python3", "-EsB", str(FEED)], pipes)
        os.set_blocking(self.feed.get_stdin_pipe().get_fd(), False)
        self.read(Gio.DataInputStream.new(self.feed.get_stdout_pipe()))

    def send(self, verb: str, uri: str) -> None:
        if not self.outbox and not self.unwritten:
            GLib.timeout_add(BATCH_MILLISECONDS, self.flush)
        self.outbox.append((verb, uri))

    def flush(self) -> bool:
        """Writes as much as the pipe takes, and returns whether anything is left."""
        if self.outbox:
            self.unwritten += json.dumps(self.outbox).encode() + b"\n"
            self.outbox = []
        try:
            written = os.write(self.feed.get_stdin_pipe().get_fd(), self.unwritten)
            self.unwritten = self.unwritten[written:]
        except BlockingIOError:
            pass
        except BrokenPipeError:
            self.unwritten = b""
        return bool(self.unwritten)

    def read(self, stream: Gio.DataInputStream) -> None:
        stream.read_line_async(GLib.PRIORITY_DEFAULT, None, self.receive)

    def receive(self, stream: Gio.DataInputStream, result: Gio.AsyncResult) -> None:
        line, _ = stream.read_line_finish_utf8(result)
        if not line:
            self.show({})
            GLib.timeout_add_seconds(RESTART_SECONDS, self.start_feed)
            return
        self.read(stream)
        message = json.loads(line)
        if "badges" in message:
            self.show(message["badges"])
        else:
            show_notification(message["answer"])

    def show(self, badges: dict[str, dict[str, Any]]) -> None:
        previous, self.badges = self.badges, badges
        for uri in previous.keys() | badges.keys():
            if previous.get(uri) != badges.get(uri) and (file := Nautilus.FileInfo.lookup_for_uri(uri)):
                file.invalidate_extension_info()
        self.emit_items_updated_signal()
