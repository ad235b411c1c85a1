"""Runs the Node tests in redux/, which use byline-redux.js with real daemons and browsers."""

import pytest
from kit import ROOT
from tools import needs


def needs_node(*packages):
    return needs("node", *(f"/usr/share/nodejs/{package}" for package in packages))


BROWSERS = needs("chromium", "firefox-esr")
TABS = [needs_node("redux", "ws", "react", "react-dom"), BROWSERS]
WIDGETS = [
    needs_node("ws"),
    BROWSERS,
    needs(".build/django/packages", "/usr/share/javascript/codemirror", "/usr/share/javascript/bootstrap5"),
]
MANY_TABS = [needs_node("redux", "ws"), needs("chromium"), pytest.mark.release, pytest.mark.alone]


@pytest.mark.parametrize("suite", [
    *(pytest.param(name, marks=needs_node("redux")) for name in ("reconcile", "daemon", "socket")),
    *(pytest.param(name, marks=TABS) for name in ("tabs", "lifecycle", "firefox")),
    *(pytest.param(f"{name} {browser}", marks=WIDGETS)
      for name in ("widgets", "open") for browser in ("Chromium", "Firefox")),
    pytest.param("many-tabs", marks=MANY_TABS),
])
def test_the_node_tests_pass(lab, suite):
    """They run on Ada's host, and start her daemon."""
    name, *arguments = suite.split()
    ada, grace = lab.up(2)
    lab.found("Ada", "Grace")
    grace.start_daemon()
    file = ROOT / f"Tests/System/Web/redux/{name}.test.mjs"
    node = ada.spawn("node", "env", f"GRACE_HOME={grace.home}", "node", file, *arguments, cwd=ROOT)
    try:
        assert node.wait(170) == 0
    finally:
        print((ada.directory / "node.log").read_text())
