"""A member without an editor, joined and run as `byline daemon install` does."""

from kit import eventually


def office(lab, *editors, policy="advisory"):
    """Builds one with the always-on member on the last host, and returns its recovery code."""
    *desks, spare = lab.up(len(editors) + 1)
    lab("router", "answering")
    recovery = lab.found(*editors, policy=policy)
    for host in desks:
        host.start_daemon()
    code = lab[1].output("invite").split()[-1]
    spare.output("join", code, "--name", "spare", "--agent", "--peer", lab[1].ip)
    spare.start_daemon("--no-board", "--no-notify")
    lab.meet(20)
    if policy == "quorum":
        lab.vote(20)
    return recovery


def test_it_passes_a_save_and_history_to_an_editor_who_arrives_later(lab):
    def history():
        tenures = grace.answer("history", "story").get("tenures", [])
        return [(one["holder"]["editor"], (one.get("end") or {}).get("way")) for one in tenures]

    office(lab, "Ada", "Grace")
    ada, grace, spare = lab.hosts
    lab.shut_down(grace)
    for revision in (41, 42):
        ada.output("claim", "story")
        ada.output("release", "story", "--revision", revision)
        eventually("the spare has it", lambda: spare.status()["stateDigest"] == ada.status()["stateDigest"])
    lab.shut_down(ada)
    # An upgrade or a reboot during the night loses nothing.
    spare.stop_daemon()
    spare.start_daemon()

    lab.boot(grace)
    eventually("Grace has Ada's history", lambda: history() == [("Ada", "released")] * 2, 30)
    eventually("Grace is connected", lambda: grace.status().get("connectivity") == "connected")
    last = grace.answer("claim", "story")["lock"]["lastRevision"]
    assert last["revision"] == "42" and last["by"]["editor"] == "Ada"
    assert grace.answer("check", "story", "--revision", 41)["outcome"] == "staleCopy"
    grace.byline("check", "story", "--revision", 42)
    assert "spare (agent)" in grace.output("who")
    assert [one.get("activity") for one in grace.get("presence") if one["editor"] == "spare"] == [None]


def test_editors_keep_working_together_and_alone_after_it_fails(lab):
    office(lab, "Ada", "Grace")
    ada, grace, spare = lab.hosts
    ada.sees_network_learned()
    ada.output("claim", "story")
    lab("cable", spare.number, "down")
    spare.crash()
    eventually("it is gone", lambda: ada.presence()["spare"] == grace.presence()["spare"] == "gone", 20)
    ada.sees_check("story", 0, "connected")
    ada.output("give", "story", "Grace")
    grace.sees_check("story", 0, "connected")

    lab.shut_down(grace)
    lab.shut_down(ada)
    lab.boot(ada)
    ada.output("claim", "essay")
    ada.sees_check("essay", 0, "alone", 20)


def test_under_quorum_one_of_two_editors_needs_it_but_both_do_not(lab):
    office(lab, "Ada", "Grace", policy="quorum")
    ada, grace, spare = lab.hosts
    grace.stop_daemon()
    assert ada.answer("claim", "story", "--wait", "20s")["outcome"] == "held"
    spare.stop_daemon()
    assert ada.answer("claim", "essay")["outcome"] == "pending"
    grace.start_daemon()
    ada.sees_check("essay", 0, "connected", 20)


def test_under_quorum_a_sole_editor_needs_the_recovery_code_without_it(lab):
    recovery = office(lab, "Ada", policy="quorum")
    ada, spare = lab.hosts
    spare.output("leave", "--yes")
    eventually("Ada knows that it has left", lambda: ada.status()["members"] == 1)
    assert ada.answer("claim", "story")["outcome"] == "pending"
    ada.output("recover", "--yes", input=f"{recovery}\n")
    assert ada.answer("claim", "essay", "--wait", "20s")["outcome"] == "held"


def test_under_quorum_two_of_three_editors_suffice_once_it_is_dead_and_removed(lab):
    office(lab, "Ada", "Grace", "Linus", policy="quorum")
    ada, _, linus = lab.hosts[:3]
    lab.hosts.pop().stop_daemon()
    linus.stop_daemon()
    assert ada.answer("claim", "story")["outcome"] == "pending"
    linus.start_daemon()
    ada.sees_check("story", 0, "connected", 20)
    ada.output("remove", "spare", "--yes")
    lab.everywhere("there are three voters", lambda host: "\nbyline_voters 3\n" in host.read("/metrics"), 20)
    linus.stop_daemon()
    assert ada.answer("claim", "essay", "--wait", "20s")["outcome"] == "held"
