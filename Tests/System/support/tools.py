"""Marks for the tools that tests of several subjects need."""

import functools
import subprocess

import pytest
from kit import LAB

# Otherwise pytest would take a single function for the test to mark.
needs = pytest.mark.needs.with_args
EDITORS = ("soffice", "vim", "nano", "emacs", "tmux", "syncthing")
needs_editors = needs(*EDITORS)
needs_desktop = needs(*EDITORS, "Xvfb", "openbox", "xdotool", "xterm", "nautilus")
needs_kde_office = needs("/usr/lib/libreoffice/program/libvclplug_kf6lo.so")
needs_wireguard = needs("wg-quick", "wireguard-go")
needs_bus = needs("dbus-daemon", "/usr/lib/python3/dist-packages/gi")
REDUX = "/usr/share/nodejs/redux/dist/redux.js"


@functools.cache
def succeeds(script):
    return subprocess.run(["sh", "-ec", script], capture_output=True).returncode == 0


def ufw_and_firewalld():
    """The first call may download them."""
    return succeeds(f"'{LAB}' firewall --install")


needs_firewalls = needs(ufw_and_firewalld)


def node_18():
    return succeeds("node -e 'process.exit(+(parseInt(process.versions.node) < 18))'")


def skip_without_fuse():
    """A test that calls this also has the mark `needs("bindfs")`."""
    if not succeeds("unshare --mount sh -ec 'mount -t tmpfs none /mnt; bindfs /usr /mnt; umount /mnt'"):
        pytest.skip("needs a machine that allows FUSE mounts")
