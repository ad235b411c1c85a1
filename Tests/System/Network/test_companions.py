"""An editor who hears only her own machines is cut off while colleagues may work out of her reach."""

import kit
import pytest
from connectivity import (
    SETTLING,
    add_peer,
    goes_on_saving,
    hold,
    is_cut_off,
    join,
    keeps_saving,
    knows_current_network,
    link,
    stays_cut_off,
)
from harness import Machine, steadily
from kit import eventually
from tools import needs_wireguard

ADVICE = "If this is not the office, run `byline networks forget` on both machines."


class SecondLogin(Machine):
    """Another user's data directory and daemon on a host."""

    def __init__(self, editor, host):
        super().__init__(host.number, host.directory / editor / "home", host.scratch)
        self.editor, self.device, self.daemon_seconds = editor, host.device, None

    def launcher(self):
        return [*super().launcher(), "env", f"BYLINE_HOME={self.home}"]


def test_a_second_user_on_her_machine_does_not_hide_a_pulled_cable(lab, hosts):
    """Bo is logged in on Ada's machine, whose cable is pulled."""
    ada, cy, dee = hosts("Ada", "Cy", "Dee")
    kit.newsroom(ada, cy, dee)
    join(bo := SecondLogin("Bo", ada), ada)
    kit.meet(ada, cy, dee, bo)
    hold(ada, "budget")

    lab("cable", 1, "down")
    eventually("Ada is cut off", lambda: is_cut_off(ada, "budget"))
    eventually("Cy gets the article", lambda: cy.run("claim", "budget").returncode == 0)
    steadily("Ada may not save", lambda: ada.check("budget") != 0, 5)

    lab("cable", 1, "up")
    eventually("Ada learns of Cy's lock", lambda: ada.check("budget") == 3)
    hold(ada, "ferry")


def test_a_user_goes_on_saving_when_the_only_other_member_logs_out_of_the_same_machine(hosts):
    (ada,) = hosts("Ada")
    kit.newsroom(ada, bo := SecondLogin("Bo", ada))
    hold(ada, "budget")
    bo.stop_daemon()
    goes_on_saving(ada, "budget")


def office_with_container(lab, hosts):
    """Returns the machines of Ada and Cy, and Bo's container on Ada's machine."""
    ada, cy, bo = hosts("Ada", "Cy", "Bo")
    lab("container", bo.number, ada.number)
    kit.newsroom(ada, cy)
    ada.sees_network_learned()
    join(bo, ada)
    add_peer(bo, "172.17.0.254")
    kit.meet(ada, cy, bo)
    return ada, cy, bo


def test_a_member_in_a_container_on_the_users_machine_does_not_hide_a_pulled_cable(lab, hosts):
    ada, cy, _ = office_with_container(lab, hosts)
    hold(ada, "budget")

    lab("cable", ada.number, "down")
    eventually("Ada is cut off", lambda: is_cut_off(ada, "budget"), 15)
    steadily("Ada may not save", lambda: ada.check("budget") != 0, SETTLING)

    lab("cable", ada.number, "up")
    eventually("Ada hears Cy again", lambda: ada.presence()["Cy"] == "here")
    hold(ada, "ferry")


def test_a_member_in_a_container_and_the_machines_user_go_on_saving_when_the_office_empties(lab, hosts):
    ada, cy, bo = office_with_container(lab, hosts)
    hold(ada, "budget")
    hold(bo, "ferry")
    cy.sees_holder("ferry", "Bo")
    lab.shut_down(cy)
    steadily("both may save", lambda: ada.check("budget") == bo.check("ferry") == 0, SETTLING)
    bo.stop_daemon()
    goes_on_saving(ada, "budget")


@needs_wireguard
def test_beside_her_linked_laptop_she_is_cut_off_while_the_way_to_the_office_is_down(lab, hosts):
    cy, dee, ada, her_laptop = hosts("Cy", "Dee", "Ada", "Ada")
    lab("site", "3,4")
    kit.newsroom(cy, dee)
    for machine in (ada, her_laptop):
        join(machine, cy)
        machine.byline("peers", "add", "10.77.0.1")
    kit.meet(cy, dee, ada, her_laptop)
    link(ada, her_laptop)
    ada.byline("networks", "trust")
    hold(ada, "budget")

    lab("tunnel", "down")
    eventually("Ada is cut off", lambda: is_cut_off(ada, "budget"))
    eventually("Cy gets the article", lambda: cy.run("claim", "budget").returncode == 0)
    steadily("Ada may not save", lambda: ada.check("budget") != 0, 5)

    lab("tunnel", "up")
    eventually("Ada learns of Cy's lock", lambda: ada.check("budget") == 3, 60)
    hold(ada, "ferry")


