"""From the application menu to the first article, with a real browser, xdg-open and LibreOffice."""

import contextlib
import json
import subprocess

import kit
from first_run import ARTICLE, Desktop, found_in_browser
from harness import steadily
from kit import eventually
from page import connected, row
from screen import Screen, patiently
from tools import needs, needs_desktop

pytestmark = [needs("chromium"), needs_desktop]


def test_a_new_editor_reaches_her_first_article_with_four_clicks_and_one_paste(desks):
    with Screen(desks[1].scratch / "home") as screen:
        ada, grace = Desktop(desks[0]), Desktop(desks[1], screen.environment)
        message, sheet = found_in_browser(ada)
        assert "application menu" in message and "not an invitation" not in message

        page = grace.choose_in_menu()
        page.sees("#welcome [name=name]", "root")
        page.check("setup-welcome")
        page.paste(message)
        page.click("#welcome [type=submit]")
        ada.page.sees("#outcome", "root has joined the newsroom")
        page.sees(
            "dialog", "Your colleagues work in Articles", "in Documents, synced by Syncthing", ".stignore"
        )
        assert not (grace.folder / ".stignore").exists()
        assert "You lack the folder Articles" in grace.run("byline").stdout
        page.check("setup-folder")
        page.click("[data-verb=use]")
        page.sees(".card", "Try it: open any article")
        page.click(f"{row(ARTICLE)} [data-verb=open]")
        patiently("LibreOffice opens it", lambda: screen.windows("budget.odt"))
        page.sees(".card", "budget.odt is yours", "Ada Quist can see that")
        ada.page.sees(row(ARTICLE), "root", "Ask")
        assert page.clicks == 4
        page.check("setup-tried")
        assert ".~lock.*" in (grace.folder / ".stignore").read_text()
        grace.sees_setup_end()

        # The next login.
        grace.stop_daemon()
        page.sees("#status", "Byline is not running", "application menu")
        grace.run_entry(grace.home / ".config/autostart/byline.desktop")
        page.sees("#status", "Connected to Ada Quist")

        page.click("#details > summary")
        page.click("#folders button")
        page.click("dialog [type=submit]")
        page.sees("#status[data-tone=warning]", "Articles")
        result = grace.run(
            "byline", "join", "-", "--name", "Grace", "--home", grace.home / "other", input=sheet
        )
        assert "recovery code" in result.stderr, result


@contextlib.contextmanager
def without_multicast():
    kit.lab("multicast", "off")
    yield
    kit.lab("multicast", "on")


def test_the_first_run_can_be_completed_after_refused_codes(desks):
    ada, grace = map(Desktop, desks)
    ada.found()
    grace.sees_neighbour()
    expired, used, good = ada.invite("--expires", "1s"), ada.invite(), ada.invite()
    result = ada.run("byline", "join", "-", "--name", "Linus", "--home", ada.home / "linus", input=used)
    assert result.returncode == 0, result
    page = grace.choose_in_menu()
    link = grace.links.read_text().strip()
    origin = link.partition("/#")[0]

    def answer(*options):
        return grace.run("curl", "-s", "-o", "/dev/null", "-w", "%{http_code}", *options).stdout

    def join(invitation, *expected):
        page.fill("[name=invitation]", invitation)
        page.click("#welcome [type=submit]")
        page.sees("#welcome .problem", *expected)

    page.sees("#welcome")
    assert answer(f"{origin}/v1/setup") == "401"
    assert answer("--json", json.dumps({"code": link.partition("=")[2]}), f"{origin}/v1/board/token") == "401"
    assert answer("-H", "Host: cms.example", f"{origin}/") == "421"
    assert answer("-H", "Origin: https://cms.example", f"{origin}/") == "403"
    assert answer(f"http://10.77.0.2:{origin.rpartition(':')[2]}/") == "000"

    page.click("#to-founding")
    page.sees("#neighbours", "already a newsroom on this network")
    page.click("#to-welcome")
    join("Hello", "not a whole invitation", "Copy all")
    join(expired, "has expired", "new invitation")
    join(used, "already been used", "new invitation")
    with without_multicast():
        join(good, "Nobody answered", "enter its address")
        page.check("setup-nobody")
        page.fill("[name=address]", "10.77.0.1")
        # As if this tab were closed during the join: the next one finishes it.
        page.call("Network.enable")
        page.call("Network.setBlockedURLs", urls=["*/v1/setup/finish"])
        page.click("#welcome [type=submit]")
        page.until("the join begins", lambda: "Nobody answered" not in str(page.texts("#welcome .problem")))
        page = grace.choose_in_menu()
        page.sees("#newsroom", "Gazette")
        page.sees(connected("Ada"))
    assert "10.77.0.1" in grace.run("byline", "peers").stdout
    grace.sees_setup_end()

    grace.stop_daemon()
    grace.choose_in_menu().sees("#newsroom", "Gazette")
    grace.stop_daemon()
    (grace.home / ".local/state/byline/identity.key").chmod(0o644)
    page = grace.choose_in_menu()
    page.sees("#starting", "Byline cannot start", "identity.key")
    page.check("setup-stopped")
    (grace.home / ".local/state/byline/identity.key").chmod(0o600)
    page.click("#again")
    page.sees("#newsroom", "Gazette")
    grace.sees_setup_end()
    assert grace.run("bylined", "setup", "--idle-seconds", "1").returncode == 0


