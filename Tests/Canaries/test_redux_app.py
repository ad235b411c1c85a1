"""The list and the form that open ReduxApps.md, as they are written, with the example CMS's server."""

import os
import shutil
import subprocess

from canary import Canary, free_port, needs, needs_node, sees_listener
from harness import ROOT, start
from seats import SERVER
from test_example import Windows

PACKAGES = "/usr/share/nodejs"
PAGE = '<!doctype html><html lang="en"><div id="root"></div><script type="module" src="app.js"></script>'
CMS = """
import { request } from "./api.js";
export const cms = {
  load: (id) => request("GET", `/articles/${id}`),
  store: (id, text, { revision }) => request("PUT", `/articles/${id}`, { text, revision }),
};
"""


def build_app(folder):
    """The only change is the daemon's address: these daemons do not have the default port."""
    manual = (ROOT / "Sources/Documentation/integrator/ReduxApps.md").read_text()
    app = manual.split("```jsx\n")[1].split("```")[0]
    (folder / "node_modules").mkdir(parents=True)
    (folder / "node_modules/byline-redux").symlink_to(ROOT / "Sources/Web/redux")
    for name in (SERVER.name, "api.js"):
        shutil.copy(SERVER.with_name(name), folder)
    daemon = '{ local: (await (await fetch("/settings")).json()).daemon }'
    (folder / "app.jsx").write_text(app.replace("signIn()", f"signIn({daemon})"))
    (folder / "cms.js").write_text(CMS)
    (folder / "index.html").write_text(PAGE)
    options = ["--bundle", "--format=esm", "--jsx=automatic", "--outfile=app.js", "--log-level=error"]
    # Debian's other builds of Redux need Babel's runtime.
    options.append(f"--alias:redux={PACKAGES}/redux/dist/redux.js")
    environment = os.environ | {"NODE_PATH": PACKAGES}
    subprocess.run(["esbuild", "app.jsx", *options], cwd=folder, env=environment, check=True)


def offers(page, text, *labels):
    page.sees("#budget", text)
    page.until(f"the row offers {labels}", lambda: page.texts("#budget button") == list(labels))


@needs("/usr/bin/chromium", "/usr/bin/esbuild", f"{PACKAGES}/react-dom", f"{PACKAGES}/redux")
@needs_node()
class ListAndForm(Canary):
    def serve(self, machine, port):
        """Returns the link that signs the machine's editor in."""
        daemon, _, code = machine.byline("board")["url"].partition("/#code=")
        server = ["node", self.scratch / "app" / SERVER.name, self.scratch, f"{port}={daemon}"]
        start(server, stdout=subprocess.DEVNULL)
        sees_listener(port)
        return f"http://127.0.0.1:{port}/#byline={code}"

    def test_two_editors_hand_an_article_over_and_take_it_back(self):
        build_app(self.scratch / "app")
        ports = free_port(), free_port()
        origins = ",".join(f"http://127.0.0.1:{port}" for port in ports)
        machines = self.newsroom("Ada", "Grace", BYLINE_ALLOW_ORIGIN=origins)
        page = self.browse("about:blank")
        links = dict(zip(("Ada", "Grace"), map(self.serve, machines, ports), strict=True))
        windows = Windows(page, links, lambda _: offers(page, "Nobody is editing", "Edit"))

        windows["Ada"].click("#budget button", "Edit")
        windows["Ada"].fill("textarea:not([readonly])", "The council voted.")
        offers(windows["Grace"], "Ada is editing, with unsaved changes", "Ask", "Wait", "Take over")
        windows["Grace"].click("#budget button", "Ask")
        offers(windows["Ada"], "Grace asks for this article", "Give", "Decline")
        windows["Ada"].click("section button", "Save")
        windows["Ada"].sees("#budget", "You are editing.")
        windows["Ada"].click("#budget button", "Give")
        offers(windows["Grace"], "It is your turn", "Edit", "Stop waiting")
        windows["Ada"].sees("textarea[readonly]", "The council voted.")
        windows["Grace"].click("#budget button", "Edit")
        windows["Grace"].sees("textarea:not([readonly])", "The council voted.")
        windows["Grace"].fill("textarea", "It was close.")
        windows["Grace"].click("section button", "Save")
        windows["Grace"].sees("#budget", "You are editing.")

        windows["Ada"].run("() => { globalThis.confirm = () => true; }")
        windows["Ada"].click("#budget button", "Take over")
        windows["Ada"].sees("textarea:not([readonly])", "It was close.")
        offers(windows["Grace"], "Ada is editing", "Ask", "Wait", "Take over")
        windows["Grace"].sees("textarea[readonly]")
        windows["Ada"].click("section button", "Close")
        offers(windows["Grace"], "Nobody is editing", "Edit")

        windows["Ada"].run("() => { document.documentElement.lang = 'de'; }")
        windows["Grace"].click("#budget button", "Edit")
        # Ada has saved nothing, so this load has the revision of the form that lost the article.
        windows["Grace"].sees("textarea:not([readonly])", "It was close.")
        windows["Ada"].sees("#budget", "Grace bearbeitet ihn")
        machines[1].stop_daemon()
        windows["Grace"].sees("[role=alert]", "does not answer")
        windows["Grace"].sees("#ferry", "Byline cannot check who is editing")
        self.assertEqual(page.errors, [])
