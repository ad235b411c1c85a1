"""Runs the tests in redux/, which use byline-redux.js inside Node, with real daemons."""

import pytest
from kit import ROOT
from tools import REDUX, needs


@needs("node", REDUX)
@pytest.mark.parametrize("suite", ["reconcile", "daemon", "socket"])
def test_the_node_tests_pass(lab, suite):
    """They run on Ada's host, and start her daemon."""
    ada, grace = lab.up(2)
    lab.found("Ada", "Grace")
    grace.start_daemon()
    file = ROOT / f"Tests/System/Web/redux/{suite}.test.mjs"
    node = ada.spawn("node", "env", f"GRACE_HOME={grace.home}", "node", file, cwd=ROOT)
    try:
        assert node.wait(170) == 0
    finally:
        print((ada.directory / "node.log").read_text())
