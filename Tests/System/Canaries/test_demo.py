"""`scripts/demo --stay`, as its user sees it."""

import contextlib
import http.client
import json
import os
import re
import signal
import subprocess
import urllib.parse
from pathlib import Path

import kit
from kit import eventually, start
from stay import DEMO, Demo

BOARD_LINK = r"http://\S+#code=\S+"


def editor_behind(link):
    """Signs in with a board's link, and returns whose board it is."""
    url = urllib.parse.urlsplit(link)

    def request(method, path, headers, body=None):
        connection = http.client.HTTPConnection("127.0.0.1", url.port, timeout=kit.patience_seconds)
        try:
            connection.request(method, path, body, {"Host": url.netloc, **headers})
            return json.load(connection.getresponse())
        finally:
            connection.close()

    code = json.dumps(dict(urllib.parse.parse_qsl(url.fragment)))
    token = request("POST", "/v1/board/token", {"Content-Type": "application/json"}, code)["token"]
    return request("GET", "/v1/status", {"Authorization": f"Bearer {token}"})["self"]["editor"]


def assert_cleans_up(demo, number):
    children = subprocess.check_output(["pgrep", "--parent", str(demo.process.pid)], text=True).split()
    demo.process.send_signal(number)
    assert demo.process.wait(kit.patience_seconds) == 0
    assert [pid for pid in children if Path("/proc", pid).exists()] == []
    assert list(demo.directory.iterdir()) == []


def assert_request_can_be_granted(demo):
    def school():
        locks = {lock["article"]: lock for lock in demo.byline("Grace", "locks")}
        return locks.get("Articles/school.md", {})

    (request,) = school()["line"]
    assert (request["who"]["editor"], request["asks"]) == ("Grace", True)
    demo.byline("Ada", "answer", "Articles/school.md", "--give")
    eventually("Grace holds it", lambda: school().get("holder", {}).get("self"))


def assert_conflict_merges(demo, editor):
    (folder,) = demo.directory.glob("*/Articles")
    assert demo.byline(editor, "merge", folder / "harbour.md", "--yes")["merged"]
    assert re.search("(?s)June.*five million", (folder / "harbour.md").read_text())
    assert list(folder.glob("harbour*")) == [folder / "harbour.md"]
    eventually("it ends", lambda: not any(demo.byline(name, "conflicts") for name in ("Ada", "Grace")))


def test_two_demos_at_once_can_be_used_and_leave_nothing(loopback):
    first, second = Demo(loopback.scratch), Demo(loopback.scratch, has_node=False)
    for demo in (first, second):
        for editor, link in demo.printed(BOARD_LINK).items():
            assert editor_behind(link) == editor
        members = demo.byline("Ada", "who")
        assert sorted(member["editor"] for member in members) == ["Ada", "Grace", "Linus"]
    assert_request_can_be_granted(first)
    assert_conflict_merges(first, "Ada")
    assert_cleans_up(first, signal.SIGINT)

    assert "apt install nodejs node-redux" in second.output.read_text()
    second.press_enter()
    assert editor_behind(second.printed(BOARD_LINK)["Grace"]) == "Grace"
    assert_conflict_merges(second, "Grace")
    assert_cleans_up(second, signal.SIGHUP)


def test_after_a_long_build_it_waits_for_the_user_before_it_makes_links(loopback, request):
    terminal, device = os.openpty()
    request.addfinalizer(lambda: (os.close(terminal), os.close(device)))
    os.set_blocking(terminal, False)
    # Bash counts its running time on from the inherited value.
    environment = os.environ | {"SECONDS": "600", "PATIENCE": "3", "NONINTERACTIVE": "1"}
    environment["TMPDIR"] = str(loopback.scratch)
    start(
        ["setsid", "--ctty", DEMO, "--stay"], env=environment, stdin=device, stdout=device, stderr=device)
    screen = bytearray()

    def shows(pattern):
        with contextlib.suppress(BlockingIOError):
            screen.extend(os.read(terminal, 4096))
        return re.search(pattern, screen)

    eventually("it asks for Enter", lambda: shows(b"Press Enter"))
    assert b"Starting" not in screen
    os.write(terminal, b"\n")
    eventually("it prints a link", lambda: shows(BOARD_LINK.encode()))


def test_a_signal_during_the_start_leaves_nothing(loopback):
    demo = Demo(loopback.scratch)
    eventually("a daemon runs", lambda: list(demo.directory.glob("*/ada/byline/byline.sock")))
    assert_cleans_up(demo, signal.SIGTERM)
