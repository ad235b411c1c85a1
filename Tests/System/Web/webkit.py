"""WebKitGTK's MiniBrowser on a lab host, operated with real clicks over WebDriver."""

import json
import subprocess

from kit import eventually
from page import Page

PORT = 4444
CAPABILITIES = {"acceptInsecureCerts": True, "browserName": "MiniBrowser"}


class WebKit(Page):
    """Supports the methods of Page that read the page and click. It ends with its screen."""

    def __init__(self, screen, launcher):
        self.screen, self.launcher, self.errors = screen, launcher, []
        self.address = f"http://127.0.0.1:{PORT}"
        screen.start(*launcher, "WebKitWebDriver", f"--port={PORT}", stderr=subprocess.DEVNULL)
        eventually("the driver answers", lambda: self.curl("status").returncode == 0)
        session = self.post("session", capabilities={"alwaysMatch": CAPABILITIES})["sessionId"]
        self.address += f"/session/{session}"

    def curl(self, path, *options):
        command = [*self.launcher, "curl", "--silent", "--fail-with-body", f"{self.address}/{path}", *options]
        return subprocess.run(command, text=True, capture_output=True, timeout=120)

    def post(self, path, **body):
        result = self.curl(path, "--json", json.dumps(body))
        assert result.returncode == 0, result
        return json.loads(result.stdout)["value"]

    def visit(self, url):
        self.post("url", url=url)

    def resize(self, width, height, mobile=False):
        self.post("window/rect", width=width, height=height)

    def run(self, function, *arguments):
        return self.post("execute/sync", script=f"return ({function})(...arguments)", args=arguments)

    def use_mouse(self, *actions):
        self.post("actions", actions=[{"type": "pointer", "id": "mouse", "actions": actions}])

    def hover(self, point):
        self.use_mouse({"type": "pointerMove", "x": round(point["x"]), "y": round(point["y"])})

    def click_at(self, point):
        self.use_mouse({"type": "pointerDown", "button": 0}, {"type": "pointerUp", "button": 0})

    def paste(self, text):
        keys = [{"type": kind, "value": key} for key in text for kind in ("keyDown", "keyUp")]
        self.post("actions", actions=[{"type": "key", "id": "keyboard", "actions": keys}])

    def photograph(self, name, variable="BYLINE_PICTURES"):
        # The driver's own screenshots can hang.
        self.screen.photograph(name, variable)
