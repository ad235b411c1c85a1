"""Daemons find each other, and agree on who holds an article."""

from harness import STORY
from kit import eventually, meet


def test_three_daemons_find_each_other_by_mdns_and_settle_a_collision(loopback):
    # A newcomer is given no address and cannot read beacons, so only mDNS lets her join.
    ada, grace, linus = machines = loopback.newsroom("Ada", "Grace", "Linus", BYLINE_DISCOVERY="embedded")
    claimants = {"Ada": ada, "Grace": grace}
    for machine in machines:
        machine.stop_daemon()
    # Each claims while no other daemon runs.
    for machine in claimants.values():
        machine.start_daemon()
        machine.byline("claim", STORY)
        machine.stop_daemon()

    for machine in machines:
        machine.start_daemon()
    meet(*machines)

    def losers():
        return [editor for editor, machine in claimants.items() if machine.byline("notices", "--keep")]

    [loser] = eventually("the loser is notified", losers)
    [winner] = claimants.keys() - {loser}
    assert len({machine.sees(winner)["claim"] for machine in machines}) == 1
    [notice] = claimants[loser].byline("notices")
    assert (notice["event"], notice["article"], notice["by"]["editor"]) == ("lost", STORY, winner)
    assert linus.run("claim", STORY).returncode == 3


def test_a_crash_frees_a_lock(loopback):
    ada, grace, linus = loopback.newsroom("Ada", "Grace", "Linus")
    grace.byline("claim", STORY, "--wait")
    old = ada.sees("Grace")
    assert ada.run("claim", STORY).returncode == 3
    grace.daemon.kill()
    for machine in (ada, linus):
        eventually("her lock is orphaned", lambda one=machine: one.lock()["state"] == "orphaned")
    ada.byline("claim", STORY, "--wait")
    assert linus.sees("Ada")["token"] > old["token"]
