"""How a guest gets in and stays in, and what her host's administrator is told when she cannot."""

import json
import os
import re
import subprocess

import pytest
from guests import (
    GATEWAY,
    GUEST_HOST,
    LAB,
    Phone,
    claim,
    enable_seats,
    invite_mia,
    link_for,
    needs_guest_tools,
    seats_of,
    sign_in,
    sign_out,
)
from harness import STORY, steadily
from kit import eventually, lab
from page import row
from seats import SITE, serve_cms

pytestmark = [needs_guest_tools, pytest.mark.lab(hosts=3)]

WRONG_CLOCK = """(hours) => {
  const now = Date.now;
  globalThis.Date = class extends Date {
    constructor(...values) { super(...(values.length ? values : [Date.now()])); }
    static now = () => now() + hours * 3600000;
  };
}"""
FOREIGN_ERRORS = """() => {
  setTimeout(() => { throw new Error("an extension failed"); });
  Promise.reject(new Error("an extension failed"));
  dispatchEvent(new ErrorEvent("error", { message: "Script error." }));
}"""


def on_host(number, *command):
    return subprocess.run([LAB, "exec", str(number), *command], text=True, capture_output=True, timeout=90)


def curl(url, *options, shown="%{http_code}"):
    return on_host(GUEST_HOST, "curl", "-sko", os.devnull, "--write-out", shown, url, *options).stdout


def token_of(page):
    return page.run('async () => (await import("./connection.js")).kept()')


def status_with(token):
    return curl(f"{GATEWAY}/v1/locks", "--header", f"Authorization: Bearer {token}")


def test_a_link_works_only_once_the_guest_presses_its_button_and_she_can_sign_out(ada, grace):
    ada.watch_folder()
    enable_seats(ada)
    mias, noahs = link_for("Mia", ada), link_for("Noah", ada)
    phone = Phone(mias, ada.scratch / "phone")
    phone.sees("[data-verb=sign-in]", "Sign in as Mia")
    phone.check("guest-sign-in")
    assert not token_of(phone)
    phone.new_tab(mias)
    sign_in(phone)
    phone.sees("#account", "Mia", "Sign out")
    phone.check("guest-signed-in")
    token = token_of(phone)

    # Noah has used his link elsewhere, and opens it again in her browser.
    assert curl(f"{GATEWAY}/v1/board/token", "--json", json.dumps({"code": noahs.split("=")[1]})) == "200"
    phone.new_tab(noahs)
    phone.sees("#gate", "has been used", "signed in as Mia")
    assert not phone.texts(row(STORY))
    phone.check("guest-used-link")

    phone.click("[data-verb=continue]")
    phone.sees(row(STORY))
    assert status_with(token) == "200"
    with phone.second_tab(GATEWAY):
        sign_out(phone)
    assert status_with(token) == "401" and not token_of(phone)
    phone.sees("#gate", "You are not signed in")

    phone.new_tab(ada.byline("seats", "link", "Noah")["url"])
    sign_in(phone, "Noah")
    for removal in (["seats", "remove"], ["remove"]):
        assert ada.run(*removal, "Mia", "--yes").returncode == 0
        grace.sees_free()
        phone.new_tab(link_for("Mia", ada))
        sign_in(phone)
        claim(phone, STORY)
        grace.sees("Mia")


def open_cms(page):
    """Returns the token with which the CMS is signed in."""
    page.new_tab(SITE)
    page.sees("body > #status", "live")
    return page.value("JSON.parse(localStorage.getItem('byline-credentials')).token")


def sign_out_offline(page):
    page.reopen()
    lab("cable", GUEST_HOST, "down")
    page.click("[data-verb=sign-out]")
    page.click("dialog [type=submit]")
    page.sees("#gate", "Signing out is not finished")
    assert not page.texts("dialog") and not token_of(page)


def test_a_sign_out_that_cannot_reach_the_gateway_is_finished_later(ada, grace):
    serve_cms(ada, grace)
    phone = Phone(link_for("Mia", ada), ada.scratch / "phone")
    sign_in(phone)
    token = open_cms(phone)
    sign_out_offline(phone)
    phone.check("guest-sign-out-unfinished")

    # Mia closes the page, and Noah opens his link in the same browser.
    phone.new_tab("about:blank")
    lab("cable", GUEST_HOST, "up")
    eventually("the CMS is still signed in", lambda: status_with(token) == "200")
    phone.new_tab(link_for("Noah", ada))
    phone.sees("[data-verb=sign-in]", "Sign in as Noah")
    assert status_with(token) == "401"
    sign_in(phone, "Noah")
    token = open_cms(phone)
    phone.click("#mayor .edit")
    grace.sees("Noah", article="mayor")

    # Noah leaves the page open.
    sign_out_offline(phone)
    lab("cable", GUEST_HOST, "up")
    eventually("the CMS is signed out", lambda: status_with(token) == "401", 60)
    phone.sees("#gate", "You are not signed in")


