"""The steps that the tests of companions and of hubs share."""

from harness import steadily
from kit import eventually

# Longer than a daemon listens after its start, and than evidence of being heard lasts.
SETTLING = 10


def join(machine, admin, *options):
    """Joins as the machine's editor, and starts its daemon."""
    names = "--name", machine.editor, "--device", machine.device
    code = admin.byline("invite")["code"]
    machine.byline("join", "-", "--peer", admin.address(), *names, *options, input=code)
    machine.start_daemon()


def is_linked(machine):
    return [device["state"] for device in machine.byline("devices")] == ["own"]


def link(one, other):
    """Links two machines of one editor, and returns all that each command printed."""
    results = [one.run("devices", "--add", other.device), other.run("devices", "--add", one.device)]
    assert [result.returncode for result in results] == [0, 0], results
    eventually("they are linked", lambda: all(map(is_linked, (one, other))))
    return [" ".join((result.stdout + result.stderr).split()) for result in results]


def add_peer(machine, address):
    """Runs `byline peers add`, and waits until a member has answered there."""
    def is_connected():
        peers = machine.byline("peers")
        return any(one["address"].startswith(address) and one["state"] == "connected" for one in peers)

    machine.output("peers", "add", address)
    eventually(f"{machine} reaches {address}", is_connected)


def knows_current_network(machine):
    return any(one["current"] and one["known"] for one in machine.byline("networks")["networks"])


def hold(machine, article):
    machine.byline("claim", article)
    eventually(f"{machine} may save", lambda: machine.check(article) == 0)


def goes_on_saving(machine, article):
    steadily(f"{machine} may still save", lambda: machine.check(article) == 0, SETTLING)


def keeps_saving(machine, article):
    hold(machine, article)
    goes_on_saving(machine, article)


def is_cut_off(machine, article):
    return machine.check(article) == 6 and machine.byline("status")["cutOff"]


def stays_cut_off(machine, article, reason):
    # After 15 seconds, colleagues could claim the article.
    eventually(f"{machine} is cut off", lambda: is_cut_off(machine, article), 15)
    steadily(f"{machine} may not save", lambda: machine.check(article) != 0, SETTLING)
    assert machine.byline("status").get("cutOffReason") == reason
