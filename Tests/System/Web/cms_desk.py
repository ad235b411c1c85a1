"""A browser on cms/desk.html, a plain form inside a <byline-lock>."""

import contextlib
import time
import urllib.parse

from forms import SITE, Form, download, restart
from kit import eventually, start
from seats import CMS

ARTICLE = "budget"
# Longer than a page trusts the daemon's last heartbeat.
DIALOG_SECONDS = 5


class Desk(Form):
    @classmethod
    def of(cls, machine, *colleagues):
        restart(machine, *colleagues)
        submissions = machine.scratch / "submissions"
        submissions.touch()
        start([*machine.launcher(), "node", CMS / "desk.mjs", "9000", submissions])
        eventually("the desk is served", lambda: download(machine, SITE))
        page = cls.on(machine)
        page.submissions = submissions
        page.sees("#board")
        page.go(SITE)
        page.click("[data-verb=connect]")
        page.is_in("editing")
        page.go(f"{SITE}/done")
        machine.sees_free(ARTICLE)
        return page

    def open(self, query, state="editing"):
        self.go(f"{SITE}/?{query}")
        self.is_in(state)

    def sent(self):
        """Returns the forms that have arrived since the last call."""
        lines = self.submissions.read_text().splitlines()
        self.submissions.write_text("")
        return [dict(urllib.parse.parse_qsl(line, keep_blank_values=True)) for line in lines]

    def save(self):
        with self.leaving():
            self.click("form button")
        (form,) = self.sent()
        return form

    def type_until(self, is_done):
        """Returns the keys that she has pressed."""
        keys = []

        def press():
            keys.append(str(len(keys) % 10))
            self.call("Input.dispatchKeyEvent", type="keyDown", key=keys[-1], text=keys[-1])
            return is_done()

        eventually("she has typed through it", press, 60)
        return "".join(keys)

    def state(self):
        return self.run("() => document.querySelector('byline-lock').getAttribute('state')")

    @contextlib.contextmanager
    def confirming(self):
        """Clicks Save, and answers its dialog after the body."""
        self.call("Page.enable")
        point = self.point("form button")
        self.call("Input.dispatchMouseEvent", type="mousePressed", button="left", clickCount=1, **point)
        self.send("Input.dispatchMouseEvent", type="mouseReleased", button="left", clickCount=1, **point)
        time.sleep(DIALOG_SECONDS)
        yield
        self.call("Page.handleJavaScriptDialog", accept=True)