@pytest.mark.parametrize("when", ["while it runs", "from its start"])
@pytest.mark.parametrize("kind", ["second login", "linked laptop"])
def test_a_machine_that_only_its_companion_hears_is_cut_off(lab, hosts, kind, when):
    """Grace's packets still reach Ada, but nothing from Ada or her companion reaches Grace."""
    grace, ada, companion = hosts("Grace", "Ada", "Ada")
    if kind == "second login":
        companion = SecondLogin("Bo", ada)
    kit.newsroom(grace, ada, companion)
    if kind == "linked laptop":
        link(ada, companion)
    ada.sees_network_learned()
    hold(ada, "budget")
    grace.sees_holder("budget", "Ada")

    restarted = (ada, companion) if when == "from its start" else ()
    for machine in restarted:
        machine.stop_daemon()
    for machine in (ada, companion):
        lab("block", machine.number, grace.number)
    for machine in restarted:
        machine.start_daemon()
    if restarted:
        ada.run("claim", "ferry")
        steadily("Ada may never save", lambda: ada.check("ferry") == 6, SETTLING)
    stays_cut_off(ada, "budget", "unheard")

    lab("heal")
    eventually("Ada is connected", lambda: ada.status()["connectivity"] == "connected", 60)
    hold(ada, "weather")


def at_home(lab, hosts, *names):
    """Returns Grace's machine in the office, and two machines with these editor names behind a tunnel."""
    grace, *own = hosts("Grace", *names)
    lab.move_to_second_site(2, 3)
    kit.newsroom(grace)
    for machine in own:
        join(machine, grace)
        add_peer(machine, grace.ip)
    kit.meet(grace, *own)
    return grace, *own


def cannot_save_without_the_tunnel(lab, grace, laptop):
    hold(grace, "budget")
    hold(laptop, "ferry")
    laptop.sees_holder("budget", "Grace")
    lab("tunnel", "down")
    stays_cut_off(laptop, "ferry", "hearsNobody")
    assert laptop.answer("claim", "budget")["refusal"] == "cutOff"


@needs_wireguard
def test_two_machines_with_one_editor_name_do_not_make_the_home_network_known(lab, hosts):
    grace, laptop, desktop = at_home(lab, hosts, "Ada", "ada")
    steadily("the network stays unknown", lambda: not any(map(knows_current_network, (laptop, desktop))), 20)
    assert not any(ADVICE in said for said in link(laptop, desktop))
    cannot_save_without_the_tunnel(lab, grace, laptop)


@needs_wireguard
def test_linking_machines_with_two_names_advises_to_forget_the_home_network(lab, hosts):
    """Grace is heard too, but through the tunnel and not on this network."""
    grace, laptop, desktop = at_home(lab, hosts, "Ada", "Ada Lovelace")
    eventually("the network is known", lambda: all(map(knows_current_network, (laptop, desktop))), 70)
    for said in link(laptop, desktop):
        assert ADVICE in said
    for machine in (laptop, desktop):
        machine.output("networks", "forget")
    cannot_save_without_the_tunnel(lab, grace, laptop)


def desktop_and_laptop_in_the_office(hosts):
    """Returns Grace's machine and Ada's two, which know the office's network and are not linked yet."""
    machines = hosts("Grace", "Ada", "Ada")
    kit.newsroom(*machines)
    eventually("the network is known", lambda: all(map(knows_current_network, machines)))
    return machines


def test_linking_machines_beside_a_colleague_gives_no_advice_to_forget_the_network(hosts):
    _, desktop, laptop = desktop_and_laptop_in_the_office(hosts)
    assert not any(ADVICE in said for said in link(desktop, laptop))


def test_a_laptop_that_reaches_the_office_only_through_the_desktop_beside_it_may_save(lab, hosts):
    grace, desktop, laptop = desktop_and_laptop_in_the_office(hosts)
    link(desktop, laptop)
    laptop.stop_daemon()
    lab("pair-block", grace.number, laptop.number)
    laptop.start_daemon()
    keeps_saving(laptop, "budget")
    grace.sees_holder("budget", "Ada")


@needs_wireguard
def test_at_night_an_editor_at_home_may_save_through_the_linked_desktop_in_the_office(lab, hosts):
    grace, desktop, laptop = desktop_and_laptop_in_the_office(hosts)
    link(desktop, laptop)
    laptop.stop_daemon()
    lab.shut_down(grace)
    lab.move_home(laptop.number, hub=desktop.number)
    laptop.start_daemon()
    add_peer(laptop, desktop.ip)
    keeps_saving(laptop, "budget")
    assert laptop.status()["connectivity"] == "connected"

    lab("tunnel", "down")
    stays_cut_off(laptop, "budget", "hearsNobody")
