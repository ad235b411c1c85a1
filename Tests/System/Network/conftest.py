"""The fixture of the tests in which machines join a newsroom one by one."""

import kit
import pytest


@pytest.fixture
def hosts(lab, monkeypatch):
    """`hosts("Ada", "Grace")` returns a host behind a router for each editor, without a newsroom."""
    def build(*editors):
        for host, editor in zip(lab.up(len(editors)), editors, strict=True):
            host.editor, host.daemon_seconds = editor, None
        lab("router", "answering")
        return list(lab.hosts)

    monkeypatch.setattr(kit, "patience_seconds", 25)
    return build
