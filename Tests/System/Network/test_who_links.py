"""`byline who --links` and the board's Network section, with real faults."""

import re

from harness import steadily
from kit import ROOT, NotYet, eventually
from page import Page
from tools import needs

NEW_REPORTS = """() => {
  const asked = performance.getEntriesByType("resource");
  performance.clearResourceTimings();
  return asked.filter(({ name }) => name.endsWith("/v1/links/report")).length;
}"""


def sees_table(host, *rows):
    """Waits until the table has these rows, which change at different times, and returns the output."""
    def probe():
        output = host.output("who", "--links")
        plain = re.sub(r" \(you\)|, \d+% lost", "", output).replace("lossy", "multicast")
        lines = [line for line in plain.splitlines() if line][1:4]
        if tuple(" ".join(line.split()[3:]) for line in lines) != rows:
            raise NotYet(output)
        return output

    return eventually(f"the rows are {rows}", probe, 30)


def test_who_shows_multicast_one_way_hearing_relays_tcp_and_a_gone_member(lab):
    ada, _, linus = lab.newsroom("Ada", "Grace", "Linus")
    sees_table(ada, "- multicast multicast", "multicast - multicast", "multicast multicast -")
    assert [len(member["hears"]) for member in ada.byline("who", "--links")] == [2, 2, 2]

    lab("block", 2, 3)
    one_way = sees_table(ada, "- multicast multicast", "multicast - multicast", "multicast relayed -")
    assert "One-way hearing: nothing arrives directly from Grace to" in one_way
    assert "TCP connections fail" not in one_way, "one fault, one sentence"
    assert one_way.endswith("Run `byline doctor` to find the cause.\n")

    lab("pair-block", 2, 3)
    lab("multicast", "off")
    hub = sees_table(ada, "- TCP TCP", "TCP - relayed", "TCP relayed -")
    assert "That is normal over a VPN. On one network, run" in hub

    linus.stop_daemon()
    assert "Linus: offline" in sees_table(ada, "- TCP offline", "TCP - offline", "unknown unknown -")


def assert_silent(page, when):
    """No request comes for more than two periods, except for one that was under way."""
    counts = []

    def probe():
        counts.append(page.run(NEW_REPORTS))
        return sum(counts) <= 1

    page.run(NEW_REPORTS)
    steadily(f"the page does not ask {when}", probe, 5)


def set_window(page, state):
    # A page with emulated focus always counts as visible.
    page.call("Emulation.setFocusEmulationEnabled", enabled=state != "minimized")
    window = page.call("Browser.getWindowForTarget", targetId=page.target)["windowId"]
    page.call("Browser.setWindowBounds", windowId=window, bounds={"windowState": state})


@needs("chromium")
def test_the_board_shows_the_paths_and_asks_for_them_only_while_they_can_be_seen(lab):
    def finds(words):
        return words in page.inner_text("#link-findings")

    ada, _, _ = lab.newsroom("Ada", "Grace", "Linus")
    page = Page.on(ada, "about:blank")
    page.go(ada.output("board", "--print").split()[-1])
    page.seconds = 10
    page.until("the board is live", page.shows_live_board)
    page.click("#details > summary")
    assert page.run(NEW_REPORTS) == 0
    page.click("#links summary")
    paths = "#links td:is([data-path=multicast], [data-path=lossy])"
    page.until("all paths are multicast", lambda: page.number_of(paths) == 6, 30)

    def shows_fault():
        cell = "#links tr:nth-child(3) td:nth-child(3)"
        return finds("directly from Grace to Linus") and page.inner_text(cell) == "relayed"

    lab("block", 2, 3)
    page.until("the fault appears by itself", shows_fault, 30)
    assert not finds("byline doctor")
    assert "only through other members" in page.inner_text("#link-legend")
    if any((ROOT / ".build/python/lib").rglob("axe.min.js")):
        assert page.violations() == []

    set_window(page, "minimized")
    assert_silent(page, "while the tab is hidden")
    set_window(page, "normal")
    page.until("the visible tab asks again", lambda: page.run(NEW_REPORTS))
    assert page.messages() == []

    ada.stop_daemon()
    page.until("old paths go", lambda: finds("does not answer") and page.number_of("#links table") == 0, 15)
    ada.start_daemon()
    page.until("the paths return", lambda: page.number_of("#links table") == 1, 15)
    page.click("#links summary")
    assert_silent(page, "while the section is closed")
