"""Faults of multicast, of the paths between machines, and of routes."""

from diagnosis import close_firewall, doctor, finding, finds, follow, founded, restart, set_firewall, start
from kit import eventually


def forget_neighbours(host):
    """Makes the kernel forget which neighbours answered before a fault, as it soon would."""
    host.shell("ip neighbour flush all")


def test_the_doctor_distinguishes_blocked_multicast_from_blocked_mdns(lab):
    ada, grace, _ = lab.newsroom("Ada", "Grace", "Linus")
    lab("multicast", "off", 5353)
    assert finding(ada, "mdns-blocked").machines == ["Grace on host-2", "Linus on host-3"]
    lab("multicast", "on")

    set_firewall(grace, "udp dport 5353 drop")
    here = finding(grace, "mdns-blocked")
    assert here.cause.startswith("The firewall on this machine")
    assert len(finding(ada, "(mdns-blocked)").machines) == 1
    follow(grace, here.commands)

    lab("multicast", "off", 7947)
    lost = finding(ada, "multicast-lost")
    assert lost.lossPercent == 100 and "mDNS" not in lost.cause
    lab("multicast", "off")
    assert "mDNS" in finding(ada, "multicast-lost").cause
    grace.stop_daemon()
    finds(grace, "no-daemon", "multicast-lost")


def test_partial_multicast_loss_is_reported_with_its_rate(lab):
    def measures(host, direction):
        (lost,) = finds(host, "multicast-lost", seconds=60).findings
        return 25 <= (getattr(lost, "lossPercent", None) or 0) <= 75 and direction in lost.cause

    ada, grace = founded(lab, "Ada", "Grace")
    # Every second datagram, so that the rate is known after a few of them.
    set_firewall(ada, "ip saddr 10.77.0.2 ip daddr 239.255.66.76 numgen inc mod 2 == 0 drop")
    start(ada, grace)
    eventually("Ada measures it", lambda: measures(ada, "to this machine"), 60)
    eventually("Grace measures it", lambda: measures(grace, "to Ada"), 60)


def test_the_doctor_reports_client_isolation_both_before_and_after_joining_a_newsroom(lab):
    ada, grace, newcomer = founded(lab, "Ada", "Grace", hosts=3)
    lab("isolate")
    for host in lab.hosts:
        forget_neighbours(host)
    start(ada, grace)
    found = finding(ada, "client-isolation")
    assert found.machines == ["Grace on host-2"] and "ARP" in found.cause
    finds(newcomer, "client-isolation", "(not-joined)")


def test_if_packets_pass_in_one_direction_only_the_doctor_reports_that_on_both_machines(lab):
    ada, grace, linus = lab.newsroom("Ada", "Grace", "Linus")
    lab("block", 1, 2)
    assert finding(ada, "one-way").cause.startswith("This machine hears Grace on host-2")
    assert finding(grace, "one-way").cause.startswith("This machine's packets reach Ada on host-1")
    finds(linus)
    linus.stop_daemon()
    finds(ada, "one-way")


def test_a_path_that_drops_large_packets_is_reported_as_not_synced(lab):
    ada, grace = founded(lab, "Ada", "Grace")
    set_firewall(ada, "iif eth0 meta l4proto tcp meta length > 128 drop")
    start(ada, grace)
    finds(ada, "not-synced", seconds=70)


def test_the_doctor_reports_a_vpn_that_diverts_lan_traffic_and_its_fix_restores_it(lab):
    ada, _ = lab.newsroom("Ada", "Grace")
    ada.shell("""ip tuntap add tun0 mode tun; ip address add 10.8.0.2/24 dev tun0; ip link set tun0 up
        ip route add default dev tun0 table 51820; ip rule add not fwmark 51820 lookup 51820""")
    found = finding(ada, "vpn-captures-route")
    assert "10.77.0.0/24 into tun0" in found.cause
    assert found.machines == ["Grace on host-2"]
    follow(ada, found.commands)
    finds(ada)

    # With strict reverse-path filtering, IPv4 multicast is dropped too.
    ada.shell("ip rule delete priority 1; sysctl -w net.ipv4.conf.all.rp_filter=1")
    finds(ada, "vpn-captures-route")


def test_the_doctor_reports_a_wrong_interface_a_pulled_cable_and_an_unknown_network(lab):
    ada, _ = lab.office("Ada", "Grace")
    restart(ada, "--interface", "wlan9")
    assert "eth0" in finding(ada, "wrong-interface").fix
    restart(ada)
    lab.meet()

    lab("cable", 1, "down")
    finds(ada, "no-network")
    lab("move", 1, "away")
    finds(ada, "cut-off")
    # A café with the office's subnet is no place to open the firewall.
    close_firewall(ada)
    assert "is unknown" in finding(ada, "cut-off").cause


def test_the_doctor_reports_an_unplugged_docks_dead_route_and_its_fix_restores_the_lan(lab):
    ada, _ = lab.office("Ada", "Grace")
    ada.shell("""sysctl -w net.ipv4.conf.all.rp_filter=1
        ip link add dock0 up type veth peer name dock1; ip address add 10.77.0.101/24 dev dock0 metric 100
        ip route add 10.77.0.0/24 dev eth0 metric 600; ip route delete 10.77.0.0/24 dev eth0 proto kernel""")
    found = finding(ada, "dead-route")
    assert "to dock0, which is unplugged" in found.cause
    follow(ada, found.commands)
    lab.meet()
    finds(ada, seconds=90)


def test_the_doctor_says_that_a_machine_that_answers_only_arp_is_asleep_or_firewalled(lab):
    # An ARP answer counts only if it came some seconds after the daemon stopped.
    def notes():
        forget_neighbours(ada)
        diagnosis = doctor(ada)
        return diagnosis.codes == ["(colleague-silent)"] and diagnosis.findings

    ada, grace = lab.office("Ada", "Grace")
    grace.stop_daemon()
    close_firewall(grace)
    (note,) = eventually("Ada has a note", notes, 40)
    assert "asleep" in note.cause and "firewall" in note.cause
