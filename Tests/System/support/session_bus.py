"""A D-Bus session bus at a login's usual path on a lab host, with a notification service."""

import socket

from kit import eventually
from notifications import Notifications

SOCKET = "/run/user/bus"
# The daemon may run as another user than the tests.
SETTINGS = """<busconfig><include>/usr/share/dbus-1/session.conf</include>
<policy context="default"><allow user="*"/></policy></busconfig>"""


class SessionBus(Notifications):
    """It ends with the lab. A test that uses it has the mark `tools.needs_bus`."""

    def __init__(self, host):
        (settings := host.directory / "bus.conf").write_text(SETTINGS)
        options = f"--config-file={settings}", f"--address=unix:path={SOCKET}"
        host.spawn("bus", "dbus-daemon", "--nofork", "--nopidfile", "--nosyslog", *options)
        # The host has a private /run, which is reachable through its processes in /proc.
        path = f"/proc/{(host.directory / 'holder').read_text().strip()}/root{SOCKET}"

        def accepts():
            with socket.socket(socket.AF_UNIX) as client:
                return client.connect_ex(path) == 0

        eventually("the bus is there", accepts, 5)
        super().__init__(f"unix:path={path}")

    @property
    def open(self):
        """The bodies of the notifications that are still on the screen."""
        return [one.body for one in self.on_screen]

    @property
    def buttons(self):
        """The alternating keys and labels of the last notification that had buttons."""
        offers = [one.keys_by_label for one in self.shown if one.keys_by_label] or [{}]
        return [word for label, key in offers[-1].items() for word in (key, label)]

    def press_key(self, key):
        """Presses a button of the last open notification that has any."""
        last = [one for one in self.on_screen if one.keys_by_label][-1]
        self.press(last, next(label for label, its_key in last.keys_by_label.items() if its_key == key))
