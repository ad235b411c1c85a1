"""The list and the form of integrator/README.md, as they are written, with the example CMS's server."""

import os
import shutil
import subprocess

from kit import ROOT, start
from loopback import free_port, sees_listener
from seats import SERVER
from stay import Windows
from tools import needs, node_18

PACKAGES = "/usr/share/nodejs"
PAGE = '<!doctype html><html lang="en"><div id="root"></div><script type="module" src="app.js"></script>'
MANUAL = ROOT / "Sources/Documentation/integrator/README.md"
TEXT, DRAFT = "textarea:not([aria-label])", "textarea[aria-label]"
EDITABLE = f"{TEXT}:not([readonly])"


def build_app(folder):
    """Uses the packed module. The only change is the daemon's address, which lacks the default port."""
    app, cms = (MANUAL.read_text().split(f"```{kind}\n")[1].split("```")[0] for kind in ("jsx", "js"))
    (package := folder / "node_modules/byline-redux").mkdir(parents=True)
    subprocess.run([ROOT / "scripts/package.d/npm-tarball", folder / "module.tgz"], check=True)
    subprocess.run(["tar", "-xf", folder / "module.tgz", "--strip-components=1", "-C", package], check=True)
    shutil.copy(SERVER, folder)
    daemon = '{ local: (await (await fetch("/settings")).json()).daemon }'
    login = "const login = { id: sessionStorage.login ?? 1 };\n"
    (folder / "app.jsx").write_text(login + app.replace("setUpByline()", f"setUpByline({daemon})"))
    (folder / "cms.js").write_text(cms)
    (folder / "index.html").write_text(PAGE)
    options = ["--bundle", "--format=esm", "--jsx=automatic", "--outfile=app.js", "--log-level=error"]
    environment = os.environ | {"NODE_PATH": PACKAGES}
    subprocess.run(["esbuild", "app.jsx", *options], cwd=folder, env=environment, check=True)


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


@needs("chromium", "esbuild", f"{PACKAGES}/react-dom", f"{PACKAGES}/redux", node_18)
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
