"""Editors and a guest use Byline's pages in Chromium."""

import shutil
import socket
import urllib.parse

from canary import Canary, free_port, needs, only_with
from guests import let_go, sign_in
from harness import STORY, eventually, start
from page import row
from seats import CMS, write

REDUX = "/usr/share/nodejs/redux/dist/redux.js"


def sees_listener(port):
    def accepts():
        with socket.socket() as client:
            return client.connect_ex(("127.0.0.1", port)) == 0

    eventually(f"port {port} accepts connections", accepts)


@needs("/usr/bin/chromium")
class Browser(Canary):
    def tearDown(self):
        for page in self.pages:
            page.check(self.id())

    @needs("/usr/bin/xdg-open", "/usr/lib/python3/dist-packages/gi")
    def test_the_first_run_founds_a_newsroom_that_a_colleague_joins(self):
        # It imports gi, which the other tests do not need.
        import first_run

        class Desktop(first_run.Desktop):
            def command(self, *words):
                return [*only_with(self.environment), *words]

        machine = self.machine()
        # A browser is opened only on a desktop, so this names a display that does not exist.
        ada = Desktop(machine, machine.environment | {"DISPLAY": "", "WAYLAND_DISPLAY": "none"})
        ada.page = self.browse("about:blank")
        invitation, _ = first_run.found_in_browser(ada)
        ada.page.sees(row(first_run.ARTICLE))

        grace = self.machine(BYLINE_PEER=f"127.0.0.1:{ada.status()['port']}")
        joined = grace.run("join", "-", "--name", "Grace", "--json", input=invitation)
        self.assertEqual(joined.returncode, 0, joined)
        grace.start_daemon()
        ada.page.sees("[data-editor=Grace][data-here=true]")

    def test_the_board_shows_a_holder_and_hands_an_article_over(self):
        ada, grace = self.newsroom("Ada", "Grace")
        ada.watch_folder()
        page = self.browse(ada.byline("board")["url"])
        page.sees("[data-editor=Grace][data-here=true]")
        grace.byline("claim", STORY, "--wait")
        page.sees(row(STORY), "Grace")

        ada.byline("claim", "ferry", "--wait")
        grace.sees("Ada", article="ferry")
        grace.byline("ask", "ferry", "For the caption", "--within", "1h")
        page.sees(".card", "Grace", "For the caption")
        page.click(".card [data-verb=give]")
        grace.sees("Grace", article="ferry")
        page.sees(row("ferry"), "Grace")

    def open_cms(self, machine, port):
        """Serves a copy of the example that uses this machine's daemon instead of the usual port."""
        link = urllib.parse.urlsplit(machine.byline("board")["url"])
        board, code = f"http://127.0.0.1:{link.port}", link.fragment.removeprefix("code=")
        site = shutil.copytree(CMS, machine.scratch / "site")
        shutil.copy(REDUX, site)
        script = (site / "cms.js").read_text()
        self.assertIn("signIn({", script)
        (site / "cms.js").write_text(script.replace("signIn({", f'signIn({{ local: "{board}",'))
        start([*machine.launcher(), "node", CMS / "server.mjs", str(port), site, self.scratch])
        sees_listener(port)
        page = self.browse(f"http://127.0.0.1:{port}/#{code}")
        page.sees("#status", "live")
        return page

    @needs("/usr/bin/node", REDUX)
    def test_the_redux_example_locks_saves_and_shares_an_action(self):
        ports = [free_port(), free_port()]
        origins = ",".join(f"http://127.0.0.1:{port}" for port in ports)
        ada, grace = map(self.open_cms, self.newsroom("Ada", "Grace", BYLINE_ALLOW_ORIGIN=origins), ports)
        ada.click("#budget .edit")
        write(ada, "The council voted.")
        grace.sees("#budget em", "Ada edits it, with unsaved changes")
        grace.sees("#budget .edit:disabled")
        ada.click("#save")
        self.machines[1].sees("Ada", "saved", article="budget")
        ada.click("#close")
        grace.click("#budget .edit")
        grace.sees("textarea", "The council voted.")
        grace.click("#mayor .flag")
        ada.sees("#mayor .flag", "Flagged by Grace")

    def test_a_guest_signs_in_claims_and_releases(self):
        ada, grace = self.newsroom("Ada", "Grace")
        ada.watch_folder()
        port = free_port()
        ada.byline("seats", "enable", "--listen", f"127.0.0.1:{port}", "--url", f"https://127.0.0.1:{port}")
        sees_listener(port)
        mia = self.browse(ada.byline("seats", "add", "Mia")["url"])
        # The browser does not know the gateway's own certificate.
        mia.click("#details-button")
        mia.click("#proceed-link")
        sign_in(mia)
        mia.click(f"{row(STORY)} [data-verb=claim]")
        grace.sees("Mia", "possiblyUnsaved")
        self.assertEqual(grace.run("claim", STORY).returncode, 3)
        mia.click(f"{row(STORY)} [data-verb=release]")
        let_go(mia, "unchanged")
        grace.sees_free()
