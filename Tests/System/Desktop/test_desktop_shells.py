"""Ada's notifications in a real GNOME Shell and a real Plasma, with their default settings.

The test reads the screen as a screen reader does, and clicks with the pointer. The log has the
notifications' traffic on the bus. Needs scripts/release/debian13.
"""

import json
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

import pytest
from harness import PROGRAMS, STORY, steadily
from kit import ROOT, eventually
from office_folders import is_connected
from screen import PATIENCE_SECONDS, Screen, patiently
from tools import needs_kde_office

pytestmark = [needs_kde_office, pytest.mark.debian13, pytest.mark.only_debian13]
SERVICE = "org.freedesktop.Notifications"
# By default, Plasma closes a popup after 5 s, and GNOME a banner after 4 s.
LASTING_SECONDS = 8
# A refused replacement that is retried holds up the next notification for about a minute.
AT_ONCE_SECONDS = 15


class Widget(NamedTuple):
    role: str
    name: str
    description: str
    center: list
    children: list

    @classmethod
    def read(cls, fields):
        return cls(*fields[:-1], [cls.read(child) for child in fields[-1]])

    def parts(self):
        yield self
        for child in self.children:
            yield from child.parts()

    @property
    def text(self):
        return " ".join(text for part in self.parts() for text in (part.name, part.description) if text)

    @property
    def buttons(self):
        return [part for part in self.parts() if part.role == "button"]

    def button(self, name):
        return next((button for button in self.buttons if button.name == name), None)


