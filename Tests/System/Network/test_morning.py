"""Machines that start after a night on which all were off."""

from background import PROMPTLY
from harness import steadily


def night(lab):
    for host in lab.hosts:
        lab.shut_down(host)


def test_the_first_editor_may_save_in_the_office_and_not_behind_another_router(lab):
    ada, grace, _ = lab.office("Ada", "Grace", "Linus")
    night(lab)
    # Without any capability, as under the systemd unit.
    ada.wrapper = ["setpriv", "--bounding-set=-all", "--no-new-privs"]
    lab.boot(ada)
    assert ada.answer("claim", "story")["outcome"] == "held"
    ada.sees_check("story", 0, "alone")
    assert ada.status()["connectivity"] == "alone"
    assert "alone" in ada.output()

    lab("move", 1, "away")
    ada.sees_check("story", 6, "cutOff", PROMPTLY)
    ada.stop_daemon()
    ada.start_daemon()
    assert ada.answer("claim", "essay")["outcome"] == "held"
    steadily("she may not save", lambda: ada.check("essay") == 6, 10)
    assert ada.status()["connectivity"] == "cutOff"

    lab("move", 1, "office")
    ada.sees_check("essay", 0, "alone")
    lab.boot(grace)
    ada.sees_check("essay", 0, "connected")


def test_a_silent_router_also_identifies_the_office_but_only_with_a_cable(lab):
    ada, _ = lab.office("Ada", "Grace", router="silent")
    night(lab)
    lab.boot(ada)
    assert ada.answer("claim", "story")["outcome"] == "held"
    ada.sees_check("story", 0, "alone")

    lab.shut_down(ada)
    ada.start_daemon()
    assert ada.answer("claim", "essay")["lock"]["state"] == "unverified"
    steadily("she may not save", lambda: ada.check("essay") == 6, 10)


def test_the_first_editor_saves_without_a_break_while_a_colleague_arrives(lab):
    ada, grace = lab.office("Ada", "Grace")
    night(lab)
    lab.boot(ada)
    ada.output("claim", "story")
    ada.sees_check("story", 0, "alone")
    lab("cable", grace.number, "up")
    grace.launch_daemon()
    steadily("Ada may save", lambda: ada.check("story") == 0, 10)
    ada.sees_check("story", 0, "connected")
