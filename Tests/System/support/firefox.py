"""A headless Firefox, operated with real clicks and keys over WebDriver BiDi."""

import base64
import json
import subprocess

from kit import eventually, start
from page import KEYS, Page, pages
from tools import needs

needs_firefox = needs("firefox-esr", "/usr/lib/python3/dist-packages/websockets")
# Runs in Firefox's host, and prints the answer to each line.
RELAY = """import asyncio, sys, websockets
async def relay():
    async with websockets.connect("ws://127.0.0.1:9222/session", max_size=None, ping_interval=None) as socket:
        for line in sys.stdin:
            await socket.send(line)
            print(await asyncio.wait_for(socket.recv(), 60), flush=True)
asyncio.run(relay())"""


class Firefox(Page):
    """Supports the methods of Page that open tabs, read, click and press keys. It accepts any certificate."""

    def __init__(self, url, launcher, profile):
        profile.mkdir()
        options = ["--headless", "--no-remote", "--profile", profile, "--remote-debugging-port=9222"]
        with (log := profile / "output").open("w") as file:
            start([*launcher, "env", f"HOME={profile}", "firefox-esr", *options], stdout=file, stderr=file)
        eventually("Firefox listens", lambda: "BiDi listening" in log.read_text(errors="replace"), 60)
        relay = [*launcher, "/usr/bin/python3", "-c", RELAY]
        self.process = start(relay, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.errors = []
        self.demand("session.new", capabilities={"alwaysMatch": {"acceptInsecureCerts": True}})
        self.attach(url)
        pages.append(self)

    def exchange(self, method, **params):
        print(json.dumps({"id": 1, "method": method, "params": params}), file=self.process.stdin, flush=True)
        assert (answer := self.process.stdout.readline()), f"Firefox does not answer {method}"
        return json.loads(answer)

    def attach(self, url):
        self.target = self.demand("browsingContext.create", type="tab")["context"]
        self.go(url)

    def close_tab(self):
        self.demand("browsingContext.close", context=self.target)

    def go(self, url):
        self.demand("browsingContext.navigate", context=self.target, url=url, wait="complete")

    def resize(self, width, height, mobile=False):
        size = {"width": width, "height": height}
        self.call("browsingContext.setViewport", context=self.target, viewport=size)

    def run(self, function, *arguments):
        script = f"(async () => JSON.stringify(await ({function})(...{json.dumps(arguments)}) ?? null))()"
        target = {"context": self.target}
        answer = self.call("script.evaluate", expression=script, target=target, awaitPromise=True)
        assert "exceptionDetails" not in answer, answer
        return json.loads(answer["result"]["value"]) if answer else None

    def perform(self, device, actions):
        source = {"type": device, "id": device, "actions": actions}
        self.demand("input.performActions", context=self.target, actions=[source])

    def hover(self, point):
        """A stroke moves the pointer by itself."""

    def stroke(self, path):
        first, *others = ({"type": "pointerMove", "x": round(one["x"]), "y": round(one["y"])} for one in path)
        down, up = ({"type": kind, "button": 0} for kind in ("pointerDown", "pointerUp"))
        self.perform("pointer", [first, down, *others, up])

    def click_at(self, point):
        self.stroke([point])

    def key(self, chord):
        values = [KEYS[name][1] if name in KEYS else name for name in chord.split("+")]
        steps = (("keyDown", values), ("keyUp", values[::-1]))
        self.perform("key", [{"type": kind, "value": value} for kind, order in steps for value in order])

    def picture(self):
        return base64.b64decode(self.call("browsingContext.captureScreenshot", context=self.target)["data"])
