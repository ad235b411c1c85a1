"""An editor who hears only her own machines is cut off while colleagues may work out of her reach."""

import sys
from pathlib import Path

import kit
from harness import PROGRAMS, steadily
from kit import eventually, lab


def may_save(machine, article):
    return machine.run("check", article).returncode == 0


def is_cut_off(machine, article):
    return machine.run("check", article).returncode == 6 and machine.byline("status")["cutOff"]


def join(machine, admin, *options):
    code = admin.byline("invite")["code"]
    machine.byline("join", "-", "--peer", admin.address(), *options, input=code)


def hold(machine, article):
    machine.byline("claim", article)
    eventually("she may save", lambda: may_save(machine, article))


def second_user(ada, cy, dee):
    """Bo is logged in on Ada's machine, whose cable is pulled."""
    lab("router", "answering")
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
    steadily("Ada may not save", lambda: not may_save(ada, "budget"), 5)

    lab("cable", 1, "up")
    eventually("Ada learns of Cy's lock", lambda: ada.run("check", "budget").returncode == 3)
    hold(ada, "ferry")


def laptop(cy, dee, ada, her_laptop):
    """Ada works beside her linked laptop, and the way to the office fails."""
    lab("router", "answering")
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
    steadily("Ada may not save", lambda: not may_save(ada, "budget"), 5)

    lab("tunnel", "up")
    eventually("Ada learns of Cy's lock", lambda: ada.run("check", "budget").returncode == 3, 60)
    hold(ada, "ferry")


def hub(ada, server, ken, _):
    """Ken is first in at the second site, and its hub is unreachable."""
    lab("router", "answering")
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
    eventually("Ken may save", lambda: may_save(ken, "budget"), 60)


# Unlike the harness's machines, these run `byline join` on their hosts.
name, *homes = sys.argv[1:]
machines = [kit.Machine(f"E{host}", Path(PROGRAMS), Path(home), host) for host, home in enumerate(homes, 1)]
try:
    {one.__name__: one for one in (second_user, laptop, hub)}[name](*machines)
finally:
    kit.end_children()
