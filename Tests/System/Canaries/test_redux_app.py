"""The forms of the integrators' manual, as they are written, with the packed module."""

import json
import os
import shutil
import subprocess
import time
import urllib.request

from kit import ROOT, start
from loopback import free_port, sees_listener
from seats import CMS, SERVER
from stay import Windows
from tools import needs, node_18

PACKAGES = "/usr/share/nodejs"
pytestmark = needs("chromium", "esbuild", f"{PACKAGES}/react-dom", f"{PACKAGES}/redux", node_18)

PAGE = '<!doctype html><html lang="en"><div id="root"></div><script type="module" src="app.js"></script>'
MANUAL = ROOT / "Sources/Documentation/integrator"
TEXT, DRAFT = "textarea:not([aria-label])", "textarea[aria-label]"
EDITABLE = f"{TEXT}:not([readonly])"
TITLE, BODY, STATUS = "[aria-label=Title]", "[aria-label=Body]", "[role=status]"
AUTOSAVE_SECONDS = 2
RECIPE_ENTRY = """
import { setUpByline } from "byline-redux";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";

const local = new URLSearchParams(location.search).get("daemon");
const byline = await setUpByline({ local, serverChecksBase: true });
createRoot(document.getElementById("root")).render(<StrictMode><Editor id="budget" user={1} /></StrictMode>);
"""


def first_example(page, language):
    return (MANUAL / page).read_text().split(f"```{language}\n")[1].split("```")[0]


def build(folder, app, cms=""):
    (package := folder / "node_modules/byline-redux").mkdir(parents=True)
    subprocess.run([ROOT / "scripts/package.d/npm-tarball", folder / "module.tgz"], check=True)
    subprocess.run(["tar", "-xf", folder / "module.tgz", "--strip-components=1", "-C", package], check=True)
    (folder / "app.jsx").write_text(app)
    (folder / "cms.js").write_text(cms)
    (folder / "index.html").write_text(PAGE)
    options = ["--bundle", "--format=esm", "--jsx=automatic", "--outfile=app.js", "--log-level=error"]
    environment = os.environ | {"NODE_PATH": PACKAGES}
    subprocess.run(["esbuild", "app.jsx", *options], cwd=folder, env=environment, check=True)


def build_app(folder):
    """Adds a login, and the daemon's address, which lacks the default port."""
    login = "const login = { id: sessionStorage.login ?? 1 };\n"
    daemon = '{ local: (await (await fetch("/settings")).json()).daemon }'
    app = first_example("README.md", "jsx").replace("setUpByline()", f"setUpByline({daemon})")
    build(folder, login + app, first_example("README.md", "js"))
    shutil.copy(SERVER, folder)


def open_budget(page):
    # The list moves when the outage's label goes.
    page.until("the page is connected", lambda: page.texts("[role=alert]") == [""])
    page.click("li button", "budget")
    return page


def press(page, *labels):
    for label in labels:
        page.click("section button", label)


def serve(machine, port):
    """Returns the link that signs the machine's editor in."""
    daemon, _, code = machine.byline("board")["url"].partition("/#code=")
    scratch = machine.scratch.parent
    server = ["node", scratch / "app" / SERVER.name, scratch, f"{port}={daemon}"]
    start(server, stdout=subprocess.DEVNULL)
    sees_listener(port)
    return f"http://127.0.0.1:{port}/#byline={code}"


