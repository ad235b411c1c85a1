"""A stranger on host 3 attacks the newsroom of Ada and Grace."""

import time

import pytest
from attacks import ROGUE, Recording, attack, drops, member_id
from background import PROMPTLY
from harness import steadily
from kit import eventually

SEED = 4711


def found(lab, hosts=3):
    """Returns all hosts, once Ada holds "kept"."""
    ada, grace, *_ = lab.up(hosts)
    ada.output("init", "The Daily Example", "--name", "Ada")
    ada.start_daemon()
    join(grace, "Grace", ada)
    assert ada.answer("claim", "kept")["outcome"] == "held"

    def have_settled():
        seen = (ada.lock("kept") or {}).get("seenBy")
        is_known = (grace.lock("kept") or {}).get("established") and seen and seen["count"] == seen["of"]
        return is_known and digest(ada) == digest(grace)

    eventually("both have settled", have_settled, 5)
    return lab.hosts


def join(host, editor, admin):
    host.output("join", admin.output("invite").split()[-1], "--name", editor)
    host.start_daemon()


def digest(host):
    return host.status()["stateDigest"]


def counter(host, name):
    return host.status()["counters"].get(name, 0)


def sees(host, editor):
    return host.presence().get(editor) == "here"


def assert_at_work(ada, grace):
    def agree_on(article):
        one, other = ada.lock(article), grace.lock(article)
        return one and other and one["holder"]["member"] == other["holder"]["member"]

    asked = time.monotonic()
    assert grace.answer("claim", "next")["outcome"] == "held"
    assert time.monotonic() - asked < 5, "most of it is the command's start"
    eventually("both see the old lock", lambda: agree_on("kept"), PROMPTLY)
    eventually("both see the new lock", lambda: agree_on("next"), PROMPTLY)
    assert grace.presence()["Ada"] == "here"
    assert ada.daemon.poll() is None and grace.daemon.poll() is None


def assert_room_for(linus, ada):
    join(linus, "Linus", ada)
    eventually("the newcomer is in", lambda: sees(linus, "Ada") and sees(ada, "Linus"), 15)


@pytest.mark.parametrize(
    ("name", "counted"), [("noise", 100), ("altered_packets", 100), ("nonsense_over_tcp", 0)]
)
def test_garbage_is_dropped_and_the_newsroom_keeps_working(lab, name, counted):
    """Datagrams of random bytes; truncated, altered and repeated packets; and garbage over TCP."""
    ada, grace, stranger = found(lab)
    before = ada.status()
    attack(stranger, name, SEED, ada.ip, grace.ip)
    after = ada.status()
    assert after["stateDigest"] == before["stateDigest"]
    assert digest(grace) == before["stateDigest"]
    assert drops(after) >= drops(before) + counted, f"seed {SEED}"
    assert_at_work(ada, grace)


def test_knowing_the_id_of_the_newsroom_and_a_public_key_is_not_enough_to_change_state(lab):
    ada, grace, stranger = found(lab)
    before = ada.status()
    attack(stranger, "forge", before["newsroom"], member_id(ada), ada.ip, grace.ip)
    attack(stranger, "guess", before["newsroom"], ada.ip)
    for after in (ada.status(), grace.status()):
        assert after["stateDigest"] == before["stateDigest"]
        assert after["members"] == 2 and drops(after) > 0
    assert_at_work(ada, grace)


def test_a_flood_of_links_and_facts_from_strangers_blocks_neither_members_nor_joins(lab):
    ada, grace, stranger, linus = found(lab, 4)
    stranger.begin(*ROGUE, "flood", ada.status()["newsroom"], ada.ip)
    names = ("drop.transport.tooManyStrangers", "drop.transport.tooManyHandshakes")
    eventually("strangers are turned away", lambda: any(counter(ada, name) > 4 for name in names))
    assert_at_work(ada, grace)
    assert_room_for(linus, ada)


def test_hundreds_of_fake_mdns_services_block_neither_members_nor_joins(lab):
    ada, grace, stranger, linus = found(lab, 4)
    # The last two addresses are unused. The first is reachable, but its port is closed.
    attack(stranger, "announce", ada.status()["newsroom"], stranger.ip, "10.77.0.99", "192.0.2.7")
    eventually("few are taken in", lambda: counter(ada, "drop.hintCap") > 0, 5)
    assert_at_work(ada, grace)
    assert_room_for(linus, ada)


def test_replayed_packets_restore_neither_a_departed_colleague_nor_a_released_lock(lab):
    ada, grace, stranger = found(lab)

    def packets():
        return counter(ada, "received.multicast.packets")

    def replay():
        before = packets()
        attack(stranger, "replay", recording.file, grace.ip)
        eventually("the packets arrive", lambda: packets() > before + 2, PROMPTLY)
        assert ada.presence()["Grace"] == "gone"
        assert [lock["article"] for lock in ada.get("locks")] == ["kept"]

    recording = Recording(stranger)
    assert grace.answer("claim", "brief")["outcome"] == "held"
    eventually("Ada sees it", lambda: ada.lock("brief"), PROMPTLY)
    heard = packets()
    eventually("some beacons are on record", lambda: packets() > heard + 4, 5)
    assert grace.answer("release", "brief")["outcome"] == "released"
    grace.stop_daemon()
    recording.end()
    replay()
    # A restarted daemon remembers no packets.
    ada.stop_daemon()
    ada.start_daemon()
    replay()


def test_many_silent_connections_do_not_block_a_colleague_even_without_multicast(lab):
    ada, grace, stranger = found(lab)
    lab("multicast", "off")
    crowd = stranger.begin(*ROGUE, "crowd", 12, ada.ip, grace.ip)
    grace.stop_daemon()
    eventually("the crowd is there", lambda: drops(ada.status()) > 100, 5)
    grace.start_daemon()
    eventually("Grace is back", lambda: sees(ada, "Grace") and sees(grace, "Ada"))
    assert crowd.is_running, "it was gone before Grace came"
    crowd.stop()
    assert_at_work(ada, grace)


def test_datagrams_with_a_wrong_checksum_harm_no_daemon(lab):
    ada, grace, stranger = found(lab)
    attack(stranger, "spoil_checksums")
    assert_at_work(ada, grace)


def test_the_packets_of_another_newsroom_on_the_same_lan_change_nothing(lab):
    ada, grace, mallory = found(lab)
    before = ada.status()
    mallory.output("init", "The Other Paper", "--name", "Mallory")
    mallory.start_daemon("--peer", f"{ada.ip}:{before['port']}")
    assert mallory.answer("claim", "kept")["outcome"] == "held", "it is another newsroom's article"

    def are_apart():
        peers = mallory.status()["peers"], ada.status()["peers"]
        return peers == (0, 1) and digest(ada) == before["stateDigest"]

    steadily("neither sees the other", are_apart, 3)
    assert "Mallory" not in ada.presence()
    assert drops(ada.status()) > drops(before)
    assert_at_work(ada, grace)
