"""Editors use Byline's elements in Chromium, in the example CMS with another form."""

import json
import shutil
import subprocess
import sys
import urllib.parse

import pytest
from kit import ROOT, start
from loopback import free_port, sees_listener
from seats import BAR, CMS, append
from tools import REDUX, needs, node_18

pytestmark = [needs("chromium", REDUX, node_18), pytest.mark.usefixtures("no_page_errors")]
POLICY = """<meta http-equiv="Content-Security-Policy" content="connect-src 'self'">"""


def write(page, text):
    page.sees("byline-lock[state=editing]")
    append(page, text)


def serve(machine, port):
    """Serves a copy of the example that uses this machine's daemon, and returns that daemon's address."""
    daemon = machine.byline("status")["board"]["url"].rstrip("/")
    site = shutil.copytree(ROOT / "Sources/Web", machine.scratch / "web") / "example"
    shutil.copy(CMS / "element-editor.js", site / "editor.js")
    app = site / "app.js"
    app.write_text(app.read_text().replace("accept:", "onYield: () => editor.save(), accept:"))
    server = ["node", site / "server.mjs", machine.scratch.parent, f"{port}={daemon}"]
    start([*machine.launcher(), *server], stdout=subprocess.DEVNULL)
    sees_listener(port)
    return daemon


def open_cms(loopback, machine, port):
    serve(machine, port)
    code = urllib.parse.urlsplit(machine.byline("board")["url"]).fragment.removeprefix("code=")
    page = loopback.browse(f"http://127.0.0.1:{port}/#byline={code}")
    page.sees("#status", "live")
    return page


def test_two_editors_ask_wait_and_take_over_without_losing_text(loopback):
    ports = [free_port(), free_port()]
    origins = ",".join(f"http://127.0.0.1:{port}" for port in ports)
    machines = loopback.newsroom("<b>Ada</b>", "Grace", BYLINE_ALLOW_ORIGIN=origins)
    ada, grace = (open_cms(loopback, *pair) for pair in zip(machines, ports, strict=True))
    grace.click("#mayor .flag")
    ada.sees("#mayor .flag", "Flagged by Grace")
    ada.click("#budget .edit")
    write(ada, "The council voted.")
    grace.sees("#budget [state]", "<b>Ada</b> is editing, with unsaved changes")
    grace.click("#budget .edit")
    grace.sees(f"{BAR} p", "<b>Ada</b> is editing this article")
    grace.sees("byline-lock textarea:read-only")
    grace.photograph("cms-locked")

    grace.click(f"{BAR} [data-verb=ask]")
    ada.sees(f"{BAR} p", "Grace asks for this article")
    ada.photograph("cms-asked")
    ada.click(f"{BAR} [data-verb=give]")
    grace.sees("byline-lock[state=editing] textarea", "The council voted.")
    machines[1].sees("Grace", article="budget")

    ada.sees(f"{BAR} p", "You no longer hold this article", "Grace")
    take_over_by_keyboard(ada)
    write(ada, " Twice.")
    lose_unsaved_text(ada, machines[1])


def test_typing_in_a_nested_element_changes_only_the_inner_article(loopback):
    port = free_port()
    (ada,) = loopback.newsroom("Ada", BYLINE_ALLOW_ORIGIN=f"http://127.0.0.1:{port}")
    page = open_cms(loopback, ada, port)
    page.click("#budget .edit")
    page.sees("byline-lock[state=editing]")
    fields = {"mayor": "<input>", "ferry": "<iframe srcdoc='<body contenteditable>'></iframe>"}
    add = "(markup) => document.querySelector('byline-lock').insertAdjacentHTML('beforeend', markup)"
    for article, field in fields.items():
        page.run(add, f"<byline-lock article={article}>{field}</byline-lock>")
        page.click(f"byline-lock[article={article}][state=editing] > *")
        page.paste("A caption")
        ada.sees("Ada", "unsaved", article=article)
    ada.sees("Ada", "unchanged", article="budget")
    write(page, "The council voted.")
    ada.sees("Ada", "unsaved", article="budget")


def take_over_by_keyboard(page):
    page.click(f"{BAR} p")
    for key in ("Tab", "Tab", "Tab", "Enter"):
        page.key(key)
    page.sees(f"{BAR} p", "Take this article from Grace?")
    page.photograph("cms-take")
    page.key("Tab")
    page.key("Enter")
    page.sees("byline-lock[state=editing] textarea:focus")


