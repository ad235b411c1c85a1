"""The example CMS as `scripts/demo --stay` starts it, and its server alone."""

import concurrent.futures
import contextlib
import http.client
import json
import shutil
import subprocess
import time
import urllib.parse

from kit import ROOT, start
from seats import SERVER, write
from stay import Demo, Windows
from tools import REDUX, needs, node_18

pytestmark = needs(REDUX, node_18)
YIELD_SECONDS = 5


@needs("chromium")
def test_two_editors_in_one_browser_share_locks_flags_and_the_running_order(loopback):
    demo = Demo(loopback.scratch)
    links = demo.printed(r"http://\S+#byline=\S+")
    page = loopback.browse(links["Ada"].replace("#byline=", "#byline=expired"))
    page.sees("main", "has expired", "terminal")
    page.reload()
    page.sees("main", "has expired", "terminal")
    windows = Windows(page, links, lambda editor: page.sees("#people .self", editor))
    windows["Ada"].sees("#people", "Ada (you)GraceLinus")
    take_over(windows)
    keep_a_draft(windows)
    publish(windows)

    windows["Grace"].click("#mayor .flag")
    windows["Ada"].sees("#mayor .flag", "Flagged by Grace")
    windows["Ada"].click("#mayor .up")
    windows["Grace"].sees("#mayor:first-child")
    windows["Grace"].click("#ferry .down")
    windows["Ada"].sees("#ferry:last-child")

    # The browser has kept her sign-in, so the used link works again.
    ada = windows["Ada"]
    ada.new_tab(links["Ada"])
    ada.sees("#people .self", "Ada")
    ada.sees("#mayor:first-child .flag", "Flagged by Grace")
    ada.sees("#ferry:last-child")
    ada.check("example")
    windows.windows["Ada"] = ada.target, ada.session
    create_and_merge(windows)
    ada.call("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": "dark"}])
    assert ada.run("() => getComputedStyle(document.body).backgroundColor") == "rgb(25, 24, 22)"


def take_over(windows):
    """Does what the demo prints, without a click into the text."""
    windows["Ada"].click("#budget .edit")
    windows["Ada"].sees("#page[data-state=editing] textarea:focus")
    windows["Ada"].paste(" It was close")
    grace = windows["Grace"]
    grace.sees("#budget [state]", "Ada is editing, with unsaved changes")
    grace.click("#budget .edit")
    grace.sees("#bar .choices", "Ask", "Wait", "Take over")
    ask(windows)
    windows["Grace"].click("#bar [data-verb=take]")
    deadline = time.monotonic() + YIELD_SECONDS
    grace.click("#bar [data-verb=takeNow]")
    grace.sees("#page[data-state=editing]")
    # Only a take-over that has waited out its deadline, as on a busy machine, may lack Ada's save.
    if time.monotonic() < deadline or "Ada saved it." in grace.texts("#bar p"):
        assert grace.texts("#bar p") == ["Ada saved it."]
        grace.sees("textarea", "a single vote. It was close")
    windows["Ada"].sees("#page[data-state=lost] textarea", "a single vote. It was close")


def ask(windows):
    windows["Grace"].click("#bar [data-verb=ask]")
    ada = windows["Ada"]
    ada.sees("#bar p", "Grace asks for this article")
    assert ada.texts("#bar .choices button") == ["Give", "Decline"]


def keep_a_draft(windows):
    """Grace's words survive a reload, and go beside the text that Ada saves by closing it."""
    write(windows["Grace"], ", she said.")
    windows["Grace"].reload()
    windows["Ada"].click("#bar [data-verb=edit]")
    write(windows["Ada"], " indeed.")
    windows["Ada"].click("#close")
    windows["Ada"].sees("#budget [state=free]")
    grace = windows["Grace"]
    grace.sees("#budget .drafted")
    grace.click("#budget .edit")
    grace.sees("#page[data-state=editing] textarea", "indeed.")
    grace.sees("#draft", "she said.")
    grace.photograph("example-draft")
    grace.click("#bar [data-verb=discard]")
    grace.sees_no("#draft")


def publish(windows):
    grace = windows["Grace"]
    grace.click("#autosave")
    grace.fill("#title", "Budget passes ")
    windows["Ada"].sees("#budget .edit", "Budget passes")
    windows["Grace"].click("#publish")
    grace.sees("#progress", "Published.")
    assert grace.texts("#title") == ["Budget passes"]
    grace.photograph("example-published")
    grace.click("#close")
    grace.sees("#budget [state=free]")
    grace.sees_no("#budget .drafted")
    windows["Ada"].sees("#budget .published")


