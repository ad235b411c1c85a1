"""How daemons find each other, and learn that one has left."""

import re

from harness import steadily
from kit import eventually


def browse(host):
    # It does not always end by itself.
    return host.attempt("timeout", 30, "avahi-browse", "-rtp", "_byline._tcp").stdout


def service_names(host):
    """Returns the Byline services that the host's avahi-daemon knows."""
    lines = host.execute("timeout", "30", "avahi-browse", "-tp", "_byline._tcp").splitlines()
    return {line.split(";")[3] for line in lines}


def test_three_hosts_of_which_two_have_avahi_meet_and_share_a_claim(lab):
    ada, _, linus = lab.up(3, avahi="1,2")
    lab.found("Ada", "Grace", "Linus")
    for host in lab.hosts:
        host.launch_daemon()

    def sees_two(host):
        return sum(one["state"] == "here" and not one["self"] for one in host.get("presence")) == 2

    lab.everywhere("each sees the other two", sees_two)
    backends = ["avahi", "avahi", "embedded"]
    eventually("each has its backend", lambda: [host.status()["discovery"] for host in lab.hosts] == backends)

    assert ada.answer("claim", "budget-2027", "--desk", "politics", "--title", "Deficit")["outcome"] == "held"
    assert lab.agree_on_lock("budget-2027")["holder"]["editor"] == "Ada"
    assert linus.presence()["Ada"] == "here"

    def all_services():
        text = browse(ada)
        return all(re.search(f"(?m)^=.*;{re.escape(host.ip)};", text) for host in lab.hosts) and text

    # mDNS reveals the three machines, but no person or article.
    seen = eventually("avahi-browse shows all three", all_services, 5).lower()
    # A random tag or address may contain the hexadecimal digits "ada".
    words = re.sub("fe80:[0-9a-f:]+|[0-9a-f]{4,}", " ", seen)
    assert not re.findall("ada|grace|linus|daily|budget|politics|deficit", words), seen


def test_a_restarted_avahi_announces_the_daemon_again(lab):
    ada, grace = lab.newsroom("Ada", "Grace", avahi="all")
    lab("avahi", 2, "kill")
    steadily("Ada still sees Grace", lambda: ada.presence()["Grace"] == "here", 2)
    lab("avahi", 2, "start")
    eventually("Grace's service is back", lambda: f";{grace.ip};" in browse(grace), 15)


def test_the_option_peer_connects_daemons_when_multicast_is_blocked(lab):
    ada, grace = lab.up(2)
    lab.found("Ada", "Grace")
    lab("multicast", "off")
    ada.start_daemon("--discovery", "off")
    grace.start_daemon("--discovery", "off", "--peer", f"{ada.ip}:{ada.status()['port']}")
    lab.meet(5)


def test_daemons_that_never_had_multicast_find_each_other_by_mdns_alone(lab):
    lab.up(3, avahi="1")
    lab.found("Ada", "Grace", "Linus")
    lab("multicast", "off", 7947)
    lab.start()
    for host in lab.hosts:
        article = f"story-{host.number}"
        assert host.answer("claim", article)["outcome"] == "held"
        assert lab.agree_on_lock(article)["term"] == 1


def test_on_sigterm_a_daemon_notifies_its_peers_and_keeps_its_locks(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    token = ada.answer("claim", "story")["lock"]["token"]
    ada.sees_stored("story")
    ada.stop_daemon()
    eventually("Grace knows before the 5 s of silence", lambda: grace.presence()["Ada"] == "gone", 3)
    ada.start_daemon()
    eventually("Ada holds her lock", lambda: (ada.lock("story") or {}).get("token") == token, 5)


def test_a_daemon_that_stops_withdraws_its_service_through_avahi(lab):
    ada, grace = lab.newsroom("Ada", "Grace", avahi="all")
    eventually("Ada uses Avahi", lambda: ada.status()["discovery"] == "avahi")
    eventually("Grace's Avahi has both services", lambda: len(service_names(grace)) == 2)
    ada.stop_daemon()
    # Without a goodbye, the service would stay in the cache for over an hour.
    eventually("only Grace's service is left", lambda: len(service_names(grace)) == 1)


def test_a_daemon_stops_within_seconds_while_its_avahi_daemon_hangs(lab):
    ada, grace = lab.newsroom("Ada", "Grace", avahi="all")
    eventually("Ada uses Avahi", lambda: ada.status()["discovery"] == "avahi")
    eventually("Grace's Avahi has both services", lambda: len(service_names(grace)) == 2)
    ada.shell("kill -STOP $(cat /run/avahi-daemon/pid)")
    # When a colleague leaves, the daemon calls Avahi too.
    grace.stop_daemon()
    ada.daemon_seconds = 10
    ada.stop_daemon()
