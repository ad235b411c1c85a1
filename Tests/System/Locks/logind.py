"""A stand-in for systemd-logind on the bus at an address, since a test cannot suspend its machine.

It grants inhibitors as logind does, as a descriptor to close, and prints those that are held at each change.
SIGUSR1 broadcasts that the machine will sleep, and SIGUSR2 that it has woken.
"""

import os
import signal
import sys

from gi.repository import Gio, GLib

NAME, PATH, MANAGER = "org.freedesktop.login1", "/org/freedesktop/login1", "org.freedesktop.login1.Manager"
INTERFACE = f"""<node><interface name="{MANAGER}"><method name="Inhibit">
{'<arg type="s"/>' * 4}<arg type="h" direction="out"/></method></interface></node>"""
inhibitors = {}


def report(*_):
    print(list(inhibitors.values()), flush=True)


def grant(bus, sender, path, interface, method, arguments, call):
    ours, theirs = os.pipe()
    what, _, _, mode = arguments.unpack()
    inhibitors[ours] = f"{what} {mode}"
    GLib.io_add_watch(ours, GLib.PRIORITY_DEFAULT, GLib.IO_HUP, release)
    call.return_value_with_unix_fd_list(GLib.Variant("(h)", (0,)), Gio.UnixFDList.new_from_array([theirs]))
    report()


def release(descriptor, _):
    del inhibitors[descriptor]
    report()


def prepare_for_sleep(is_starting):
    return bus.emit_signal(None, PATH, MANAGER, "PrepareForSleep", GLib.Variant("(b)", (is_starting,)))


flags = Gio.DBusConnectionFlags.AUTHENTICATION_CLIENT | Gio.DBusConnectionFlags.MESSAGE_BUS_CONNECTION
bus = Gio.DBusConnection.new_for_address_sync(sys.argv[1], flags)
bus.register_object(PATH, Gio.DBusNodeInfo.new_for_xml(INTERFACE).interfaces[0], grant)
GLib.unix_signal_add(GLib.PRIORITY_DEFAULT, signal.SIGUSR1, prepare_for_sleep, True)
GLib.unix_signal_add(GLib.PRIORITY_DEFAULT, signal.SIGUSR2, prepare_for_sleep, False)
Gio.bus_own_name_on_connection(bus, NAME, Gio.BusNameOwnerFlags.NONE, report)
GLib.MainLoop().run()
