"""The example CMS with the real Redux, and a React page, in browsers on separate hosts."""

import shutil
import time

import pytest
from forms import download
from kit import eventually
from seats import CMS, SERVER, SITE
from timed_page import TimedPage, board_link
from tools import REDUX, needs

pytestmark = needs("chromium")

EDITING, LOST = "#page[data-state=editing]", "#page[data-state=lost]"
REACT = [f"/usr/share/nodejs/{name}/umd/{name}.development.js" for name in ("react", "react-dom")]


class Example(TimedPage):
    @classmethod
    def live(cls, host, profile="browser"):
        page = cls.at(host, signed_in(host, SITE + "/"), profile)
        page.reads({"#status": "live"}, 8)
        return page

    def reads(self, texts, seconds=None):
        """Waits until each selector has exactly its text."""
        self.until(texts, lambda: {one: self.inner_text(one) for one in texts} == texts, seconds)

    def write(self, text):
        # The field is read-only until the page has seen its claim, and would drop the keys.
        self.has(EDITING)
        self.fill("textarea", text)
        assert self.texts("textarea") == [text]


def signed_in(host, url):
    eventually("the site is served", lambda: download(host, SITE))
    return f"{url}#byline={board_link(host).split('=')[1]}"


@pytest.fixture
def hosts(lab):
    """Ada's and Grace's. Both serve the example CMS, from one store."""
    hosts = lab.up(2)
    lab.found("Ada", "Grace")
    for host in hosts:
        host.launch_daemon("--allow-origin", SITE)
    lab.meet()
    for host in hosts:
        host.spawn("site", "node", SERVER, lab.scratch / "store", "9000")
    return hosts


@needs(REDUX)
def test_a_cms_marks_what_colleagues_edit_and_shares_what_its_pages_emit(hosts):
    flags = {"#budget .flag": "Flagged by Ada", "#mayor .flag": "Flagged by Grace"}
    grace, ada = Example.live(hosts[1]), Example.live(hosts[0])
    ada.click("#budget .edit")
    grace.reads({"#budget [state]": "Ada is editing"})
    ada.has(EDITING)
    ada.click("#budget .flag")
    grace.click("#mayor .flag")
    for page in (ada, grace):
        page.reads(flags)

    ada.write("my text")
    assert hosts[1].answer("take", "budget", "--yes")["outcome"] == "held"
    ada.until("Ada reads on", lambda: ada.number_of(LOST) == ada.number_of("textarea:read-only") == 1)
    ada.click("#close")
    ada.click("#weather .edit")
    grace.has("#weather [state=locked]")
    killed = time.monotonic()
    # This ends the page's process, as when a machine runs out of memory.
    ada.send("Page.navigate", url="chrome://kill")
    grace.has("#weather [state=locked]", 0, seconds=15)
    assert time.monotonic() - killed > 8, "a page may be reloaded"
    ada.close()

    Example.live(hosts[0], "later").reads(flags)


@needs(REDUX)
def test_after_a_take_over_in_mid_sentence_the_new_holder_loads_that_sentence(hosts):
    ada, grace = map(Example.live, hosts)
    ada.click("#budget .edit")
    ada.write("The council voted to")
    grace.reads({"#budget [state]": "Ada is editing, with unsaved changes"})
    for button in ("#budget .edit", "#bar [data-verb=take]", "#bar [data-verb=takeNow]"):
        grace.click(button)
    grace.until("Grace edits, and Ada reads", lambda: grace.number_of(EDITING) == ada.number_of(LOST) == 1, 8)
    assert grace.run("() => document.querySelector('#bar p').textContent") == "Ada saved it."
    assert ada.texts("textarea") == grace.texts("textarea") == ["The council voted to"]


@needs(*REACT)
def test_a_react_component_shows_what_a_colleague_is_editing(lab):
    ada, grace = lab.up(2)
    lab.found("Ada", "Grace")
    ada.launch_daemon("--allow-origin", SITE)
    grace.launch_daemon()
    lab.meet()
    site = shutil.copytree(CMS, ada.scratch / "site")
    for library in REACT:
        shutil.copy(library, site)
    ada.spawn("site", "python3", "-m", "http.server", "-b", "127.0.0.1", "-d", site, "9000")
    page = TimedPage.at(ada, signed_in(ada, f"{SITE}/react.html"))
    page.has("#opinion:enabled", seconds=8)
    assert grace.answer("claim", "opinion")["outcome"] == "held"
    page.has("#opinion:disabled")
    assert grace.answer("release", "opinion")["outcome"] == "released"
    page.has("#opinion:enabled")
