"""Machines and browsers on loopback, which need no privileges."""

import json
import socket

import kit
from harness import Machine
from kit import eventually
from page import Page


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


def sees_listener(port):
    def accepts():
        with socket.socket() as client:
            return client.connect_ex(("127.0.0.1", port)) == 0

    eventually(f"port {port} accepts connections", accepts)


class LoopbackPage(Page):
    options = (
        Page.options + " --host-resolver-rules='MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE *.localhost'"
    )

    def click_at(self, point):
        super().click_at(point)
        # The board ignores a click on a button that has just come under the pointer.
        self.rest()

    def check(self, name):
        """Leaves accessibility and wording to the lab."""
        assert not self.errors, (name, self.errors)


class Loopback:
    def __init__(self, scratch):
        self.scratch, self.count = scratch, 0

    def machine(self, **settings):
        """Returns a desk without a newsroom."""
        self.count += 1
        machine = Machine(self.count, self.scratch / f"{self.count}/state", self.scratch, is_in_lab=False)
        machine.environment |= settings
        return machine.furnish()

    def newsroom(self, *editors, **settings):
        """Returns a desk for each editor, once their daemons have met."""
        machines = [self.machine(**settings) for _ in editors]
        for machine, editor in zip(machines, editors, strict=True):
            machine.editor = editor
        kit.newsroom(*machines)
        return machines

    def browse(self, url, preferences=None):
        """Opens a link in a new browser."""
        machine = self.machine()
        if preferences:
            (profile := machine.scratch / "browser/Default").mkdir(parents=True)
            (profile / "Preferences").write_text(json.dumps(preferences))
        return LoopbackPage(url, machine.launcher(), machine.scratch / "browser")
