"""The pages in redux/pages, served on Ada's host. Tests drive them through their global `app`."""

import json
from urllib.parse import urlencode

import pytest
from firefox import Firefox, needs_firefox
from forms import SITE, download
from kit import ROOT, eventually
from page import OPTIONS, Page
from tools import REDUX, needs

needs_site = needs("node", REDUX)
needs_widgets = needs(
    ".build/django/packages", "/usr/share/javascript/codemirror", "/usr/share/javascript/bootstrap5"
)
in_both_browsers = pytest.mark.parametrize("browser", [
    pytest.param(Page, marks=needs("chromium"), id="Chromium"), pytest.param(Firefox, marks=needs_firefox)
])
# Returns the middle of an element, even of a locked one. "HOST >>> INNER" also reaches into a frame.
MIDDLE = """(selector) => {
  let [root, found, left, top] = [document, null, 0, 0];
  const frames = [];
  for (const part of selector.split(" >>> ")) {
    if (found?.contentDocument) frames.push(found);
    found = root?.querySelector(part);
    if (!found) return false;
    root = found.shadowRoot ?? found.contentDocument;
  }
  found.scrollIntoView({ block: "nearest", behavior: "instant" });
  const boxes = frames.map((frame) => frame.getBoundingClientRect());
  for (const { x, y } of boxes) [left, top] = [left + x, top + y];
  const { x, y, width, height } = found.getBoundingClientRect();
  return width > 0 && { x: Math.round(left + x + width / 2), y: Math.round(top + y + height / 2) };
}"""


class Site:
    """A newsroom of two, and Ada's browser. Her daemon allows the site, and also `origins`."""

    def __init__(self, lab, browser=Page, origins=(), options=""):
        self.ada, self.grace = ada, grace = lab.up(2)
        lab.found("Ada", "Grace")
        ada.settings = {"BYLINE_ALLOW_ORIGIN": ",".join((SITE, *origins))}
        lab.start()
        eventually("she is connected", lambda: ada.status()["connectivity"] == "connected", 20)
        code = json.dumps({"code": ada.post("board/links")["url"].split("=")[1]})
        answer = ada.execute("curl", "-sf", "--json", code, "127.0.0.1:7948/v1/board/token")
        self.token = json.loads(answer)["token"]
        ada.spawn("site", "node", ROOT / "Tests/System/Web/redux/site.mjs", cwd=ROOT)
        eventually("the site is served", lambda: download(ada, f"{SITE}/other.html"))
        settings = {"options": f"{OPTIONS} {options}", "locator": MIDDLE, "seconds": 20}
        self.browser = type(browser.__name__, (browser,), settings).on(ada, "about:blank")

    def url(self, page="tab.html", origin=SITE, **query):
        return f"{origin}/{page}?{urlencode({'token': self.token, **query})}"

    def open(self, *page, **query):
        """With `article`, tab.html opens that while it loads."""
        return self.browser.open(self.url(*page, **query))

    def live_tab(self, **query):
        tab = self.open(**query)
        tab.reaches("app.status() === 'live'")
        return tab

    def has_no_errors(self):
        self.browser.run("() => {}")
        assert self.browser.errors == []

    # What Grace does and sees.

    def ask(self, verb, article, **body):
        return self.grace.post(f"locks/{article}/{verb}", **body)

    def take(self, article):
        self.sees_hers(article)
        return self.ask("take", article, confirmed=True)

    def sees_hers(self, article):
        eventually(f"Ada holds {article}", lambda: self.grace.holder(article) == "Ada")

    def changes(self, article):
        return ((self.grace.lock(article) or {}).get("changes") or {}).get("state")

    def sees_unsaved(self, article):
        eventually(f"{article} is unsaved", lambda: self.changes(article) == "unsaved")