def test_two_editors_hand_an_article_over_and_take_it_back(loopback):
    build_app(loopback.scratch / "app")
    ports = free_port(), free_port()
    origins = ",".join(f"http://127.0.0.1:{port}" for port in ports)
    machines = loopback.newsroom("Ada", "Grace", BYLINE_ALLOW_ORIGIN=origins)
    page = loopback.browse("about:blank")
    links = dict(zip(("Ada", "Grace"), map(serve, machines, ports), strict=True))
    windows = Windows(page, links, lambda _: page.sees("li", "Nobody is editing"))

    open_budget(windows["Ada"]).fill(EDITABLE, "The council voted.")
    windows["Grace"].sees("li", "Ada is editing, with unsaved changes")
    open_budget(windows["Grace"]).sees("[role=status]", "Ada is editing this article")
    press(windows["Ada"], "Save")
    windows["Grace"].sees(f"{TEXT}[readonly]", "The council voted.")
    page.until(
        "Ada sees who reads", lambda: ["budget"] in [one["viewing"] for one in machines[0].byline("who")]
    )
    press(windows["Grace"], "Ask")
    windows["Ada"].sees("[role=status]", "Grace asks for this article")
    press(windows["Ada"], "Give")
    windows["Grace"].sees(EDITABLE, "The council voted.")

    windows["Grace"].fill(EDITABLE, "It was close.")
    windows["Grace"].reload()
    open_budget(page).sees("[role=status]", "were restored")
    page.sees(EDITABLE, "It was close.")
    log_in(page, 2).sees(EDITABLE, "The council voted.")
    log_in(page, 1).sees(EDITABLE, "It was close.")
    press(page, "Close")
    windows["Ada"].sees("[role=status]", "Nobody is editing it now")
    press(windows["Ada"], "Edit")
    windows["Ada"].fill(EDITABLE, "It passed.")
    windows["Grace"].sees("li", "Ada is editing, with unsaved changes")

    press(open_budget(windows["Grace"]), "Take over")
    page.sees("[role=status]", "Take this article from Ada?")
    press(page, "Take over")
    windows["Grace"].sees(EDITABLE, "It passed.")
    windows["Grace"].sees(DRAFT, "It was close.")
    windows["Ada"].sees("[role=status]", "Grace took this article over")
    windows["Grace"].fill(EDITABLE, "It passed. Narrowly.")
    press(page, "Discard the draft", "Save")
    page.until("Ada's save is no longer news", lambda: page.texts("[role=status]") == [""])
    windows["Grace"].run("() => { document.documentElement.lang = 'de'; }")
    windows["Grace"].sees("li", "Sie bearbeiten")
    machines[1].stop_daemon()
    windows["Grace"].sees("[role=alert]", "Byline")
    windows["Grace"].sees(EDITABLE, "It passed.")
    assert page.errors == []


def log_in(page, login):
    page.run("(login) => { sessionStorage.login = login; }", login)
    page.reload()
    return open_budget(page)


class Recipe:
    """The first form of Forms.md in the windows of Ada, Grace and Linus. Ada holds the article."""

    def __init__(self, loopback):
        build(loopback.scratch / "app", first_example("Forms.md", "jsx") + RECIPE_ENTRY)
        names, self.ports = ("Ada", "Grace", "Linus"), [free_port() for _ in range(3)]
        start(["node", CMS / "recipe-server.mjs", loopback.scratch / "app", *map(str, self.ports)])
        sites = [f"http://127.0.0.1:{port}" for port in self.ports]
        self.machines = loopback.newsroom(*names, BYLINE_ALLOW_ORIGIN=",".join(sites))
        links = {
            name: f"{site}/?daemon=" + machine.byline("board")["url"].replace("/#code=", "#byline=")
            for name, site, machine in zip(names, sites, self.machines, strict=True)
        }
        sees_listener(self.ports[-1])
        self.page = loopback.browse("about:blank")
        self.windows = Windows(self.page, links, lambda _: self.page.sees(TITLE, "Budget"))

    def ask_server(self, path, body=None):
        with urllib.request.urlopen(f"http://127.0.0.1:{self.ports[0]}/{path}", body) as response:
            return json.load(response)

    def stores(self, kind, title, body):
        text = {"title": title, "body": body}
        self.page.until(f"the CMS has {text}", lambda: self.ask_server("budget").get(kind) == text)

    def fill(self, editor, field, text):
        self.windows[editor].fill(f"{field}:not([readonly])", text)

    def take_over(self, editor):
        press(self.windows[editor], "Take over")
        self.page.sees(STATUS, "Take this article from")
        press(self.page, "Take over")
        self.page.sees(f"{TITLE}:not([readonly])")


