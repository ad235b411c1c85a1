"""Newsrooms that span WireGuard tunnels."""

import pytest
from harness import steadily
from kit import NotYet, eventually
from labs import documented
from tools import needs_wireguard

pytestmark = [pytest.mark.release, needs_wireguard]
PATIENCE = 30


def second_site(lab, policy):
    """Ada, Grace and Linus work in the office, and Ken and Barbara at a second site.

    Only Ken is given an address in the office.
    """
    lab.up(5)
    lab.move_to_second_site(4, 5)
    return connect(lab, [lab[4]], policy)


def home_offices(lab, policy):
    """Grace works in the office. Linus, Ken and Barbara are in three homes, and reach only Ada's machine."""
    lab.up(5)
    for number in (3, 4, 5):
        lab.move_home(number, hub=1)
    return connect(lab, lab.hosts[2:], policy)


def connect(lab, remote, policy):
    """Joins everybody over the tunnels, starts the daemons, and then adds the peer as documented."""
    lab.found("Ada", "Grace", "Linus", "Ken", "Barbara", policy=policy)
    for host in lab.hosts:
        host.start_daemon()
    for host in remote:
        host.shell(documented("byline peers add"))
    sees_everybody(lab)
    if policy == "quorum":
        lab.vote(PATIENCE)
    return lab.hosts


def sees_everybody(lab):
    lab.meet(PATIENCE)
    lab.everywhere("all are connected", lambda one: one.status().get("connectivity") == "connected", PATIENCE)


def restore_tunnel(lab):
    lab("tunnel", "up")
    sees_everybody(lab)


def establish(lab, host, article):
    assert host.answer("claim", article, "--wait", "10s")["outcome"] == "held"
    sees_established(lab, host, article)


def sees_established(lab, host, article):
    """Waits until all have seen a host's claim. Under `quorum` the count ends at a majority."""
    count = len(lab.hosts)
    needed = count // 2 + 1 if host.status()["policy"] == "quorum" else count

    def probe():
        lock = host.lock(article)
        seen = lock and lock["holder"]["self"] and lock["state"] == "held" and lock.get("seenBy")
        if not (seen and lock["established"] and seen["count"] >= needed and seen["of"] == count):
            raise NotYet(lock)
        return True

    eventually(f"all have seen {article} of {host}", probe, PATIENCE)
    lab.agree_on_lock(article, PATIENCE)


def sees_orphan(host, article):
    eventually(f"{article} is orphaned", lambda: (host.lock(article) or {}).get("state") == "orphaned", 40)


def work_together(lab, one, other):
    """Passes an article between two editors by a take-over and an ask. Nobody may seem absent."""
    watches = one.watch(), other.watch()
    establish(lab, one, "story")
    other.output("claim", "story", status=3)

    other.output("take", "story", "--yes")
    sees_established(lab, other, "story")
    watches[0].once("lost", "story")

    one.output("ask", "story", "only a comma")
    watches[1].once("asked", "story")
    other.output("answer", "story", "--give")
    sees_established(lab, one, "story")

    def states():
        return {member["state"] for host in lab.hosts for member in host.get("presence")}

    steadily("everybody stays here", lambda: states() == {"here"}, 10)
    for watch in watches:
        assert watch.events("memberGone") == []
        watch.stop()


def sees_one_holder(lab, article, *rivals):
    """One of two rivals holds the article, and the other is told so once."""
    def losses(host):
        notices = host.byline("notices", "--keep")
        return sum((one["event"], one.get("article")) == ("lost", article) for one in notices)

    eventually("the loser has a notice", lambda: any(map(losses, rivals)), PATIENCE)
    winner, loser = sorted(rivals, key=losses)
    sees_established(lab, winner, article)
    assert losses(winner) == 0 and losses(loser) == 1
    winner.sees_check(article, 0, "connected")
    loser.byline("check", article, status=3)


def test_one_peer_address_joins_two_sites_which_work_apart_while_the_tunnel_is_down(lab):
    _, grace, _, _, barbara = second_site(lab, "advisory")
    work_together(lab, grace, barbara)
    establish(lab, barbara, "site")

    lab("tunnel", "down")
    sees_orphan(grace, "site")
    # Each site is connected in itself, so both may now save the same article.
    assert grace.answer("claim", "site")["outcome"] == "held"
    assert barbara.answer("claim", "apart")["outcome"] == "held"
    for host in (grace, barbara):
        host.sees_check("site", 0, "connected")

    restore_tunnel(lab)
    sees_one_holder(lab, "site", grace, barbara)
    sees_established(lab, barbara, "apart")


def test_while_the_tunnel_is_down_only_the_site_with_the_majority_claims_and_saves(lab):
    _, grace, _, _, barbara = second_site(lab, "quorum")
    work_together(lab, grace, barbara)
    establish(lab, barbara, "site")

    lab("tunnel", "down")
    barbara.sees_check("site", 6, "cutOff", 20)
    assert barbara.answer("claim", "apart", "--wait", "1s")["outcome"] == "pending"
    sees_orphan(grace, "site")
    assert grace.answer("claim", "site", "--wait", "10s")["outcome"] == "held"
    grace.sees_check("site", 0, "connected")

    restore_tunnel(lab)
    sees_one_holder(lab, "site", grace, barbara)
    assert barbara.holder("site") == "Grace"
    sees_established(lab, barbara, "apart")


def test_editors_who_reach_only_a_hub_work_with_everybody_and_are_cut_off_without_it(lab):
    _, grace, linus, ken, _ = home_offices(lab, "advisory")
    work_together(lab, linus, ken)
    establish(lab, grace, "office")
    establish(lab, linus, "home")

    lab("tunnel", "down")
    # His router answers, but he has never met a colleague behind it.
    linus.sees_check("home", 6, "cutOff", 20)
    assert linus.answer("claim", "apart")["lock"]["state"] == "unverified"
    assert linus.answer("claim", "office")["refusal"] == "cutOff"
    sees_orphan(grace, "home")
    assert linus.byline("check", "home", status=6)["connectivity"] == "cutOff"
    assert grace.answer("claim", "home")["outcome"] == "held"
    grace.sees_check("office", 0, "connected")

    restore_tunnel(lab)
    sees_one_holder(lab, "home", grace, linus)
    sees_established(lab, linus, "apart")


def test_a_majority_forms_through_a_hub_and_a_pending_claim_completes_after_an_outage(lab):
    _, grace, linus, ken, _ = home_offices(lab, "quorum")
    work_together(lab, linus, ken)
    establish(lab, grace, "office")

    lab("tunnel", "down")
    # Two of five are no majority either.
    grace.sees_check("office", 6, "cutOff", 20)
    assert linus.answer("claim", "apart", "--wait", "1s")["outcome"] == "pending"

    restore_tunnel(lab)
    sees_established(lab, linus, "apart")
    grace.sees_check("office", 0, "connected", 20)
