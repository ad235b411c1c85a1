"""Installs the shipped programs in the fixture `system`."""

import re

import pytest
from accounts import root
from harness import PROGRAMS
from kit import ROOT

ADD_NETWORK = """ip link add eth0 type veth peer name eth1
ip address add 10.77.0.1/24 dev eth0; ip link set eth0 up; ip link set eth1 up"""
UPGRADE = 'apt-get install "$(REVISION=2 scripts/package --deb)"'


def shipped_programs_in_byline_bin():
    return str(ROOT / ".build/release") != PROGRAMS


MARKS = [
    pytest.mark.release,
    pytest.mark.needs("systemd-nspawn", shipped_programs_in_byline_bin),
    pytest.mark.usefixtures("system"),
]


def section(page, heading):
    return (ROOT / page).read_text().split(f"## {heading}\n")[1].split("\n## ")[0]


def install():
    """Builds and installs the package as the README says, without the recommended packages."""
    root(r"""printf 'APT::%s "%s";\n' Install-Recommends 0 Get::Assume-Yes 1 >/etc/apt/apt.conf.d/99test""")
    (command,) = re.findall("`(.*scripts/package.*?)`", section("README.md", "Install"))
    root(command)


def install_without_user_namespaces():
    """Some machines forbid those to their users' units."""
    root(r"""mkdir -p /etc/systemd/system/user@.service.d
        printf '[Service]\nRestrictNamespaces=~user\n' >/etc/systemd/system/user@.service.d/test.conf
        systemctl daemon-reload""")
    install()