def test_three_editors_keep_their_paragraphs_and_publish_only_what_they_saw(loopback):
    recipe = Recipe(loopback)
    page, windows = recipe.page, recipe.windows
    recipe.fill("Ada", BODY, "One\n\nTwo\n\nThree")
    recipe.stores("text", "Budget", "One\n\nTwo\n\nThree")

    recipe.ask_server("status", b"502")
    press(page, "Publish")
    page.sees(STATUS, "may not have gone through: status 502")
    recipe.fill("Ada", TITLE, "Check with lawyer")
    recipe.fill("Ada", BODY, "One, by Ada\n\nTwo\n\nThree")
    assert page.texts("section button") == ["Save", "Publish"]
    page.photograph("recipe-unpublished")
    recipe.take_over("Grace")
    page.sees(STATUS, "Unsaved changes by Ada remain")
    recipe.ask_server("status", b"200")
    recipe.fill("Grace", TITLE, "Budget passes")
    recipe.fill("Grace", BODY, "One\n\nTwo\n\nThree, by Grace")
    recipe.stores("text", "Budget passes", "One\n\nTwo\n\nThree, by Grace")

    windows["Ada"].sees(BODY, "by Ada", "by Grace")
    page.sees(STATUS, "kept as a draft. Grace took this article over")
    page.photograph("recipe-lost")
    recipe.take_over("Ada")
    page.sees(STATUS, "Some of your changes conflict", "Check the rest")
    page.sees("[aria-label='Your draft']", "Check with lawyer")
    page.photograph("recipe-partial")
    assert "published" not in recipe.ask_server("budget")
    press(page, "Publish")
    recipe.stores("published", "Budget passes", "One, by Ada\n\nTwo\n\nThree, by Grace")
    windows["Linus"].sees(BODY, "by Ada", "by Grace")
    assert page.errors == []


def test_three_editors_autosave_merge_and_publish_with_the_recipe(loopback):
    recipe = Recipe(loopback)
    page, windows, machines = recipe.page, recipe.windows, recipe.machines
    ask_server, stores, fill = recipe.ask_server, recipe.stores, recipe.fill

    fill("Ada", TITLE, "Budget passes ")
    stores("text", "Budget passes", "")
    windows["Linus"].sees(TITLE, "Budget passes")
    assert windows["Ada"].texts(TITLE) == ["Budget passes "]
    fill("Ada", BODY, "The council voted.")
    press(page, "Publish")
    stores("published", "Budget passes", "The council voted.")

    ask_server("status", b"502")
    fill("Ada", BODY, "It was close.")
    page.sees(STATUS, "not saved: status 502")
    page.photograph("recipe-failed")
    recipe.take_over("Grace")
    ask_server("status", b"200")
    fill("Grace", TITLE, "Budget passes narrowly")
    windows["Ada"].sees(TITLE, "narrowly")
    press(page, "Ask")
    press(windows["Grace"], "Give")
    windows["Ada"].sees(f"{TITLE}:not([readonly])", "narrowly")
    page.sees(STATUS, "were merged")
    time.sleep(AUTOSAVE_SECONDS + 1)
    stores("text", "Budget passes narrowly", "The council voted.")
    page.photograph("recipe-merged")
    press(page, "Save")
    stores("text", "Budget passes narrowly", "It was close.")

    machines[2].stop_daemon()
    windows["Linus"].reload()
    page.sees(STATUS, "without a lock")
    fill("Linus", BODY, "It was close, by one vote.")
    press(page, "Publish")
    stores("published", "Budget passes narrowly", "It was close, by one vote.")
    page.photograph("recipe-unlocked")
    fill("Ada", BODY, "It was very close.")
    press(page, "Load the current version")
    page.sees(BODY, "by one vote")
    page.sees("[aria-label='Your draft']", "very close")
    page.photograph("recipe-conflict")
    assert page.errors == []
