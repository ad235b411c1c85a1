"""Which machines count as alone once their colleagues have left, and when a colleague counts as gone."""

import kit
import pytest
from connectivity import add_peer, goes_on_saving, hold, is_cut_off, knows_current_network, link
from harness import steadily
from kit import eventually
from tools import needs_wireguard

# Longer than a daemon listens after its start, and then waits before it calls a lock orphaned.
ORPHANING = 25
UPLINKS = {
    "bridge": "ip link add lan0 up type bridge; ip link set eth0 master lan0",
    "macvlan": "ip link add lan0 link eth0 up type macvlan mode bridge",
}


def work_at_home(lab, laptop, *colleagues):
    """The laptop reaches the office through a tunnel. No member is always on."""
    lab.move_home(laptop.number)
    if not laptop.daemon:
        laptop.start_daemon()
    for colleague in colleagues:
        add_peer(laptop, colleague.ip)
    kit.meet(laptop, *colleagues)


@needs_wireguard
@pytest.mark.parametrize("laptop", ["restarted", "still running", "trusted with alone = false"])
def test_goodbyes_through_a_tunnel_do_not_make_an_editor_at_home_alone(lab, hosts, laptop):
    grace, cy, ada = hosts("Grace", "Cy", "Ada")
    kit.newsroom(grace, cy, ada)
    ada.sees_network_learned()
    if laptop != "still running":
        ada.stop_daemon()
    if laptop.startswith("trusted"):
        ada.settings["BYLINE_ALONE"] = "false"
    work_at_home(lab, ada, grace, cy)
    if laptop.startswith("trusted"):
        ada.output("networks", "trust")
    hold(ada, "budget")
    lab.agree_on_lock("budget", 40)
    kit.meet(grace, cy, ada)

    for colleague in (cy, grace):
        colleague.stop_daemon()
        eventually(f"{colleague} has left", lambda one=colleague: ada.presence()[one.editor] == "gone")
    lab("tunnel", "down")
    for colleague in (cy, grace):
        colleague.start_daemon()
    eventually("Grace gets the orphan", lambda: grace.run("claim", "budget").returncode == 0, 40)
    eventually("Grace may save", lambda: grace.check("budget") == 0)
    assert ada.check("budget") == 6
    steadily("Ada stays cut off", lambda: is_cut_off(ada, "budget"), 5)


@needs_wireguard
def test_the_editor_in_the_office_goes_on_saving_when_the_only_colleague_logs_out_at_home(lab, hosts):
    ada, grace = hosts("Ada", "Grace")
    kit.newsroom(ada, grace)
    ada.sees_network_learned()
    for machine in (grace, ada):
        machine.stop_daemon()
    # Since this start, Ada has heard nobody on the office's network.
    ada.start_daemon()
    work_at_home(lab, grace, ada)
    # A daemon that relied on the router's answer would now have to wait for it.
    rule = "type filter hook input priority 0; iifname eth0 meta l4proto udp drop;"
    lab("exec", "router1", "nft", f"table inet silence {{ chain input {{ {rule} }}; }}")
    hold(ada, "budget")
    grace.stop_daemon()
    goes_on_saving(ada, "budget")


@pytest.mark.parametrize("has_router", [True, False], ids=["router", "no router"])
def test_on_the_newsrooms_first_day_the_last_editor_in_the_office_goes_on_saving(lab, has_router):
    ada, grace = lab.up(2)
    if has_router:
        lab("router", "answering")
    kit.newsroom(ada, grace)
    hold(ada, "budget")
    lab.shut_down(grace)
    goes_on_saving(ada, "budget")
    assert ada.status()["connectivity"] == "alone"


def test_the_only_editors_desktop_goes_on_saving_when_the_laptop_shuts_down(lab, hosts):
    desktop, laptop = hosts("Ada", "Ada")
    kit.newsroom(desktop, laptop)
    link(desktop, laptop)
    hold(desktop, "budget")
    lab.shut_down(laptop)
    goes_on_saving(desktop, "budget")
    assert not knows_current_network(desktop)


@pytest.mark.parametrize("kind, has_router", [("bridge", True), ("bridge", False), ("macvlan", True)])
def test_an_office_that_is_reached_through_a_virtual_interface_is_an_ordinary_one(lab, kind, has_router):
    ada, grace = lab.up(2)
    if has_router:
        lab("router", "answering")
    ada.shell(f"ip address flush dev eth0; {UPLINKS[kind]}; ip address add {ada.ip}/24 brd + dev lan0")
    if has_router:
        ada.shell("ip route replace default via 10.77.0.254 dev lan0")
    kit.newsroom(ada, grace)
    if has_router:
        ada.sees_network_learned()
    hold(ada, "budget")
    grace.sees_holder("budget", ada.editor)
    lab.shut_down(grace)
    goes_on_saving(ada, "budget")

    if has_router:
        # The next morning, Ada is the first to arrive.
        ada.stop_daemon()
        ada.start_daemon()
        ada.output("claim", "ferry")
        ada.sees_check("ferry", 0, "alone", 25)


def test_a_restarted_colleague_does_not_orphan_the_lock_of_a_holder_who_receives_nothing(lab):
    ada, bo, cy = lab.office("Ada", "Bo", "Cy")
    for article in ("budget", "ferry"):
        hold(ada, article)
        lab.agree_on_lock(article)
    # If Bo and Cy fell silent together, Ada would suspect a partition.
    cy.stop_daemon()
    eventually("Cy has left", lambda: ada.presence()["Cy"] == "gone")
    for colleague in (bo, cy):
        lab("block", colleague.number, ada.number)
    ada.sees_check("budget", 0, "alone", 30)

    cy.start_daemon()

    def only_ada_has_it():
        assert (ada.check("budget"), cy.answer("claim", "budget")["outcome"]) == (0, "refused")
        return True

    steadily("only Ada has the article", only_ada_has_it, ORPHANING)
    assert cy.answer("take", "ferry", "--yes")["outcome"] == "held"

    lab.vanish(ada)
    eventually("Cy gets the orphan", lambda: cy.run("claim", "budget").returncode == 0, ORPHANING)