def test_a_new_link_signs_the_earlier_guest_out_even_if_that_guest_was_removed(ada):
    ada.watch_folder()
    phone = invite_mia(ada)
    token = token_of(phone)
    phone.new_tab(link_for("Noah", ada))
    sign_in(phone, "Noah")
    assert status_with(token) == "401"

    assert ada.run("seats", "remove", "Noah", "--yes").returncode == 0
    phone.new_tab(ada.byline("seats", "link", "Mia")["url"])
    sign_in(phone)
    assert not phone.value("Object.keys(localStorage).filter((key) => key.includes('sign-out'))")


def with_wrong_clock(mia, grace, hours):
    mia.new_tab("about:blank")
    mia.call("Page.enable")
    mia.call("Page.addScriptToEvaluateOnNewDocument", source=f"({WRONG_CLOCK})({hours})")
    mia.call("Page.navigate", url=GATEWAY)
    assert re.search(r"since \d\d?:\d\d", mia.sees(row(STORY), "since"))
    for times in (1, 2):
        with mia.in_background():
            grace.byline("ask", STORY, "For the caption", "--within", "10m")
            mia.is_notified("For the caption", times)
        mia.sees(".card", "Grace would like")
        grace.byline("unwait", STORY)
        mia.sees_no(".card [data-verb=give]")
    grace.byline("take", STORY, "--yes", "--now")
    mia.click(".card [data-verb=undo]")
    grace.sees("Mia", "possiblyUnsaved")


def test_a_guests_board_works_despite_a_wrong_clock_and_errors_in_other_scripts(ada, grace):
    ada.watch_folder()
    mia = invite_mia(ada)
    mia.run(FOREIGN_ERRORS)
    steadily("the board stays", lambda: mia.texts(row(STORY)) and not mia.texts("#gate"), 1)
    claim(mia, STORY)
    mia.allow_notifications()
    for hours in (30, -30):
        with_wrong_clock(mia, grace, hours)


def certificate_for(name, host, days=365):
    """Returns the options of `seats enable`."""
    certificate, key = host.scratch / "desk.pem", host.scratch / "desk.key"
    request = f"openssl req -x509 -newkey rsa:2048 -nodes -days {days} -subj /CN=Desk"
    request += f" -addext subjectAltName=DNS:{name}"
    subprocess.run([*request.split(), "-out", certificate, "-keyout", key], check=True, capture_output=True)
    return ["--certificate", certificate, "--key", key]


def is_warned(host, *parts):
    (warning,) = eventually(f"a warning has {parts}", lambda: seats_of(host).get("warnings"))
    assert all(part in warning for part in parts), warning
    for command in (["seats", "list"], ["doctor"]):
        result = on_host(host.number, "byline", *command)
        text = " ".join((result.stdout + result.stderr).split())
        assert all(part in text for part in parts), result


def redirecting(ada):
    for options in ([], ["--header", "Host: other.example"]):
        assert curl("http://10.77.0.1:7958/", *options, shown="%{redirect_url}") == f"{GATEWAY}/"
    sign_in(Phone(link_for("Mia", ada).replace("https:", "http:"), ada.scratch / "phone"))


def using_a_wildcard(ada):
    wildcard = certificate_for("*.office.example", ada)
    refused = ada.run("seats", "enable", *wildcard)
    assert refused.returncode != 0 and "--url" in refused.stderr, refused
    ada.byline("seats", "enable", *wildcard, "--url", "https://desk.office.example:7958")
    assert not seats_of(ada).get("warnings")
    ada.byline("seats", "enable", *wildcard, "--url", "https://a.desk.office.example:7958")
    is_warned(ada, "certificate", "a.desk.office.example", "--url")
    ending = certificate_for("*.office.example", ada, days=20)
    ada.byline("seats", "enable", *ending, "--url", "https://desk.office.example:7958")
    is_warned(ada, "certificate", "ends")


def moving(ada):
    assert ada.byline("seats", "enable", "--listen", "7958")["url"] == GATEWAY
    assert not seats_of(ada).get("warnings")
    for verb, address in (("del", "10.77.0.1/24"), ("add", "10.77.0.41/24")):
        on_host(ada.number, "ip", "address", verb, address, "dev", "eth0").check_returncode()
    is_warned(ada, "10.77.0.1", "seats enable")
    ada.byline("seats", "enable", "--url", "https://10.77.0.41:7958")
    assert not seats_of(ada).get("warnings") and curl("https://10.77.0.41:7958") == "200"


def test_a_link_with_a_wrong_address_is_redirected_or_reported_to_the_host(ada):
    enable_seats(ada)
    for step in (redirecting, using_a_wildcard, moving):
        step(ada)
