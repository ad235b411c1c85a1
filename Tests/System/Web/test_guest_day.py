"""Mia's day in WebKit, the engine of Safari, on the board and in the example CMS."""

import json
import os

import pytest
from guest_shares import dismiss_alert, open_in_word, save_over, watch_share
from guests import (
    GATEWAY,
    GUEST_HOST,
    LAB,
    claim,
    let_go,
    link_for,
    needs_guest_tools,
    release,
    sign_in,
    sign_out,
)
from harness import STORY
from page import row
from screen import Screen
from seats import LEAD, SITE, serve_cms, write
from tools import needs
from webkit import WebKit

pytestmark = [needs_guest_tools, needs("WebKitWebDriver"), pytest.mark.lab(hosts=3)]


def giving(mia, ada, grace):
    claim(mia, STORY)
    grace.sees("Mia", "possiblyUnsaved")
    grace.byline("ask", STORY, "For the caption", "--within", "1h")
    request = mia.sees(".card", "Grace would like")
    assert "Grace would like" in mia.texts(".card")[0], f"advice comes before {request}"
    mia.photograph("webkit-request")
    mia.click(".card [data-verb=give]")
    mia.sees("dialog [value=saved]")
    background = mia.run('() => getComputedStyle(document.querySelector("dialog[open]")).backgroundColor')
    assert background.startswith("rgb("), f"the dialog is transparent: {background}"
    mia.photograph("webkit-give")
    let_go(mia, "saved")
    assert grace.sees("Grace")["handover"]["state"] == "saved"


def waiting(mia, ada, grace):
    mia.choose(STORY, "wait")
    mia.sees(row(STORY), "you are next")
    grace.byline("release", STORY)
    grace.sees("Mia", "possiblyUnsaved")


def writing_in_the_cms(mia, ada, grace):
    mia.visit(SITE)
    mia.sees("body > #status", "live")
    mia.click("#mayor .edit")
    write(mia, "the mayor said")
    grace.sees("Mia", "unsaved", article="mayor")
    assert grace.byline("take", "mayor", "--yes")["lock"]["handover"]["state"] == "saved"
    mia.sees("#page[data-state=lost]")


def finding_her_file_overwritten(mia, ada, grace):
    save_over(ada, "story.md")
    mia.visit(GATEWAY)
    mia.click(".card [data-verb=undo] + [data-verb=seen]")
    mia.sees_no(".card [data-verb=undo]")
    mia.sees(".card", "story.md", "may")
    mia.photograph("webkit-overwritten")
    dismiss_alert(mia, "story.md")
    release(mia, STORY, "unchanged")


def working_in_word(mia, ada, grace):
    owner_file = open_in_word(ada.folder, "~$lead.docx", "Mia")
    mia.sees(row(LEAD), "open in Word", "I opened it")
    claim(mia, LEAD)
    owner_file.unlink()
    release(mia, LEAD, "saved")
    grace.sees_free(LEAD)


def test_a_guest_works_for_a_day_in_webkit(ada, grace):
    store = serve_cms(ada, grace)
    watch_share(ada, grace, "lead.docx")
    lab = {name: os.environ[name] for name in ("LAB_NAME", "BYLINE_BIN", "PATH")}
    with Screen(ada.scratch / "mac", lab) as screen:
        mia = WebKit(screen, [LAB, "exec", GUEST_HOST])
        mia.resize(390, 780)
        mia.visit(link_for("Mia", ada))
        sign_in(mia)
        for step in (giving, waiting, writing_in_the_cms, finding_her_file_overwritten, working_in_word):
            step(mia, ada, grace)
        sign_out(mia)
    assert json.loads((store / "mayor.json").read_text())["text"] == "the mayor said"
