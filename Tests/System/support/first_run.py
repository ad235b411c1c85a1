"""An account that has never used Byline, and its first run in a real browser."""

import json
import os
import re
import select
import shlex
import signal
import subprocess

from conflicts import document
from harness import PROGRAMS
from kit import ROOT, eventually, start
from page import Page, record_opening

ARTICLE = "Articles/budget.odt"


class Desktop:
    """An account that has never used Byline. Its browser is a script that passes links to a `Page`."""

    def __init__(self, machine, environment=()):
        if machine.daemon:
            machine.stop_daemon()
        self.machine, self.page = machine, None
        self.home = machine.scratch / "home"
        self.links = record_opening(self.home, "x-scheme-handler/http")
        self.folder = self.home / "Documents/Articles"
        (self.folder / ".stfolder").mkdir(parents=True)
        (self.folder / "budget.odt").write_bytes(document("debates"))
        self.environment = {
            "DISPLAY": ":99",
            **dict(environment),
            "PATH": f"{PROGRAMS}:/usr/bin:/bin",
            "LANG": "C.UTF-8",
            "HOME": str(self.home),
        }
        self.environment.pop("BYLINE_HOME", None)

    def command(self, *words):
        variables = [f"{name}={value}" for name, value in self.environment.items()]
        return [ROOT / "scripts/lab", "exec", str(self.machine.number), "env", "-i", *variables, *words]

    def run(self, *words, **options):
        return subprocess.run(self.command(*words), text=True, capture_output=True, timeout=60, **options)

    def byline(self, *words, typed=""):
        result = self.run("byline", *words, "--json", input=typed)
        assert result.returncode == 0, result
        return json.loads(result.stdout)

    def run_entry(self, path):
        line = re.search("^Exec=(.*)", path.read_text(), re.MULTILINE)[1]
        result = self.run(*shlex.split(line.replace("@bin@", PROGRAMS)), stdin=subprocess.DEVNULL)
        assert result.returncode == 0, result

    def choose_in_menu(self):
        self.links.unlink(missing_ok=True)
        self.run_entry(ROOT / "scripts/package.d/byline.desktop")
        link = eventually(
            "the browser gets a link", lambda: self.links.exists() and self.links.read_text().strip()
        )
        if self.page:
            self.page.new_tab(link)
        else:
            self.page = Page.on(self.machine, link)
        self.page.clicks += 1
        return self.page

    def status(self):
        result = self.run("byline", "status", "--json")
        return result.returncode == 0 and json.loads(result.stdout)

    def start_daemon(self):
        """Starts the watcher too, as a login does."""
        result = self.run("byline", "page", "start", "{}", stdin=subprocess.DEVNULL)
        assert result.returncode == 0 and self.status(), result

    def stop_daemon(self):
        pid = self.status()["pid"]
        process = os.pidfd_open(pid)
        os.kill(pid, signal.SIGTERM)
        assert select.select([process], [], [], 30)[0], "the daemon does not end"
        os.close(process)

    def invite(self, *options):
        return json.loads(self.run("byline", "invite", "--json", *options).stdout)["code"]

    def found(self, name="Ada"):
        assert self.run("byline", "init", "Gazette", "--name", name, "--json").returncode == 0
        start(self.command("bylined"), stderr=subprocess.DEVNULL)
        eventually("the daemon answers", self.status)

    def sees_neighbour(self):
        eventually("a newsroom answers by mDNS", lambda: json.loads(self.run("bylined", "neighbours").stdout))

    def sees_setup_end(self):
        eventually("the set-up ends", lambda: not (self.home / ".local/state/byline/setup.sock").exists())


def found_in_browser(ada):
    page = ada.choose_in_menu()
    page.click("#to-founding")
    page.paste("The Daily Example")
    page.fill("#founding [name=name]", "Ada Quist")
    page.check("setup-founding")
    page.click("#founding [type=submit]")
    page.sees("#sheet", "This is not an invitation")
    # A closed tab loses no recovery code.
    page = ada.choose_in_menu()
    page.sees("#sheet", "The Daily Example")
    page.check("setup-sheet")
    sheet = page.run("() => document.querySelector('#sheet').innerText")
    page.click("#recovery [type=submit]")
    page.click("dialog button", "Choose another")
    for name in ("Documents", "Articles"):
        page.click(".directories button", name)
    page.sees(".place", "Articles in Documents, synced by Syncthing")
    page.check("setup-browse")
    page.click("[data-verb=use]")
    page.click(".card [data-verb=invite]")
    page.click("dialog [data-verb=member]")
    page.click("dialog [data-verb=sign]")
    page.click("dialog button", "Copy message")
    page.sees("dialog", "Copied")
    page.check("invite")
    message = page.clipboard()
    assert "-".join(page.texts("dialog .code li")) in message.split()
    page.key("Escape")
    ada.sees_setup_end()
    return message, sheet
