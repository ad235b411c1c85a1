"""The board in Debian's Firefox, controlled without a separate driver program."""

from kit import ROOT, eventually
from timed_page import board_link
from tools import needs

DRIVER = ["/usr/bin/python3", "-B", ROOT / "Tests/System/Web/firefox.py", "9222"]
FIND = """(text) => {
  document.querySelector("#find").value = text;
  document.querySelector("#find").dispatchEvent(new Event("input"));
}"""


@needs("firefox-esr", "/usr/lib/python3/dist-packages/websockets")
def test_the_board_shows_colleagues_claims_and_makes_claims_in_firefox(lab):
    def text(selector):
        script = "(one) => document.querySelector(one)?.innerText ?? ''"
        return ada.attempt(*DRIVER, "run", script, selector).stdout.strip("\n")

    ada, grace = lab.newsroom("Ada", "Grace")
    options = ["--headless", "--no-remote", "--profile", ada.scratch, "--remote-debugging-port=9222"]
    ada.spawn("firefox", "env", f"HOME={ada.scratch}", "firefox-esr", *options, "about:blank")
    link = board_link(ada)
    eventually("Firefox goes to the board", lambda: ada.attempt(*DRIVER, "open", link).returncode == 0, 30)
    eventually("the board is live", lambda: text("#newsroom") == "The Daily Example")
    grace.output("claim", "front-page")
    eventually("a colleague's claim appears", lambda: "Grace" in text("#rows"))
    ada.execute(*DRIVER, "run", FIND, "budget")
    eventually("it offers a reservation", lambda: "budget" in text("#reserve:not([hidden])"))
    for button in ("#reserve", "dialog [type=submit]"):
        ada.execute(*DRIVER, "run", "(one) => document.querySelector(one).click()", button)
    assert lab.agree_on_lock("budget", 5)["holder"]["editor"] == "Ada"
