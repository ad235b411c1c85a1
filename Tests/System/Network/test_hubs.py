"""A machine that knows a hub on another network is cut off whenever it does not hear that hub."""

from pathlib import Path

import kit
import pytest
from connectivity import add_peer, hold, is_cut_off, join, keeps_saving, stays_cut_off
from harness import steadily
from kit import PORT, eventually
from tools import needs_wireguard

pytestmark = needs_wireguard


def office_with_hub(hosts):
    """Returns the machines of Ada, the hub and Ken. Ken's knows the office's network, and is switched off."""
    ada, hub, ken = hosts("Ada", "Hub", "Ken")
    kit.newsroom(ada, ken)
    join(hub, ada, "--agent")
    kit.meet(ada, hub, ken)
    for machine in (ada, ken):
        machine.sees_network_learned()
    ken.stop_daemon()
    return ada, hub, ken


def move_to_second_site(lab, machine, hub, port=PORT):
    """From there, the tunnel carries only connections to one port of the hub."""
    lab.move_to_second_site(machine.number)
    rules = f"policy drop; ct state established accept; ip daddr {hub.ip} tcp dport {port} accept;"
    chain = f"chain tunnel {{ type filter hook forward priority 0; {rules} }}"
    lab("exec", "router1", "nft", f"table ip vpn {{ {chain}; }}")


def forward_port(machine, hub, port=17947):
    """Does what `ssh -L 17947:localhost:7947 HUB` does, and returns the address on the machine."""
    near, ssh = f"127.0.0.1:{port}", f"{hub.ip}:22"
    for host, source, target in ((hub, ssh, f"127.0.0.1:{PORT}"), (machine, near, ssh)):
        program = host.begin("/usr/bin/python3", Path(__file__).with_name("forwarder.py"), source, target)
        eventually(f"{source} is forwarded", lambda program=program: program.stdout)
    return near


def start_on_known_network(machine, hub_address):
    machine.start_daemon()
    add_peer(machine, hub_address)
    machine.byline("networks", "trust")


def test_the_first_editor_at_a_second_site_is_cut_off_while_its_hub_is_unreachable(lab, hosts):
    _, hub, ken = office_with_hub(hosts)
    move_to_second_site(lab, ken, hub)
    start_on_known_network(ken, hub.ip)
    ken.stop_daemon()

    lab("tunnel", "down")
    ken.start_daemon()
    eventually("Ken has stopped listening", lambda: ken.byline("status").get("cutOffReason") == "hubSilent")
    ken.run("claim", "budget")
    steadily("Ken may not save", lambda: is_cut_off(ken, "budget"), 5)
    assert "cannot reach the hub Hub at 10.77.0.2" in ken.run("doctor").stdout
    assert "the hub Hub does not answer" in ken.output("status", "--json")

    lab("tunnel", "up")
    eventually("Ken may save", lambda: ken.check("budget") == 0, 60)


def test_a_second_site_is_cut_off_after_its_hub_shuts_down_cleanly(lab, hosts):
    ada, hub, ken = office_with_hub(hosts)
    move_to_second_site(lab, ken, hub)
    start_on_known_network(ken, hub.ip)
    kit.meet(ada, hub, ken)

    hub.stop_daemon()
    hold(ada, "budget")
    ken.run("claim", "budget")
    stays_cut_off(ken, "budget", "hubSilent")
    assert ada.check("budget") == 0

    hub.start_daemon()
    eventually("Ken is connected", lambda: ken.status()["connectivity"] == "connected", 60)


def test_a_hub_whose_local_name_stops_resolving_still_counts_as_remote(lab, hosts):
    """The name server is behind the tunnel. Ken's own /etc/hosts stands in for it."""
    ada, hub, ken = office_with_hub(hosts)
    # If Ada and the hub fell silent together, Ken would suspect a partition anyway.
    lab.shut_down(ada)
    move_to_second_site(lab, ken, hub)
    ken.shell(f"""echo '{hub.ip} hub.gazette.local' >/run/hosts; mount --bind /run/hosts /etc/hosts
        echo 'hosts: files' >/run/nsswitch.conf; mount --bind /run/nsswitch.conf /etc/nsswitch.conf""")
    start_on_known_network(ken, "hub.gazette.local")
    hold(ken, "budget")

    lab("tunnel", "down")
    ken.shell(": >/run/hosts")
    stays_cut_off(ken, "budget", "hubSilent")
    ken.stop_daemon()
    ken.start_daemon()
    ken.run("claim", "ferry")
    stays_cut_off(ken, "ferry", "hubSilent")


def test_at_night_an_editor_at_home_may_save_through_a_forwarded_port(lab, hosts):
    ada, hub, ken = office_with_hub(hosts)
    lab.shut_down(ada)
    move_to_second_site(lab, ken, hub, port=22)
    address = forward_port(ken, hub)
    ken.start_daemon()
    add_peer(ken, address)
    keeps_saving(ken, "budget")
    assert ken.status()["connectivity"] == "connected"


@pytest.mark.parametrize("port", [17947, PORT])
def test_a_second_site_is_cut_off_while_the_hub_behind_its_forwarded_port_is_silent(lab, hosts, port):
    ada, hub, ken = office_with_hub(hosts)
    # If Ada and the hub fell silent together, Ken would suspect a partition anyway.
    lab.shut_down(ada)
    move_to_second_site(lab, ken, hub, port=22)
    start_on_known_network(ken, forward_port(ken, hub, port))
    hold(ken, "budget")

    lab("tunnel", "down")
    stays_cut_off(ken, "budget", "hubSilent")
    ken.stop_daemon()
    ken.start_daemon()
    ken.run("claim", "ferry")
    stays_cut_off(ken, "ferry", "hubSilent")


def test_the_first_editor_may_save_while_a_hub_on_the_lan_and_a_colleagues_home_machine_are_off(lab, hosts):
    ada, hub, ken = office_with_hub(hosts)
    lab.move_to_second_site(ken.number)
    ken.start_daemon()
    for machine in (hub, ken):
        add_peer(ada, machine.ip)
    for machine in (ada, hub, ken):
        lab.shut_down(machine)

    lab.boot(ada)
    keeps_saving(ada, "budget")
    assert ada.status()["connectivity"] == "alone"
