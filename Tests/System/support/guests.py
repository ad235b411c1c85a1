"""Ada's gateway, and her guests' browsers on a host without Byline."""

import contextlib
import time

from kit import ROOT, eventually
from page import Page, row
from tools import needs

needs_guest_tools = needs("chromium", "node", "/usr/share/nodejs/redux", "vim", "bindfs")
LAB = ROOT / "scripts/lab"
GUEST_HOST = "3"
GATEWAY = "https://10.77.0.1:7958"
# Records the notifications that the page shows. Headless Chromium has no prompt for their permission.
NOTIFICATION_SPY = """() => {
  if (globalThis.notified) return;
  globalThis.notified = [];
  const tags = new Set();
  globalThis.Notification = class extends Notification {
    constructor(title, options) {
      super(title, options);
      // A notification with a used tag replaces the old one silently.
      if (!options.tag || !tags.has(options.tag) || options.renotify) notified.push(options.body);
      tags.add(options.tag);
    }
    static requestPermission = () => new Promise((resolve) => { globalThis.answerPrompt = resolve; });
  };
}"""


class Guest(Page):
    def __init__(self, link, profile):
        super().__init__(link, [LAB, "exec", GUEST_HOST], profile)
        # The browser does not know the gateway's own certificate.
        self.click("#details-button")
        self.click("#proceed-link")

    def allow_notifications(self):
        self.call("Browser.grantPermissions", origin=GATEWAY, permissions=["notifications"])

    @contextlib.contextmanager
    def in_background(self):
        self.run(NOTIFICATION_SPY)
        self.call("Emulation.setFocusEmulationEnabled", enabled=False)
        first = self.session
        with self.second_tab("about:blank"):
            self.session = first
            self.until("she looks elsewhere", lambda: self.run("() => !document.hasFocus()"))
            yield
        self.call("Emulation.setFocusEmulationEnabled", enabled=True)

    def is_notified(self, text, times=1):
        def count():
            return sum(text in body for body in self.run("() => notified"))

        eventually(f"she has {times} notifications with {text}", lambda: count() >= times)
        time.sleep(1)
        assert count() == times, self.run("() => notified")

    def reopen(self):
        self.new_tab(GATEWAY)
        self.sees("#status[data-tone=good]")


class Phone(Guest):
    def resize(self, width, height, mobile=True):
        super().resize(390, 800, mobile)
        self.call("Emulation.setTouchEmulationEnabled", enabled=True)

    def hover(self, point):
        pass

    @contextlib.contextmanager
    def pressing(self, point):
        # A wait for the answer could make it a long press.
        self.send("Input.dispatchTouchEvent", type="touchStart", touchPoints=[point])
        yield
        self.call("Input.dispatchTouchEvent", type="touchEnd", touchPoints=[])

    def check(self, name):
        assert self.run("() => document.documentElement.scrollWidth") <= 390
        text = self.run("() => document.body.innerText")
        assert "application menu" not in text and "bylined" not in text, text
        super().check(name)


def seats_of(host):
    return host.byline("seats", "list")


def enable_seats(host):
    result = host.run("seats", "enable", "--url", GATEWAY)
    assert result.returncode == 0, result
    eventually("the gateway runs", lambda: seats_of(host).get("pid"))


def state_of(editor, machine):
    return next(member["state"] for member in machine.byline("who") if member["editor"] == editor)


def link_for(name, host):
    return host.byline("seats", "add", name)["url"]


def sign_in(page, name="Mia"):
    page.click("[data-verb=sign-in]", f"Sign in as {name}")
    page.sees("#status[data-tone=good]")


def sign_out(page):
    page.click("[data-verb=sign-out]")
    page.click("dialog [type=submit]")
    page.sees("#gate", "You are not signed in")


def invite_mia(host):
    """Returns her phone, which shows her board."""
    enable_seats(host)
    phone = Phone(link_for("Mia", host), host.scratch / "phone")
    sign_in(phone)
    return phone


def claim(page, article):
    page.click(f"{row(article)} [data-verb=claim]")
    page.sees(f"{row(article)}[data-group=yours]")


def let_go(phone, changes):
    phone.click(f"dialog [value={changes}]")
    phone.click("dialog [type=submit]")


def release(page, article, changes):
    page.click(f"{row(article)} [data-verb=release]")
    let_go(page, changes)
    page.sees_no(f"{row(article)}[data-group=yours]")
