"""The first run with the installed package under systemd, for two accounts of a `scripts/machine`."""

import base64
import re
import subprocess

from conflicts import document
from first_run import ARTICLE, found_in_browser
from kit import ROOT, children, eventually, start
from page import Page, row

MACHINE = ROOT / "scripts/machine"
# The desktop's browser is a script that notes its link.
ACCOUNT = r"""
mkdir -p Documents/Articles/.stfolder .local/share/applications
echo %s | base64 --decode >Documents/Articles/budget.odt
printf '#!/bin/sh\necho "$1" >~/link\n' >browser && chmod +x browser
cd .local/share/applications
printf '[Desktop Entry]\nType=Application\nExec=%%s %%%%u\n' ~/browser >browser.desktop
printf '[Default Applications]\nx-scheme-handler/http=browser.desktop\n' >mimeapps.list
systemctl --user set-environment DISPLAY=:99
"""


def run(*words):
    result = subprocess.run([MACHINE, *words], text=True, capture_output=True, timeout=120)
    assert result.returncode == 0, result
    return result.stdout.strip()


class Account:
    def __init__(self, user, name):
        self.user, self.page = user, None
        run("exec", "useradd", "--create-home", "--comment", f"{name},,,", user)
        run("exec", "loginctl", "enable-linger", user)
        self.shell(ACCOUNT % base64.b64encode(document("debates")).decode())

    def shell(self, script):
        return run("login", self.user, f"set -e; {script}")

    def choose_in_menu(self):
        entry = run("exec", "cat", "/usr/share/applications/byline.desktop")
        self.shell(f": >link; DISPLAY=:99 {re.search('^Exec=(.*)', entry, re.MULTILINE)[1]}")
        link = eventually("the browser gets a link", lambda: self.shell("cat link"))
        if self.page:
            self.page.new_tab(link)
        else:
            launcher = [MACHINE, "exec", "runuser", "--user", self.user, "--"]
            self.page = Page(link, launcher, f"/tmp/browser-{self.user}")
        return self.page

    def sees_setup_end(self):
        eventually("the set-up ends", lambda: "setup.sock" not in self.shell("ls .local/state/byline"))

    def runs_units(self):
        states = self.shell("systemctl --user is-active bylined byline-folders || true")
        return states.split() == ["active", "active"]


def main():
    run(
        "exec",
        "sh",
        "-ec",
        """ip link add eth0 type veth peer name eth1
        ip address add 10.77.0.1/24 dev eth0; ip link set eth0 up; ip link set eth1 up""",
    )
    start([MACHINE, "exec", "Xvfb", ":99", "-ac"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    ada, grace = Account("ada", "Ada Quist"), Account("grace", "Grace Okafor")
    message, _ = found_in_browser(ada)
    page = grace.choose_in_menu()
    page.sees("#welcome [name=name]", "Grace Okafor")
    page.paste(message)
    page.click("#welcome [type=submit]")
    page.click("[data-verb=use]")
    page.click(f"{row(ARTICLE)} [data-verb=open]")
    ada.page.sees(row(ARTICLE), "Grace Okafor", "Ask")
    assert ada.runs_units() and grace.runs_units()

    # LibreOffice does not end with the daemon, and the menu entry starts what has stopped.
    grace.shell("systemctl --user stop byline-folders bylined; pgrep --uid grace soffice")
    grace.choose_in_menu().sees("#status", "Connected to Ada Quist")
    run("exec", "systemctl", "restart", f"user@{grace.shell('id -u')}")
    eventually("the next login starts both", grace.runs_units)


if __name__ == "__main__":
    try:
        main()
    finally:
        for child in children:
            child.kill()
