"""Editors and a guest use Byline's pages in Chromium."""

from canary import Canary, free_port, needs, only_with, sees_listener
from guests import let_go, sign_in
from harness import STORY
from page import row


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

    def test_a_browser_that_blocks_site_data_is_told_so_and_the_link_stays_valid(self):
        (ada,) = self.newsroom("Ada")
        link = ada.byline("board")["url"]
        page = self.browse(link, {"profile": {"default_content_setting_values": {"cookies": 2}}})
        page.sees("#gate", "blocks site data")
        page.sees_no("#status")
        # The page stops itself with an exception.
        page.errors.clear()
        self.browse(link).sees("#newsroom", "The Daily Example")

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