def fail_to_rejoin(page, grace, expired):
    """The only member of a newsroom stays in it, with Byline running."""
    before = grace.status()
    page.paste(expired)
    page.click("#welcome [type=submit]")
    page.sees("#welcome .problem", "has expired")
    after = eventually("her daemon runs again", grace.status)
    assert all(after[field] == before[field] for field in ("newsroom", "self")), (before, after)
    assert not (grace.home / ".local/state/byline.left-2").exists()


def test_an_editor_who_founded_a_newsroom_by_mistake_can_still_join(desks):
    ada, grace = map(Desktop, desks)
    ada.found()
    grace.sees_neighbour()
    expired = ada.invite("--expires", "1s")
    home = grace.home / ".local/state/byline"
    result = grace.run("byline", "init", "Gazette", "--name", "Grace", "Okafor")
    assert result.returncode == 64 and '--name "Grace Okafor"' in result.stderr, result
    result = grace.run("byline", "join", "--name", "Grace", "Okafor")
    assert result.returncode == 64 and '--name "Grace Okafor"' in result.stderr, result
    assert "another newsroom is on this network" in grace.run("byline", "init", "Mine", "--name", "G").stderr
    assert "byline leave" in grace.run("byline", "join", "-", "--name", "G", input=ada.invite()).stderr
    key = (home / "identity.key").read_bytes()
    assert grace.run("byline", "leave", stdin=subprocess.DEVNULL).returncode == 1
    assert grace.run("byline", "leave", "--yes").returncode == 0
    assert (home.with_name("byline.left") / "identity.key").read_bytes() == key

    # The same mistake, mended in the browser.
    grace.found("Grace")
    page = grace.choose_in_menu()
    page.sees("dialog", "Choose the folder")
    page.click("dialog [data-cancel]")
    page.click("#details > summary")
    page.click("#examine")
    page.sees(".finding[data-code=other-newsroom]", "another newsroom is on this network")
    page.click("dialog button", "Join another newsroom")
    page.sees("#leaving", "Gazette")
    page.click("#leaving button", "Join another newsroom")
    fail_to_rejoin(page, grace, expired)
    page.fill("[name=invitation]", ada.invite())
    page.click("#welcome [type=submit]")
    page.sees(connected("Ada"))
    assert grace.status()["newsroom"] == ada.status()["newsroom"]

    # After leaving, she joins again at a terminal, which asks for her name.
    assert grace.run("byline", "leave", "--yes").returncode == 0
    ada.stop_daemon()
    steadily("she counts no fewer than no colleagues", lambda: grace.status()["peers"] >= 0, 2)
    assert ada.run("byline", "board").returncode == 0
    answers = "y\nGrace Okafor\n"
    result = grace.run("script", "-qec", f"byline join {ada.invite()}", "/dev/null", input=answers)
    assert "You are Grace Okafor" in result.stdout and "byline.left-3" in result.stdout, result
    result = grace.run("byline", "folder", "add", grace.folder, stdin=subprocess.DEVNULL)
    assert "synced folder" in result.stdout and not (grace.folder / ".stignore").exists(), result

    # A removed member needs no terminal.
    assert grace.run("byline", "board").returncode == 0
    assert ada.run("byline", "remove", "Grace Okafor", "--yes").returncode == 0
    eventually("she learns of it", lambda: "removed" in grace.run("byline", "status").stdout)
    result = grace.run("byline", "join", "-", "--name", "Grace", input=ada.invite())
    assert result.returncode == 0 and "byline.left-4" in result.stderr, result