def create_and_merge(windows):
    """Ada's new article survives a reload, and her unsaved paragraph is later merged with Grace's."""
    editable = "textarea:not([readonly])"
    ada = windows["Ada"]
    ada.click("#new")
    ada.fill(editable, "One\n\nTwo\n\nThree")
    ada.click("#save")
    ada.sees("#bar p", "a new article needs a title")
    ada.fill("#title:not([readonly])", "Bridge closes")
    ada.reload()
    ada.sees("#new + .drafted:not([hidden])")
    ada.click("#new")
    ada.sees("#bar p", "were restored")
    ada.photograph("example-new")
    ada.click("#save")
    windows["Grace"].sees("#articles li:last-child", "Bridge closes", "Ada is editing")
    windows["Ada"].fill(editable, "One, by Ada\n\nTwo\n\nThree")
    ada.sees_no("#new + .drafted:not([hidden])")
    ada.reload()

    grace = windows["Grace"]
    grace.sees("#articles li:last-child [state=free]")
    grace.click("#articles li:last-child .edit")
    grace.sees("#bar p", "Unsaved changes by Ada")
    grace.fill(editable, "One\n\nTwo\n\nThree, by Grace")
    grace.click("#close")
    windows["Ada"].sees("#articles li:last-child [state=free]")
    ada.click("#articles li:last-child .edit")
    ada.sees(editable, "One, by Ada", "Three, by Grace")
    ada.photograph("example-merged")


class Server:
    def __init__(self, folder, script=SERVER):
        self.process = start(["node", script, folder, "0", "0"], stdout=subprocess.PIPE, text=True)
        self.sites = [self.process.stdout.readline().strip().removeprefix("http://") for _ in range(2)]

    def request(self, method, path, body=None, site=0, **headers):
        with contextlib.closing(http.client.HTTPConnection(self.sites[site])) as connection:
            connection.request(method, path, json.dumps(body) if isinstance(body, dict) else body, headers)
            response = connection.getresponse()
            return response.status, response.read()


def test_concurrent_saves_and_moves_on_two_ports_use_one_store_that_outlasts_a_restart(scratch):
    def save(number):
        body = {"text": str(number), "revision": "0"}
        return server.request("PUT", "/articles/budget", body, site=number % 2)[0]

    def move(site, article, before):
        return server.request("PATCH", "/order", {"article": article, "before": before}, site)[0]

    server = Server(scratch)
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        statuses = list(pool.map(save, range(8)))
        assert list(pool.map(move, (0, 1), ("mayor", "ferry"), ("budget", None))) == [200, 200]
    assert sorted(statuses) == [200] + [409] * 7
    server.process.kill()
    server = Server(scratch)
    article = json.loads(server.request("GET", "/articles/budget")[1])
    assert article["text"] == str(statuses.index(200))
    order = json.loads(server.request("GET", "/order")[1])
    assert [one["id"] for one in order["articles"]] == ["mayor", "budget", "weather", "ferry"]


def test_a_copy_outside_the_clone_serves_the_packaged_module(scratch):
    copy = shutil.copytree(SERVER.parent, scratch / "cms")
    script = copy / SERVER.name
    refused = subprocess.run(["node", script, scratch, "0"], capture_output=True, text=True)
    assert "byline-redux is missing" in refused.stderr

    # This is what `npm install` does with the dependency.
    dependencies = json.loads((copy / "package.json").read_text())["dependencies"]
    tarball = copy / dependencies["byline-redux"].removeprefix("file:")
    subprocess.run([ROOT / "scripts/package.d/npm-tarball", tarball], check=True)
    (module := copy / "node_modules/byline-redux").mkdir(parents=True)
    subprocess.run(["tar", "-xf", tarball, "-C", module, "--strip-components=1"], check=True)

    server = Server(scratch, script)
    for file in (module / "byline-redux.js", *module.glob("src/**/*.js")):
        path = f"/redux/{file.relative_to(module)}"
        assert server.request("GET", path) == (200, file.read_bytes())
    assert server.request("GET", "/")[0] == 200


def test_a_bad_request_gets_an_error_and_stores_nothing(scratch):
    server = Server(scratch)
    absolute = urllib.parse.quote(f"/{ROOT}/README.md")
    outside = ("/server.mjs", "/redux/", "/redux/../../../README.md", absolute, "/%", "//")
    for path in (*outside, "/articles/", "/articles/order", "/articles/../budget"):
        assert server.request("GET", path)[0] == 404, path
    save = {"text": "Text", "revision": "0"}
    for body in ("", "{", "null", "[]", save | {"text": 7}, save | {"sequence": {"toString": 0}}):
        assert server.request("PUT", "/articles/budget", body)[0] == 400, body
    for article, before in (("ferry", "ferry"), ("ferry", "none"), ("none", None), ([], None)):
        assert server.request("PATCH", "/order", {"article": article, "before": before})[0] == 400
    assert server.request("PUT", "/articles/budget", save | {"text": "x" * 2_000_000})[0] == 413
    assert server.request("PUT", "/articles/budget", save, Host="other.example")[0] == 403
    for body in ("[]", {"text": "Text"}, {"title": " ", "text": "Text"}, {"title": "Title", "text": 7}):
        assert server.request("POST", "/articles", body)[0] == 400, body
    assert server.request("POST", "/articles", save | {"title": "A"}, Origin="http://other.example")[0] == 403
    assert list(scratch.iterdir()) == []
    assert server.request("PUT", "/articles/budget", save)[0] == 200
