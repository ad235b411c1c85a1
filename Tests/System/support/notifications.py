"""A notification service on a test's session bus, which records notifications and presses their buttons."""

import functools
import threading
from typing import NamedTuple

from screen import patiently

NAME, PATH = "org.freedesktop.Notifications", "/org/freedesktop/Notifications"
NOTIFY_ARGUMENTS = "".join(f'<arg type="{code}"/>' for code in ("s", "u", "s", "s", "s", "as", "a{sv}", "i"))
INTERFACE = f"""<node><interface name="{NAME}">
<method name="GetCapabilities"><arg type="as" direction="out"/></method>
<method name="Notify">{NOTIFY_ARGUMENTS}<arg type="u" direction="out"/></method>
<method name="CloseNotification"><arg type="u"/></method>
</interface></node>"""


class Notification(NamedTuple):
    id: int
    sender: str
    summary: str
    body: str
    keys_by_label: dict

    @property
    def text(self):
        return f"{self.summary}\n{self.body}"


@functools.cache
def glib():
    """Imports GLib only when a test needs it, and runs the one loop that serves all buses."""
    from gi.repository import Gio, GLib

    threading.Thread(target=GLib.MainLoop().run, daemon=True).start()
    return Gio, GLib


class Notifications:
    """It ends with its bus, and has the rules of two real desktops.

    As in GNOME, only a notification's sender may replace it. As in Plasma, a closed one's replacement is not
    shown.
    """

    def __init__(self, address):
        self.shown, self.on_screen = [], []
        gio, self.variant = glib()[0], glib()[1].Variant
        flags = gio.DBusConnectionFlags.AUTHENTICATION_CLIENT | gio.DBusConnectionFlags.MESSAGE_BUS_CONNECTION
        self.bus = gio.DBusConnection.new_for_address_sync(address, flags)
        self.bus.register_object(PATH, gio.DBusNodeInfo.new_for_xml(INTERFACE).interfaces[0], self.answer)
        owned = threading.Event()
        gio.bus_own_name_on_connection(self.bus, NAME, gio.BusNameOwnerFlags.NONE, lambda *_: owned.set())
        patiently("the notification service runs", owned.is_set)

    def answer(self, _bus, sender, _path, _interface, method, arguments, call):
        if method == "GetCapabilities":
            call.return_value(self.variant("(as)", (["actions", "body", "body-markup"],)))
        elif method == "CloseNotification":
            self.on_screen = [one for one in self.on_screen if one.id != arguments[0]]
            call.return_value(None)
        else:
            self.notify(sender, arguments.unpack(), call)

    def notify(self, sender, arguments, call):
        _, replaced, _, summary, body, actions, *_ = arguments
        old = next((one for one in self.on_screen if one.id == replaced), None)
        if old and old.sender != sender:
            call.return_dbus_error("org.freedesktop.DBus.Error.InvalidArgs", "refused")
            return
        number = replaced or len(self.shown) + 1
        if old or not replaced:
            buttons = dict(zip(actions[1::2], actions[::2], strict=True))
            new = Notification(number, sender, summary, body, buttons)
            self.on_screen = [*(one for one in self.on_screen if one is not old), new]
            self.shown.append(new)
        call.return_value(self.variant("(u)", (number,)))

    def sees(self, what, matches):
        try:
            return patiently(what, lambda: next(filter(matches, reversed(self.shown)), None))
        except AssertionError as failure:
            raise AssertionError(f"{failure}; shown: {self.shown}") from failure

    def press(self, notification, label):
        arguments = self.variant("(us)", (notification.id, notification.keys_by_label[label]))
        self.bus.emit_signal(None, PATH, NAME, "ActionInvoked", arguments)