def found_again(grace):
    """An editor who is no admin leaves her colleagues behind, once her text is saved."""
    grace.byline("claim", "leader")
    grace.byline("unsaved", "leader")
    page = grace.page
    page.click("#details > summary")
    page.click("#rejoin")
    page.sees("#leaving", "Gazette", "without a warning", "released: leader")
    page.click("#leaving button", "Start a new newsroom")
    steadily("she cannot go on", lambda: not page.texts("#founding"), 1)
    page.sees("#leaving .problem", "unsaved changes in leader")
    page.check("setup-leaving")
    grace.byline("unsaved", "leader", "--clear")
    page.click("#leaving button", "Start a new newsroom")
    page.sees("#founding [name=name]", "Grace Okafor")
    page.paste("Courier")
    page.click("#policy [value=quorum]")
    page.check("setup-policy")
    page.click("#founding [type=submit]")
    page.sees("#sheet", "Courier")
    page.click("#recovery [type=submit]")
    page.sees("#newsroom", "Courier")
    assert grace.status()["policy"] == "quorum"
    page.sees(".card", "Still to be invited", "Ada on")
    page.reload()
    page.sees(".card", "Still to be invited", "Ada on")
    page.check("still-to-invite")


def test_colleagues_move_to_a_new_newsroom_in_the_browser(desks):
    ada, grace = map(Desktop, desks)
    recovery = ada.byline("init", "Gazette", "--name", "Ada")["recovery"]
    ada.start_daemon()
    grace.byline("join", ada.invite(), "--name", "Grace Okafor")
    grace.choose_in_menu().sees("#status", "Connected to Ada")
    page = ada.choose_in_menu()
    found_again(grace)

    page.sees("#status[data-tone=warning]", "may have moved", "Dismiss")
    page.check("colleagues-moved")
    page.click("#status-action", "Join another newsroom")
    page.click("#leaving button", "Back to the board")
    page.click("#dismiss-move")
    page.sees_no("#dismiss-move")
    ada.byline("recover", "Grace Okafor", "--yes", typed=recovery)
    page.sees(".card[data-kind=alarm]", "recovery code", "Grace Okafor")

    page.click("#details > summary")
    page.click("#rejoin")
    page.click("#leaving button", "Join another newsroom")
    page.fill("[name=invitation]", grace.invite())
    page.click("#join")
    page.sees("#newsroom", "Courier")
    grace.page.sees(connected("Ada"))
    grace.page.sees_no(".card[data-key=uninvited]")


def test_a_removed_member_joins_again_under_the_same_name(desks):
    ada, grace = map(Desktop, desks)
    ada.byline("init", "Gazette", "--name", "Ada")
    ada.start_daemon()
    grace.byline("join", ada.invite(), "--name", "Grace Okafor", "--device", "laptop")
    page = grace.choose_in_menu()
    page.sees("#status", "Connected to Ada")
    ada.byline("remove", "Grace Okafor", "--yes")
    page.sees("#new-story:disabled")
    page.click("#status-action", "Join again")
    page.sees("#welcome h1", "Join Gazette again")
    page.check("setup-rejoining")
    page.fill("[name=invitation]", ada.invite())
    page.click("#join")
    page.sees("#status", "Connected to Ada")
    member = grace.status()["self"]
    assert (member["editor"], member["device"]) == ("Grace Okafor", "laptop")
