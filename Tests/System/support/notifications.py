"""A notification service on a test's session bus, which records notifications and presses their buttons."""

import threading
from typing import NamedTuple

from gi.repository import Gio, GLib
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
    text: str
    keys_by_label: dict


class Notifications:
    def __init__(self, screen):
        self.shown = []
        flags = Gio.DBusConnectionFlags.AUTHENTICATION_CLIENT | Gio.DBusConnectionFlags.MESSAGE_BUS_CONNECTION
        address = screen.environment["DBUS_SESSION_BUS_ADDRESS"]
        self.bus = Gio.DBusConnection.new_for_address_sync(address, flags)
        self.bus.register_object(PATH, Gio.DBusNodeInfo.new_for_xml(INTERFACE).interfaces[0], self.answer)
        owned = threading.Event()
        Gio.bus_own_name_on_connection(self.bus, NAME, Gio.BusNameOwnerFlags.NONE, lambda *_: owned.set())
        threading.Thread(target=GLib.MainLoop().run, daemon=True).start()
        patiently("the notification service runs", owned.is_set)

    def answer(self, _bus, _sender, _path, _interface, method, arguments, call):
        if method == "GetCapabilities":
            call.return_value(GLib.Variant("(as)", (["actions", "body", "body-markup"],)))
            return
        if method == "CloseNotification":
            call.return_value(None)
            return
        summary, body, actions = arguments.unpack()[3:6]
        number = len(self.shown) + 1
        call.return_value(GLib.Variant("(u)", (number,)))
        buttons = dict(zip(actions[1::2], actions[::2], strict=True))
        self.shown.append(Notification(number, f"{summary}\n{body}", buttons))

    def sees(self, what, matches):
        try:
            return patiently(what, lambda: next(filter(matches, reversed(self.shown)), None))
        except AssertionError as failure:
            raise AssertionError(f"{failure}; shown: {self.shown}") from failure

    def press(self, notification, label):
        arguments = GLib.Variant("(us)", (notification.id, notification.keys_by_label[label]))
        self.bus.emit_signal(None, PATH, NAME, "ActionInvoked", arguments)
