"""Who reaches the board's port, and where it listens."""

import json
from typing import NamedTuple

import pytest
from kit import eventually
from timed_page import TimedPage, board_link
from tools import needs

BOARD = "http://127.0.0.1:7948/"
UNREACHABLE = 0


class Response(NamedTuple):
    status: int
    body: str


def fetch(host, url, token=None, body=None):
    options = ["-H", f"Authorization: Bearer {token}"] if token else []
    options += [] if body is None else ["-H", "Content-Type: application/json", "-d", json.dumps(body)]
    output = host.attempt("curl", "-sg", "-m", "5", "-w", "\n%{http_code}", *options, url).stdout
    text, _, status = output.rpartition("\n")
    return Response(int(status), text)


def redeem(host, link):
    """Does what the page does with the link that `byline board` printed."""
    board, code = link.split("#code=")
    return fetch(host, f"{board}v1/board/token", body={"code": code})


def squat(host, address, port):
    host.begin("python3", "-m", "http.server", "--bind", address, port)
    url = f"http://[{address}]:{port}/" if ":" in address else f"http://{address}:{port}/"
    eventually("the port is taken", lambda: fetch(host, url).status == 200)


@pytest.fixture
def host(lab):
    """Ada's, whose daemon does not run."""
    lab.up(1)
    lab.found("Ada")
    return lab[1]


def test_a_link_works_once_and_its_token_can_claim_and_survives_a_restart(lab):
    ada, _ = lab.newsroom("Ada", "Grace")
    link = board_link(ada)
    redeemed = redeem(ada, link)
    assert redeemed.status == 200
    token = json.loads(redeemed.body)["token"]
    again = redeem(ada, link)
    assert again.status == 401 and "byline board" in again.body

    board = link.partition("#")[0]
    assert BOARD in ada.output("status")
    page = fetch(ada, board)
    assert page.status == 200 and "board.js" in page.body
    assert fetch(ada, f"{board}v1/locks/story/claim", body={}).status == 401
    claimed = fetch(ada, f"{board}v1/locks/story/claim", token, {})
    assert claimed.status == 200 and '"outcome":"held"' in claimed.body
    assert lab.agree_on_lock("story")["holder"]["editor"] == "Ada"
    assert "\nbyline_locks 1\n" in fetch(ada, f"{board}metrics", token).body
    assert fetch(ada, f"{board}metrics").status == 401

    ada.stop_daemon()
    ada.start_daemon()
    assert fetch(ada, f"{board}v1/locks", token).status == 200
    assert fetch(ada, f"{board}v1/locks").status == 401


def test_another_user_of_the_machine_gets_nothing_even_with_a_link(lab):
    (ada,) = lab.newsroom("Ada")
    link = board_link(ada)
    board, code = link.split("#code=")
    nobody = ["setpriv", "--reuid", "65534", "--regid", "65534", "--clear-groups"]
    curl = ["curl", "-s", "-m", "5", "-H", "Content-Type: application/json"]
    for path, *options in ([""], ["v1/locks"], ["v1/board/token", "-d", json.dumps({"code": code})]):
        assert ada.attempt(*nobody, *curl, board + path, *options).stdout == "", path
    assert redeem(ada, link).status == 200, "the link is unharmed"


def test_if_the_boards_port_is_in_use_the_daemon_warns_and_runs_without_the_board(host):
    squat(host, "127.0.0.1", 7999)
    host.start_daemon("--board-port", 7999)
    status = host.output("status")
    assert "warning" in status and "127.0.0.1:7999" in status
    link = host.run("board", "--print")
    assert link.returncode == 1 and "--board-port" in link.stderr
    assert host.answer("claim", "story")["outcome"] == "held"
    assert "the board cannot listen" in host.log.read_text()
    host.stop_daemon()
    host.start_daemon()
    assert BOARD in host.output("status")


def test_the_board_listens_only_on_the_configured_loopback_port_or_not_at_all(host):
    host.start_daemon("--board-port", 7999)
    assert "http://127.0.0.1:7999/" in host.output("status")
    assert fetch(host, f"http://{host.ip}:7999/").status == UNREACHABLE
    host.stop_daemon()
    host.start_daemon("--board-port", 22000, "--allow-origin", "https://cms.example")
    assert fetch(host, "http://127.0.0.1:22000/").status == 200
    host.stop_daemon()
    host.start_daemon("--no-board")
    assert "--no-board" in host.run("board", "--print").stderr
    host.output("board", status=1)
    assert fetch(host, BOARD).status == UNREACHABLE
    host.stop_daemon()
    for wrong in ("--allow-origin https://cms.example/", "--board-port 1 --no-board", "--board-port 65536"):
        result = host.start_in_vain(*wrong.split())
        assert result.returncode == 64 and wrong.split()[0] in result.stderr


@needs("chromium")
def test_a_link_opens_the_board_in_chromium_although_another_program_has_its_port_on_ipv6(host):
    squat(host, "::1", 7948)
    host.start_daemon()
    page = TimedPage.at(host, "http://any.localhost:7948/")
    assert "Directory listing" in page.title(), "Chromium tries ::1 first"
    link = board_link(host)
    assert ":7948/" not in link
    page.go(link)
    page.until("the board is live", page.shows_live_board)


def test_the_board_works_without_ipv6_and_listens_there_once_it_is_enabled(lab):
    (host,) = lab.up(1)
    host.execute("sysctl", "net.ipv6.conf.all.disable_ipv6=1")
    lab.found("Ada")
    host.start_daemon()
    assert ":7948/" in board_link(host)
    assert fetch(host, BOARD).status == 200
    assert fetch(host, "http://[::1]:7948/").status == UNREACHABLE

    host.execute("sysctl", "net.ipv6.conf.all.disable_ipv6=0")
    eventually("the board answers on ::1", lambda: fetch(host, "http://[::1]:7948/").status != UNREACHABLE)
    assert "bylined" in host.execute("ss", "-Hltnp6", "sport", "=", "7948")
