"""The fixtures of the tests that run real programs: those in BYLINE_BIN, or else in .build/release."""

import contextlib
import os
import re
import shutil
import signal
import sys
import tempfile
from pathlib import Path

import pytest

sys.dont_write_bytecode = True
pytest.register_assert_rewrite(*(file.stem for file in Path(__file__).parent.glob("support/*.py")))

import accounts  # noqa: E402
import harness  # noqa: E402
import kit  # noqa: E402
import labs  # noqa: E402
import page  # noqa: E402
from loopback import Loopback  # noqa: E402
from tools import succeeds  # noqa: E402
from workstations import Folders  # noqa: E402


def pytest_configure(config):
    # Each worker needs a lab of its own.
    worker = getattr(config, "workerinput", {}).get("workerid", "")
    os.environ["LAB_NAME"] = os.environ.get("LAB_NAME", f"t{os.getpid()}") + worker
    os.environ["BYLINE_BIN"] = harness.PROGRAMS
    os.environ["PYTHONDONTWRITEBYTECODE"] = "1"
    # As after Ctrl-C, the fixtures then clean up. On a busy machine, a worker may not get the main thread.
    with contextlib.suppress(ValueError):
        signal.signal(signal.SIGTERM, signal.default_int_handler)


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items):
    for item in items:
        if "lab" in item.fixturenames:
            item.add_marker("lab")


def is_installed(tool):
    return tool() if callable(tool) else shutil.which(tool) or "/" in str(tool) and (kit.ROOT / tool).exists()


def pytest_runtest_setup(item):
    if item.get_closest_marker("lab") and not succeeds(f"'{kit.LAB}' check"):
        pytest.skip("needs root, and a machine that allows network namespaces")
    tools = [tool for mark in item.iter_markers("needs") for tool in mark.args]
    if missing := [getattr(tool, "__name__", str(tool)) for tool in tools if not is_installed(tool)]:
        end = pytest.fail if os.environ.get("CI") == "true" else pytest.skip
        end(f"needs {', '.join(missing)}: scripts/test installs the tools, if it runs as root")


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item):
    """Adds the machines' logs to a failure's report. Keeps them and screenshots in BYLINE_FAILURES."""
    report = (yield).get_result()
    if not report.failed:
        return
    name, kept = re.sub(r"\W+", "-", item.name)[:120], os.environ.get("BYLINE_FAILURES")
    for machine in harness.machines:
        for log in sorted(machine.directory.glob("*.log")):
            lines = log.read_text(errors="replace").splitlines()[-kit.LOG_LINES:]
            report.sections.append((f"{log.name} of {machine}", "\n".join(lines)))
            if kept:
                os.makedirs(kept, exist_ok=True)
                shutil.copy(log, f"{kept}/{name}-{machine.number}-{log.name}")
    for number, opened in enumerate(page.pages, 1):
        # The browser may have crashed.
        with contextlib.suppress(AssertionError, OSError, KeyError):
            opened.photograph(f"{name}-{number}", "BYLINE_FAILURES")


def kill_those_that_name(scratch):
    """Returns the processes that it has found. Chromium's helpers overwrite their environment."""
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if any(bytes(scratch) in (process / file).read_bytes() for file in ("environ", "cmdline")):
                os.kill(int(process.name), signal.SIGKILL)
                found.append(process)
    return found


def end_processes(scratch):
    """Also ends those that have detached themselves, before they can write into the directory again."""
    while kit.children:
        with contextlib.suppress(BrokenPipeError), kit.children.pop() as child:
            child.kill()
    kit.eventually("the test's processes end", lambda: not kill_those_that_name(scratch), 300)


@pytest.fixture
def scratch():
    """A directory for the test's files. Its processes end with it."""
    # A socket's path has at most 107 bytes, and Vim saves differently below /tmp.
    with tempfile.TemporaryDirectory(prefix="byline-", dir="/var/tmp", ignore_cleanup_errors=True) as name:
        yield Path(name)
        end_processes(Path(name))
        harness.machines.clear()
        page.pages.clear()


@pytest.fixture
def loopback(scratch, monkeypatch):
    # Only a hang may fail a wait. The longest one, for an orphan, usually takes 15 seconds.
    monkeypatch.setattr(kit, "patience_seconds", 300)
    return Loopback(scratch)


@pytest.fixture
def lab(scratch, monkeypatch):
    """A lab that the test builds. It fails the test if a daemon has ended by itself."""
    monkeypatch.setattr(kit, "patience_seconds", 10)
    lab = labs.Lab(scratch)
    yield lab
    daemons = [host for host in lab.hosts if host.daemon and not host.is_desk]
    ended = [f"{host}: {host.log.read_text()[-2000:]}" for host in daemons if host.daemon.poll() is not None]
    lab("down")
    assert not ended, "a daemon has ended by itself"


@pytest.fixture
def folder(lab):
    """`folder("--copy")` returns two workstations. It fails the test if a watcher has ended by itself."""
    with contextlib.closing(Folders(lab)) as folders:
        yield folders


@pytest.fixture
def system(scratch, monkeypatch):
    """A booted `scripts/machine`, for the accounts of support/accounts.py."""
    if not succeeds(f"'{accounts.MACHINE}' check"):
        pytest.skip("needs root, systemd-container, and a machine that allows overlays")
    # Packages that a test builds are not distributed, so they need no compression.
    monkeypatch.setenv("DPKG_DEB_COMPRESSOR_TYPE", "none")
    monkeypatch.setenv("DEBIAN_FRONTEND", "noninteractive")
    try:
        kit.output_of(kit.run([accounts.MACHINE, "up"], timeout=120))
        yield
    finally:
        kit.run([accounts.MACHINE, "down"])


@pytest.fixture
def policy():
    """That of `desks`. A test overrides it with a parameter of this name."""
    return "advisory"


@pytest.fixture
def desks(request, lab, policy, monkeypatch):
    """Ada's and Grace's, connected. With the mark `lab(hosts=3)`, the lab has a third host without Byline."""
    monkeypatch.setattr(kit, "patience_seconds", 25)
    lab.up(max(mark.kwargs.get("hosts", 2) for mark in request.node.iter_markers("lab")))
    for host in lab.hosts:
        host.daemon_seconds = None
    lab.found("Ada", "Grace", policy=policy)
    desks = [host.furnish() for host in lab.hosts[:2]]
    labs.connect(desks)
    return desks


@pytest.fixture
def ada(desks):
    return desks[0]


@pytest.fixture
def grace(desks):
    return desks[1]