def lose_unsaved_text(page, taker):
    taker.sees("<b>Ada</b>", "unsaved", article="budget")
    taker.byline("take", "budget", "--yes", "--now")
    page.sees(f"{BAR} p", "Grace took this article over", "copy what you want to keep")
    page.click("textarea")
    page.paste("lost keys")
    selected = page.run("() => { document.activeElement.select(); return String(getSelection()); }")
    assert selected == "The council voted. Twice."
    page.photograph("cms-lost")

    page.click(f"{BAR} [data-verb=wait]")
    page.sees(f"{BAR} p", "You are next")
    taker.byline("release", "budget")
    page.sees("byline-lock[state=outdated] textarea", "Twice.")
    page.photograph("cms-outdated")
    # An autosave does not stop at a locked form.
    page.run("() => document.querySelector('#save').onclick()")
    page.sees("#message", "has not loaded the current text")
    page.click(f"{BAR} [data-verb=load]")
    page.sees(f"{BAR} p", "Replace your text")
    page.click(f"{BAR} [data-verb=loadNow]")
    page.sees("byline-lock[state=editing]")
    assert page.texts("textarea") == ["The council voted."]
    page.click("#close")
    taker.sees_free("budget")


def test_an_editor_types_through_an_outage_and_saves_without_a_lock(loopback):
    port = free_port()
    (ada,) = loopback.newsroom("Ada", BYLINE_ALLOW_ORIGIN=f"http://127.0.0.1:{port}")
    page = open_cms(loopback, ada, port)
    page.click("#budget .edit")
    write(page, "The council")
    ada.sees("Ada", "unsaved", article="budget")
    ada.stop_daemon()
    page.sees(f"{BAR} p", "Byline is not running", "You can keep typing")
    page.paste(" voted.")
    page.click(f"{BAR} [data-verb=confirm]")
    page.sees(f"{BAR} p", "You are editing without a lock")
    page.click("#save")
    page.sees("#message", "Saved.")
    assert json.loads((loopback.scratch / "budget.json").read_text())["text"] == "The council voted."
    # Closing the form saves it too.
    write(page, " Twice.")
    page.click("#close")
    page.sees_no("textarea")
    assert "voted. Twice." in (loopback.scratch / "budget.json").read_text()


def test_an_editor_allows_the_cms_and_connects_it_on_her_board(loopback):
    (ada,) = loopback.newsroom("Ada")
    ada.watch_folder()
    port = free_port()
    site = f"http://127.0.0.1:{port}"
    daemon = serve(ada, port)
    page = loopback.browse(site)
    page.sees("#cause", f"allow {site} under Details")

    open_details(page, ada)
    page.click("#add-site")
    page.fill("dialog input", f"{site}/front?page=1")
    page.click("dialog [type=submit]")
    page.sees("#sites li", site)
    page.photograph("board-sites")

    front = f"{site}/?desk=city#/front"
    page.new_tab(front)
    page.sees("#gate", "first choose Byline in the application menu")
    with page.second_tab(ada.byline("board")["url"]):
        page.sees("#board")
    page.sees("#gate", f"May {site} see")
    page.photograph("board-connect")
    page.click("[data-verb=decline]")
    page.sees("#cause", "Reload it to sign in")
    page.reload()
    page.click("[data-verb=connect]")
    page.sees("body > #status", "live")
    assert page.run("() => location.href") == front

    open_details(page, ada)
    try_a_foreign_page(page, daemon, site, loopback.scratch)
    page.click("#sites button")
    page.sees_no("#sites li")
    page.new_tab(site)
    page.sees("#cause", "does not allow this page")

    index = ada.scratch / "web/example/index.html"
    index.write_text(index.read_text().replace("<title>", f"{POLICY}<title>"))
    page.new_tab(site)
    page.sees("#cause", "Content Security Policy")


def open_details(page, machine):
    page.new_tab(machine.byline("board")["url"])
    # The folder's rows move what is below them.
    page.sees("#rows [data-key]")
    page.click("#details > summary")


def try_a_foreign_page(page, daemon, site, folder):
    """It gets no code for itself, none for an allowed address that might redirect to it, and no frame."""
    port = free_port()
    foreign = f"http://127.0.0.1:{port}"
    server = [sys.executable, "-m", "http.server", "-b", "127.0.0.1", "-d", folder, str(port)]
    start(server, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    sees_listener(port)
    for target, refusal in ((foreign, "You have not allowed"), (site, "This link cannot connect")):
        link = f"{daemon}/?connect#return={target}/"
        (folder / "index.html").write_text(f'<a href="{link}">Go</a><iframe src="{link}"></iframe>')
        # The query keeps the browser from using its copy of the first page.
        with page.second_tab(f"{foreign}/?{target}"):
            page.sees("a")
            page.until("all has loaded", lambda: page.run("() => document.readyState") == "complete")
            targets = page.call("Target.getTargets")["targetInfos"]
            frames = [one["url"] for one in targets if one["type"] == "iframe"]
            assert "board-" not in str([frames, page.call("Page.getFrameTree")])
            page.click("a")
            page.sees("#gate", refusal)
            assert page.texts("[data-verb=connect]") == []
