"""The doctor names a cause only if it has evidence for it."""

import pytest
from diagnosis import finding, finds, founded, init, start
from kit import eventually

TAKE_PORT = """import signal, socket, sys
taken = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
taken.bind(("::", int(sys.argv[1])))
signal.pause()"""


def start_avahi(host, interface):
    host.shell(rf"""printf '[server]\nallow-interfaces={interface}\n' >/run/avahi.conf
        avahi-daemon -D --no-chroot --no-drop-root --no-rlimits --file /run/avahi.conf""")


def sees_status(host, words, *options, seconds=None):
    eventually(f"the status has {words}", lambda: words in host.run("status", *options).stdout, seconds)


@pytest.mark.parametrize("port", [7947, 5353])
def test_a_program_that_has_one_of_bylines_udp_ports_is_named(lab, port):
    ada, _ = lab.newsroom("Ada", "Grace")
    ada.stop_daemon()
    program = ada.begin("/usr/bin/python3", "-c", TAKE_PORT, port)
    eventually("the port is taken", lambda: f":{port}" in ada.execute("ss", "-uln"))
    ada.start_daemon()
    assert f"python3 (process {program.process.pid}) has UDP port {port}" in finding(ada, "port-taken").cause
    if port == 5353:
        sees_status(ada, "has UDP port 5353")


@pytest.mark.parametrize("hangs", [True, False])
def test_a_newcomer_finds_a_daemon_whose_avahi_daemon_hangs_or_serves_only_the_loopback(lab, hangs):
    ada, grace = lab.up(2)
    start_avahi(ada, "eth0" if hangs else "lo")
    init(ada)
    ada.start_daemon()
    sees_status(ada, '"discovery":"avahi"', "--json", seconds=45)
    if hangs:
        ada.shell("kill -STOP $(cat /run/avahi-daemon/pid)")
    sees_status(ada, '"discovery":"embedded"', "--json", seconds=45)
    grace.output("join", ada.output("invite").split()[-1], "--name", "Grace")
    ada.shell("kill -CONT $(cat /run/avahi-daemon/pid)")


def test_a_daemon_that_must_use_an_avahi_daemon_without_the_lan_says_so(lab):
    (ada,) = lab.up(1)
    start_avahi(ada, "lo")
    init(ada)
    (ada.home / "config.toml").write_text('discovery = "avahi"\n')
    ada.start_daemon()
    sees_status(ada, "restart avahi-daemon", seconds=45)
    finds(ada, "undiscoverable")


@pytest.mark.parametrize("address", ["10.77.0.102/24", "10.1.0.2/24", "192.168.9.2/24"])
def test_a_colleagues_second_address_is_no_finding(lab, address):
    ada, grace = lab.newsroom("Ada", "Grace")
    grace.stop_daemon()
    grace.shell(f"ip address add {address} dev eth0")
    grace.start_daemon()
    finds(ada)


def test_a_device_that_has_a_colleagues_address_is_suspected(lab):
    ada, grace, printer = founded(lab, "Ada", "Grace", hosts=3)
    lab.hosts.remove(printer)
    start(ada, grace)
    lab.meet()
    link_address = printer.execute("cat", "/sys/class/net/eth0/address").strip()
    printer.shell(f"ip address add {grace.ip}/24 dev eth0")
    ada.shell(f"ip neighbour replace {grace.ip} lladdr {link_address} dev eth0")
    finds(ada, "address-conflict")


def test_a_frozen_disk_is_named_and_the_doctor_and_the_history_do_not_wait_for_it(lab):
    def byline(*arguments):
        return ada.attempt("timeout", 30, "byline", *arguments)

    (ada,) = lab.up(1)
    ada.shell("""truncate -s 400M /run/disk; mkfs.ext4 -q /run/disk
        mount -o loop /run/disk "$BYLINE_HOME"; chmod 700 "$BYLINE_HOME" """)
    init(ada)
    # Only the host sees this home's socket.
    ada.launch_daemon()
    eventually("the daemon answers", lambda: byline("who").returncode == 0)
    ada.execute("fsfreeze", "--freeze", ada.home)
    try:
        # The doctor ends even before the daemon has noticed the stall.
        assert "found." in byline("doctor").stdout
        byline("claim", "lead")
        sees_status(ada, "diskStalled", "--json", seconds=30)
        finds(ada, "disk-stalled")
        history = byline("history")
        assert history.returncode == 0 or "disk" in history.stderr
    finally:
        ada.attempt("fsfreeze", "--unfreeze", ada.home)


def test_a_read_only_home_is_reported_as_the_disks_fault(lab):
    (ada,) = lab.up(1)
    ada.shell('mount -t tmpfs -o mode=700 tmpfs "$BYLINE_HOME"')
    init(ada)
    ada.shell('mount -o remount,ro "$BYLINE_HOME"')
    finds(ada, "disk-read-only", "no-daemon")
