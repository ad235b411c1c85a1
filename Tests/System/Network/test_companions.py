"""An editor who hears only her own machines is cut off while colleagues may work out of her reach."""

import kit
import pytest
from harness import steadily
from kit import eventually
from tools import needs_wireguard


@pytest.fixture
def hosts(lab, monkeypatch):
    """Returns a function that builds so many hosts behind a router."""
    def build(count):
        for host in lab.up(count):
            host.daemon_seconds = None
        lab("router", "answering")
        return lab.hosts

    monkeypatch.setattr(kit, "patience_seconds", 25)
    return build


def is_cut_off(machine, article):
    return machine.check(article) == 6 and machine.byline("status")["cutOff"]


def join(machine, admin, *options):
    code = admin.byline("invite")["code"]
    machine.byline("join", "-", "--peer", admin.address(), *options, input=code)


def hold(machine, article):
    machine.byline("claim", article)
    eventually("she may save", lambda: machine.check(article) == 0)


def test_a_second_user_on_her_machine_does_not_hide_a_pulled_cable(lab, hosts):
    """Bo is logged in on Ada's machine, whose cable is pulled."""
    ada, cy, dee = hosts(3)
    kit.newsroom(ada, cy, dee)
    bo = ada.folder / "bo"
    code = ada.byline("invite")["code"]
    ada.byline("join", "-", "--name", "Bo", "--home", bo, input=code)
    ada.spawn("bo", "bylined", "--home", bo)
    eventually("all four meet", lambda: ada.byline("status")["peers"] == cy.byline("status")["peers"] == 3)
    hold(ada, "budget")

    lab("cable", 1, "down")
    eventually("Ada is cut off", lambda: is_cut_off(ada, "budget"))
    eventually("Cy gets the article", lambda: cy.run("claim", "budget").returncode == 0)
    steadily("Ada may not save", lambda: ada.check("budget") != 0, 5)

    lab("cable", 1, "up")
    eventually("Ada learns of Cy's lock", lambda: ada.check("budget") == 3)
    hold(ada, "ferry")


@needs_wireguard
def test_beside_her_linked_laptop_she_is_cut_off_while_the_way_to_the_office_is_down(lab, hosts):
    cy, dee, ada, her_laptop = hosts(4)
    lab("site", "3,4")
    kit.newsroom(cy, dee)
    for machine, device in ((ada, "desk"), (her_laptop, "laptop")):
        join(machine, cy, "--name", "Ada", "--device", device)
        machine.start_daemon()
        machine.byline("peers", "add", "10.77.0.1")
    kit.meet(cy, dee, ada, her_laptop)
    ada.byline("devices", "--add", "laptop")
    her_laptop.byline("devices", "--add", "desk")
    ada.byline("networks", "trust")
    hold(ada, "budget")

    lab("tunnel", "down")
    eventually("Ada is cut off", lambda: is_cut_off(ada, "budget"))
    eventually("Cy gets the article", lambda: cy.run("claim", "budget").returncode == 0)
    steadily("Ada may not save", lambda: ada.check("budget") != 0, 5)

    lab("tunnel", "up")
    eventually("Ada learns of Cy's lock", lambda: ada.check("budget") == 3, 60)
    hold(ada, "ferry")


@needs_wireguard
def test_the_first_editor_at_a_second_site_is_cut_off_while_its_hub_is_unreachable(lab, hosts):
    ada, server, ken, _ = hosts(4)
    lab("site", "3")
    kit.newsroom(ada)
    join(server, ada, "--name", "Hub", "--agent")
    server.start_daemon()
    join(ken, ada, "--name", "Ken")
    ken.start_daemon()
    ken.byline("peers", "add", "10.77.0.2")
    kit.meet(ada, server, ken)
    ken.byline("networks", "trust")
    ken.stop_daemon()

    lab("tunnel", "down")
    ken.start_daemon()
    eventually("he has stopped listening", lambda: ken.byline("status").get("cutOffReason") == "hubSilent")
    ken.run("claim", "budget")
    steadily("Ken may not save", lambda: is_cut_off(ken, "budget"), 5)
    assert "cannot reach the hub Hub at 10.77.0.2" in ken.run("doctor").stdout
    assert "the hub Hub does not answer" in ken.output("status", "--json")

    lab("tunnel", "up")
    eventually("Ken may save", lambda: ken.check("budget") == 0, 60)
