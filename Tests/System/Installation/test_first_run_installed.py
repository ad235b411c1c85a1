"""The first run with the installed package under systemd, for two accounts of a `scripts/machine`."""

import base64
import re
import subprocess

import pytest
from accounts import MACHINE, Account, root
from conflicts import document
from debian_package import ADD_NETWORK, MARKS, install_without_user_namespaces
from first_run import ARTICLE, found_in_browser
from kit import eventually, start
from page import Page, row
from tools import needs, needs_desktop

pytestmark = [*MARKS, pytest.mark.alone, pytest.mark.debian13, needs_desktop, needs("chromium")]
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


class Desktop(Account):
    def __init__(self, user, name):
        super().__init__(user)
        self.page = None
        root(f"useradd --create-home --comment '{name},,,' {user}; loginctl enable-linger {user}")
        self(ACCOUNT % base64.b64encode(document("debates")).decode())

    def choose_in_menu(self):
        entry = root("cat /usr/share/applications/byline.desktop")
        self(f": >link; DISPLAY=:99 {re.search('^Exec=(.*)', entry, re.MULTILINE)[1]}")
        link = eventually("the browser gets a link", lambda: self("cat link"))
        if self.page:
            self.page.new_tab(link)
        else:
            launcher = [MACHINE, "exec", "runuser", "--user", self.user, "--"]
            self.page = Page(link, launcher, f"/tmp/browser-{self.user}")
        return self.page

    def sees_setup_end(self):
        eventually("the set-up ends", lambda: "setup.sock" not in self("ls .local/state/byline"))

    def runs_units(self):
        return self.unit_states() == ["active", "active"]


def test_after_installation_the_menu_entry_guides_an_editor_to_her_first_article():
    install_without_user_namespaces()
    root(ADD_NETWORK)
    start([MACHINE, "exec", "Xvfb", ":99", "-ac"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    ada, grace = Desktop("ada", "Ada Quist"), Desktop("grace", "Grace Okafor")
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
    grace("systemctl --user stop byline-folders bylined; pgrep --uid grace soffice")
    grace.choose_in_menu().sees("#status", "Connected to Ada Quist")
    root("systemctl restart user@$(id -u grace)")
    eventually("the next login starts both", grace.runs_units)
