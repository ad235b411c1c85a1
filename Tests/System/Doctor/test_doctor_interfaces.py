"""The interfaces that VPNs, containers and routers add to a machine."""

import re

from diagnosis import doctor, finding, finds, founded, restart, set_firewall, start
from harness import steadily
from kit import NotYet, eventually


def packet_counts(host):
    return [int(count) for count in re.findall(r"packets (\d+)", host.shell("nft list ruleset"))]


def test_a_vpns_kill_switch_raises_no_warning_and_the_daemon_stays_with_avahi(lab):
    def prepare():
        lab[1].shell("""ip link add killswitch0 type veth peer name killswitch1
            ip link set killswitch0 multicast off up; ip link set killswitch1 up
            ip address add 100.85.0.1/24 dev killswitch0""")

    ada, _ = lab.office("Ada", "Grace", avahi="all", prepare=prepare)
    steadily("it has no warning", lambda: not ada.warnings("") and ada.status()["discovery"] == "avahi", 30)
    assert doctor(ada).codes == []


def test_beacons_come_once_from_the_lease_beside_an_alias_and_a_self_assigned_address(lab):
    def prepare():
        lab[1].shell("""ip address add 169.254.7.7/16 dev eth0 scope link
            ip address add 192.168.9.1/24 dev eth0 label eth0:1""")
        set_firewall(lab[2], "udp dport 7947 ip saddr { 169.254.7.7, 192.168.9.1 } counter; "
                             "udp dport 7947 ip saddr 10.77.0.1 counter")

    ada, grace = lab.office("Ada", "Grace", prepare=prepare)
    from_others, from_lease = packet_counts(grace)
    assert from_others == 0 and from_lease > 0
    assert "10.77.0.1 on eth0" in doctor(ada).checks["network"]
    assert "mDNS stack" not in ada.log.read_text()


def test_a_setting_that_names_an_alias_selects_its_address(lab):
    ada, grace = founded(lab, "Ada", "Grace")
    ada.shell("ip address add 10.77.0.101/24 dev eth0 label eth0:1")
    set_firewall(grace, "udp dport 7947 ip saddr 10.77.0.101 counter")
    ada.start_daemon("--interface", "eth0:1")
    grace.start_daemon()
    eventually("a beacon comes from the alias", lambda: any(packet_counts(grace)))
    assert doctor(ada).codes == []


def test_the_warning_names_the_limit_that_leaves_an_interface_out_of_mdns_and_its_fix_works(lab):
    (ada,) = founded(lab, "Ada")
    # Avahi joins the newest interfaces first, so one Docker network fills this limit.
    ada.shell("""sysctl -w net.ipv4.igmp_max_memberships=1
        ip link add docker0 up type veth peer name container0; ip link set container0 up
        ip address add 172.17.0.1/16 dev docker0""")
    ada.start_daemon()
    fix = finding(ada, "undiscoverable").fix
    assert "igmp_max_memberships" in fix
    assert '`interface = ["eth0"]`' in fix
    restart(ada, "--interface", "eth0")
    steadily("it is found", lambda: not ada.warnings(""), 25)


def test_the_doctor_names_both_subnets_of_one_switch(lab):
    ada, grace = founded(lab, "Ada", "Grace", router=True)
    for host in lab.hosts:
        host.shell("sysctl -w net.ipv6.conf.all.disable_ipv6=1 net.ipv4.conf.{all,eth0}.rp_filter=0")
    grace.shell("""ip address flush dev eth0; ip address add 192.168.1.20/24 dev eth0
        ip route add default via 192.168.1.1""")
    start(ada, grace)
    for host in lab.hosts:
        cause = finding(host, "not-synced").cause
        assert "10.77.0.0/24" in cause and "192.168.1.0/24" in cause
        assert not host.warnings("firewall")


def test_the_doctor_names_a_container_network_that_has_the_offices_subnet(lab):
    ada, _ = lab.office("Ada", "Grace")
    ada.shell("""ip link add docker0 up type veth peer name container0
        ip address add 10.77.0.101/24 dev docker0
        ip route add 10.77.0.0/24 dev eth0 metric 600; ip route delete 10.77.0.0/24 dev eth0 proto kernel""")
    unused = finding(ada, "dead-route")
    assert "clashes" in unused.cause and "Plug" not in unused.fix
    ada.shell("ip link set container0 up")
    used = finding(ada, "vpn-captures-route")
    assert "docker0" in used.cause and "clashes" in used.cause


def add_second_card(lab, host, place):
    """Gives it an address in the office's subnet. Its route wins, as a cable's does over the Wi-Fi's."""
    lab("card", host.number, place)
    host.shell("""sysctl -w net.ipv4.conf.{all,eth0,eth1}.rp_filter=2
        ip address add 10.77.0.101/24 dev eth1 metric 100
        ip route add 10.77.0.0/24 dev eth0 metric 600; ip route delete 10.77.0.0/24 dev eth0 proto kernel""")


def test_the_doctor_names_both_cards_if_a_second_network_has_the_offices_subnet(lab):
    """Grace's multicast arrives on eth0, but packets for her leave by eth1."""
    def names_both_cards():
        findings = doctor(ada).findings
        assert "firewall-colleague" not in [one.code for one in findings], findings
        if not any("eth0" in one.cause and "eth1" in one.cause for one in findings):
            raise NotYet(findings)
        return True

    ada, _ = lab.office("Ada", "Grace")
    add_second_card(lab, ada, "away")
    eventually("the doctor names both cards", names_both_cards, 40)
    ada.shell("ip link delete eth1")
    finds(ada, seconds=90)


def test_a_docked_laptop_with_two_cards_on_the_offices_network_gets_no_finding(lab):
    ada, grace = lab.office("Ada", "Grace")
    add_second_card(lab, ada, "office")
    steadily("nobody has a finding", lambda: doctor(ada).codes == doctor(grace).codes == [], 15)
