"""Actions that an app emits reach every member, once and in one order."""

from kit import eventually
from seats import CMS
from tools import needs


def test_byline_watch_prints_each_action_once_also_across_a_restart_of_its_daemon(lab):
    ada, grace = lab.newsroom("Ada", "Grace")
    watch = grace.watch()
    for number in range(3):
        ada.output("emit", "cms/count", number)
    grace.stop_daemon()
    for number in range(3, 6):
        ada.output("emit", "cms/count", number)
    grace.start_daemon()
    grace.output("emit", "chat/said", 6)
    eventually("the watcher is told all", lambda: len(watch.events("action")) >= 7)
    told = sorted(event["text"] for event in watch.events("action"))
    assert told == 6 * ["Ada on host-1 emitted cms/count"] + ["you emitted chat/said"]


@needs("node")
def test_after_a_partition_all_members_have_both_sides_actions_in_the_same_order(lab):
    def follow(host):
        """Starts a program with a converging store, which prints its state after each change."""
        code = host.output("board", "--print").split("=")[-1].strip()
        return host.begin("node", CMS / "story.mjs", "http://127.0.0.1:7948", code)

    def told():
        return [reader.stdout.strip().rpartition("\n")[2] for reader in readers]

    def have_one_story():
        first, second = told()
        return first == second and len(first.split()) == 5

    readers = [follow(host) for host in lab.newsroom("Ada", "Grace")]
    lab[1].output("emit", "story/told", 0)
    eventually("both follow", lambda: told() == ["0", "0"])
    lab("pair-block", 1, 2)
    for number in range(1, 5):
        lab[1 + number % 2].output("emit", "story/told", number)
    eventually("each side has its own", lambda: told() == ["0 2 4", "0 1 3"])
    lab("heal")
    eventually("both have one story", have_one_story, 20)