class Shell:
    """A desktop shell on a screen, where Byline's menu entry is installed."""

    program = None
    # Further alarms before a request.
    crowd = 0

    def __init__(self, screen):
        self.screen = screen
        runtime, data = screen.home / "run", ROOT / "scripts/package.d"
        runtime.mkdir(mode=0o700)
        screen.environment.update(XDG_RUNTIME_DIR=str(runtime), XDG_SESSION_TYPE="x11")
        screen.environment["AT_SPI_BUS_ADDRESS"] = screen.bus
        entry = (data / "byline.desktop").read_text().replace("@bin@", PROGRAMS)
        screen.write(".local/share/applications/byline.desktop", entry)
        screen.write(".local/share/icons/hicolor/scalable/apps/byline.svg", (data / "byline.svg").read_text())
        screen.start("dbus-monitor", f"interface={SERVICE}")
        self.serve("org.a11y.atspi.Registry", "/usr/libexec/at-spi2-registryd")
        reader = Path(__file__).with_name("screen_reader.py")
        self.reader = screen.start(sys.executable, reader, stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def serve(self, name, *command):
        """Starts a service, because the screen's bus starts none."""
        def is_on_bus():
            assert process.poll() is None, f"{command[0]} has ended"
            return self.screen.run("busctl", "--user", "status", name).returncode == 0

        process = self.screen.start(*command)
        patiently(f"{name} is on the bus", is_on_bus)

    def windows(self):
        def probe():
            print(self.program, file=self.reader.stdin, flush=True)
            return [Widget.read(window) for window in json.loads(self.reader.stdout.readline())]

        return patiently(f"{self.program} can be read", probe)

    def button(self, name):
        return next(filter(None, (window.button(name) for window in self.windows())), None)

    def notifications(self, text=""):
        parts = (part for window in self.windows() for part in window.parts())
        return [part for part in parts if part.role == "notification" and text in part.text]

    def sees(self, text, seconds=PATIENCE_SECONDS):
        return eventually(f"a notification says {text}", lambda: self.notifications(text), seconds)[0]

    def sees_no(self, text):
        patiently(f"no notification says {text}", lambda: not self.notifications(text))

    def offers(self, text, *labels):
        return any(all(map(one.button, labels)) for one in self.notifications(text))

    def click(self, what, find):
        """Clicks the widget that `find` returns, once it has stopped moving."""
        def is_under_pointer():
            if not (widget := find()):
                return False
            self.screen.run("xdotool", "mousemove", *map(str, widget.center))
            return (again := find()) and again.center == widget.center

        patiently(f"the pointer is on {what}", is_under_pointer)
        self.screen.run("xdotool", "click", "1")

    def press(self, text, label):
        self.click(label, lambda: self.sees(text).button(label))


class Gnome(Shell):
    program = "gnome-shell"
    CLEAR = "Clear all notifications"

    def __init__(self, screen):
        super().__init__(screen)
        screen.environment["XDG_CURRENT_DESKTOP"] = "GNOME"
        self.serve("org.gnome.Shell", "gnome-shell", "--x11", "--replace")
        self.serve(SERVICE, "gjs", "-m", "/usr/share/gnome-shell/org.gnome.Shell.Notifications")
        # GNOME shows one banner at a time, and begins with warnings about the lab.
        self.sees("privileged user")
        self.open_list()
        self.click("Clear", lambda: self.button(self.CLEAR))
        patiently("the list is empty", lambda: not self.notifications())
        screen.run("xdotool", "key", "Escape")
        patiently("the list closes", lambda: not self.button(self.CLEAR))
        # A banner stays for an editor who has been idle for a second, so a slow test cannot miss it.
        steadily("no banner shows", lambda: not self.notifications(), 2)

    def open_list(self):
        if not self.button(self.CLEAR):
            self.screen.run("xdotool", "key", "super+v")
            patiently("the list opens", lambda: self.button(self.CLEAR))

    def unfold(self, text):
        """GNOME keeps notifications in the list under the clock, where an arrow shows their buttons."""
        self.open_list()
        self.click("the arrow", lambda: self.sees(text).buttons[0])

    def dismiss(self, text):
        self.click("the cross", lambda: self.sees(text).buttons[-1])


class Plasma(Shell):
    program = "plasmashell"
    # More than fit on the screen.
    crowd = 5

    def __init__(self, screen):
        super().__init__(screen)
        screen.environment.update(XDG_CURRENT_DESKTOP="KDE", QT_LINUX_ACCESSIBILITY_ALWAYS_ON="1")
        self.serve("org.kde.ActivityManager", *map(str, Path("/usr/lib").glob("*/libexec/kactivitymanagerd")))
        self.serve(SERVICE, "plasmashell")
        patiently("the panel shows", lambda: self.button("Digital Clock"))

    def unfold(self, text):
        """A popup always shows its buttons."""

    def dismiss(self, text):
        self.press(text, "Close")


def raise_alarm(shell, machine, text, article=STORY):
    alert = json.dumps({"event": "fileChanged", "article": article, "text": text})
    result = shell.screen.run(
        "curl", "--fail-with-body", "--unix-socket", machine.home / "byline.sock", "--json", alert,
        "http://localhost/v1/folders/alerts")
    assert result.returncode == 0, result


def ask(shell, grace, message, seconds=PATIENCE_SECONDS):
    grace.byline("ask", STORY, message, "--within", "1h")
    assert "Grace" in shell.sees(message, seconds).text
    shell.unfold(message)
    patiently("the request has its buttons", lambda: shell.offers(message, "Give", "Decline"))


def request_stays_until_cancelled(shell, grace):
    message = "for the headline"
    ask(shell, grace, message)
    steadily("it keeps its buttons", lambda: shell.offers(message, "Give", "Decline"), LASTING_SECONDS)
    shell.screen.photograph(f"{shell.program}-request")
    grace.byline("unwait", STORY)
    shell.sees_no(message)


def alarm_returns_after_dismissal(shell, ada):
    raise_alarm(shell, ada, "the story was overwritten once")
    shell.dismiss("overwritten once")
    shell.sees_no("overwritten once")
    raise_alarm(shell, ada, "the story was overwritten twice")
    shell.sees("overwritten twice")


def alarm_is_replaced(shell, ada):
    raise_alarm(shell, ada, "the story was overwritten three times")
    shell.sees("overwritten three times", AT_ONCE_SECONDS)
    assert len(shown := shell.notifications("overwritten")) == 1, [one.text for one in shown]


def click_hands_over(shell, ada, grace):
    message = "for the captions"
    for number in range(shell.crowd):
        raise_alarm(shell, ada, "another story has two texts", f"story-{number}")
    ask(shell, grace, message, AT_ONCE_SECONDS)
    shell.screen.photograph(f"{shell.program}-alarm-and-request")
    shell.press(message, "Give")
    for machine in (ada, grace):
        machine.sees("Grace")
    shell.sees_no(message)
    # Plasma does not close a popup that is under the pointer.
    shell.screen.run("xdotool", "mousemove", "100", "400")
    steadily("the alarm stays", lambda: shell.notifications("overwritten three times"), LASTING_SECONDS)
    shell.screen.photograph(f"{shell.program}-given")


@pytest.mark.parametrize("start_shell", [Gnome, Plasma])
def test_a_shell_keeps_replaces_and_withdraws_notifications(start_shell, ada, grace):
    with Screen(ada.scratch, ada.environment) as screen:
        shell = start_shell(screen)
        ada.stop_daemon()
        ada.start_daemon(**screen.environment)
        for machine in (ada, grace):
            patiently("they meet", lambda one=machine: is_connected(one))
        ada.byline("claim", STORY, "--wait")
        grace.sees("Ada")

        request_stays_until_cancelled(shell, grace)
        alarm_returns_after_dismissal(shell, ada)
        alarm_is_replaced(shell, ada)
        click_hands_over(shell, ada, grace)
