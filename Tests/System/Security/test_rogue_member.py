"""Honest members stay consistent, whatever one member signs or omits, and can remove it."""

import re
import time
from pathlib import Path

import pytest
from attacks import attack, drops, member_id
from background import PROMPTLY
from kit import eventually


@pytest.fixture
def mallory(lab):
    """A member whose daemon is stopped, and whose key the rogue has. `lab.hosts` are Ada and Grace."""
    lab.newsroom("Ada", "Grace", "Mallory")
    mallory = lab.hosts.pop()
    mallory.stop_daemon()
    return mallory


def assert_sound(lab):
    """Ada and Grace converge, see every lock in time, only one of them may save, and tokens increase."""
    ada, grace = lab.hosts
    asked = time.monotonic()
    first = ada.answer("claim", "sound")["lock"]
    assert time.monotonic() - asked < 5
    assert lab.agree_on_lock("sound")["holder"]["editor"] == "Ada"
    grace.output("claim", "sound", status=3)
    assert ada.check("sound") == 0 and grace.check("sound") == 3
    second = grace.answer("take", "sound", "--yes")["lock"]
    assert second["token"] > first["token"]
    eventually("Ada may not save any more", lambda: ada.check("sound", first) == 3, PROMPTLY)
    assert grace.check("sound", second) == 0
    lab.agree()


def footprint(host):
    """The daemon's resident memory and the size of its home, in MiB."""
    resident = re.search(r"VmRSS:\s*(\d+)", Path(f"/proc/{host.daemon.pid}/status").read_text())
    return int(resident[1]) // 2**10, sum(file.lstat().st_size for file in host.home.iterdir()) // 2**20


def members(host):
    return host.status()["members"]


def test_false_reports_about_the_instance_of_another_member_do_not_make_peers_ignore_it(lab, mallory):
    ada, grace = lab.hosts
    attack(mallory, "deafen", member_id(ada), grace.ip)
    ada.stop_daemon()
    ada.start_daemon()
    lab.meet()
    assert_sound(lab)


def test_tokens_keep_increasing_after_a_member_sends_the_highest_possible_stamp(lab, mallory):
    attack(mallory, "drive_clock", lab[1].ip, lab[2].ip)
    assert_sound(lab)


def test_a_member_that_equivocates_is_reported_and_its_colleagues_still_converge(lab, mallory):
    ada, grace = lab.hosts
    watch = ada.watch()
    attack(mallory, "fork", ada.ip, grace.ip)
    for article in ("budget", "derby"):
        assert lab.agree_on_lock(article, 5)["holder"]["editor"] == "Mallory"
    lab.everywhere("both name it", lambda host: "signed two different entries" in host.run("status").stdout)
    eventually("the watcher is told", lambda: watch.events("forked"))
    assert len(watch.events("forked")) == 1
    lab.agree(5)
    assert_sound(lab)


def test_a_member_that_fills_its_quotas_does_not_exhaust_the_memory_disk_or_time_of_others(lab, mallory):
    ada = lab[1]
    memory, disk = footprint(ada)
    attack(mallory, "say_facts", 2, ada.ip)
    attack(mallory, "shower", 3, member_id(ada), ada.ip)
    assert sum(lock["holder"]["self"] for lock in ada.get("locks")) <= 16, "gifts are in Ada's hands"
    attack(mallory, "invent_articles", 4, ada.ip)
    later_memory, later_disk = footprint(ada)
    assert later_memory < memory + 300, "with a namespace of 8,192 entries"
    assert later_disk < disk + 100
    assert_sound(lab)
    ada.output("remove", "Mallory", "--yes")

    def has_forgotten(host):
        return members(host) == 2 and all(lock["holder"]["editor"] != "Mallory" for lock in host.get("locks"))

    lab.everywhere("nothing of it is left", has_forgotten, 5)


def test_a_removed_member_cannot_change_anything_with_its_old_keys_and_roster(lab, mallory):
    ada, grace = lab.hosts
    attack(mallory, "come_back", ada.ip, grace.ip)
    assert lab.agree_on_lock("regained")["holder"]["editor"] == "Mallory", "a member may"

    ada.output("remove", "Mallory", "--yes")
    lab.everywhere("both have heard", lambda host: members(host) == 2 and not host.get("locks"), PROMPTLY)
    attack(mallory, "come_back", ada.ip, grace.ip)
    for host in lab.hosts:
        assert members(host) == 2 and drops(host.status()) > 0
        assert host.get("locks") == []
    lab.agree(5)
    assert_sound(lab)


def test_a_stolen_admin_machine_can_remove_editors_but_not_a_more_senior_admin(lab, mallory):
    ada = lab[1]
    ada.output("promote", "Mallory", "--yes")
    senior, editor = map(member_id, lab.hosts)
    attack(mallory, "depose", ada.ip, senior, editor)
    eventually("Grace is removed", lambda: members(ada) == 2 and "Grace" not in ada.presence(), PROMPTLY)
    ada.output("remove", "Mallory", "--yes")
    assert "Mallory" not in ada.presence()
    attack(mallory, "depose", ada.ip, senior)
    assert ada.answer("claim", "story")["outcome"] == "held"
    ada.output("invite")
