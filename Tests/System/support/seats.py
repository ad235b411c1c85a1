"""The example CMS, as editors and guests use it."""

import os
import subprocess

from guests import GATEWAY, GUEST_HOST, LAB, enable_seats
from kit import ROOT, eventually, start

CMS = ROOT / "Tests/System/Web/cms"
SERVER = ROOT / "Sources/Web/example/server.mjs"
BAR = "byline-lock >>>"
SITE = "http://127.0.0.1:9000"
LEAD = "Articles/lead.docx"


def serve_cms(ada, grace):
    """Starts the example CMS for Grace and the guests, and the gateway. Returns the CMS's store."""
    for machine in (ada, grace):
        machine.stop_daemon()
        machine.start_daemon(BYLINE_ALLOW_ORIGIN=SITE)
    store = ada.scratch / "store"
    for host in (str(grace.number), GUEST_HOST):
        start([LAB, "exec", host, "env", f"GATEWAY={GATEWAY}", "node", SERVER, store, "9000"])
        probe = [LAB, "exec", host, "curl", "-sfo", os.devnull, SITE]
        eventually("the CMS is served", lambda probe=probe: subprocess.run(probe).returncode == 0)
    for machine in (ada, grace):
        eventually("they meet", lambda one=machine: one.byline("status")["connectivity"] == "connected")
    enable_seats(ada)
    return store


def append(page, text):
    page.click("textarea")
    page.run("() => document.activeElement.setSelectionRange(1000, 1000)")
    page.paste(text)


def write(page, text):
    page.sees("#page[data-state=editing]")
    append(page, text)
