"""What is harmless is no finding."""

from diagnosis import close_firewall, doctor, finding, finds, founded, init, set_firewall
from kit import eventually


def test_a_new_newsroom_is_healthy_and_the_doctor_changes_nothing(lab):
    def contents():
        return ada.execute("find", ada.home, "-printf", r"%p %s %T@\n")

    ada, newcomer = lab.up(2)
    before = contents()
    assert doctor(ada).codes == ["(not-joined)"]
    assert contents() == before

    init(ada)
    before = contents()
    stopped = doctor(ada)
    assert stopped.codes == ["no-daemon"]
    assert stopped.findings[0].commands == [f"bylined --home {ada.home}"]
    assert contents() == before

    ada.start_daemon()
    text = ada.output("doctor")
    assert "you are the only member" in text
    assert text.endswith("No problems found.\n") and "Fix:" not in text
    assert finds(newcomer, "(not-joined)").checks["colleagues"] == "ok: reachable: the daemon at 10.77.0.1"


def test_a_harmless_vpn_containers_and_absent_colleagues_are_no_findings(lab):
    ada, grace, linus = lab.office("Ada", "Grace", "Linus", avahi="2")
    ada.shell("""ip tuntap add tun0 mode tun; ip address add 10.8.0.2/24 dev tun0; ip link set tun0 up
        ip route add 0.0.0.0/1 dev tun0; ip route add 128.0.0.0/1 dev tun0
        ip route replace 224.0.0.0/4 dev tun0
        ip link add docker0 up type bridge; ip link add veth0 type veth peer veth1
        ip link set veth0 master docker0 up; ip link set veth1 up
        ip address add 172.17.0.1/16 dev docker0""")
    checks = finds(ada).checks
    assert checks["colleagues"] == "ok: reachable: Grace on host-2 and Linus on host-3"
    assert checks["mDNS"] == "ok: answered by 2 machines"
    assert checks["network"] == "ok: 10.77.0.1 on eth0; the router answers"

    grace.stop_daemon()
    assert doctor(ada).codes == []
    lab.shut_down(linus)
    eventually("Ada is alone", lambda: not ada.status().get("cutOffReason"), 15)
    alone = doctor(ada)
    assert alone.codes == []
    assert alone.checks["colleagues"].startswith("ok: not running or not here")


def test_the_doctor_contacts_only_members_and_accepts_two_daemons_on_one_machine(lab):
    ada, grace, rival = lab.newsroom("Ada", "Grace", "Rival")
    rival.stop_daemon()
    rival.shell('rm -r "$BYLINE_HOME"; ip address flush dev eth0; ip address add 10.77.0.33/24 dev eth0')
    rival.output("init", "The Other Paper", "--name", "Rival")
    rival.start_daemon()
    second, code = grace.directory / "second", ada.output("invite").split()[-1]
    grace.output("join", code, "--name", "Linus", "--home", second, "--peer", "10.77.0.1:7947")
    grace.spawn("second", "bylined", "--home", second)
    eventually("Linus is here", lambda: ada.presence().get("Linus") == "here")
    set_firewall(rival, "ip daddr 10.77.0.33 th dport 7947 counter")
    assert "Grace on host-2 and Linus on host-2" in finds(ada).checks["colleagues"]
    grace.settings["BYLINE_HOME"] = second
    finds(grace)
    assert "packets 0 " in rival.shell("nft list ruleset")
    finds(rival, "(other-newsroom)")


def test_a_home_office_behind_a_hub_is_healthy_until_its_tunnel_drops(lab):
    ada, grace, linus = founded(lab, "Ada", "Grace", "Linus", router=True)
    lab.move_home(3, hub=1)
    close_firewall(linus)
    ada.launch_daemon()
    grace.launch_daemon()
    linus.launch_daemon("--peer", "10.77.0.1:7947")
    lab.meet(30)
    for host in lab.hosts:
        assert doctor(host).codes == []

    lab("tunnel", "down")
    assert finding(linus, "peer-unreachable").machines == ["10.77.0.1:7947"]
    finds(ada)


def test_a_second_site_is_healthy_without_multicast_between_the_sites(lab):
    ada, grace = founded(lab, "Ada", "Grace", router=True)
    lab.move_to_second_site(2)
    ada.launch_daemon()
    grace.launch_daemon("--peer", "10.77.0.1:7947")
    lab.meet(30)
    for host in lab.hosts:
        assert doctor(host).codes == []
