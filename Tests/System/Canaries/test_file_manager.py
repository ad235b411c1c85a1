"""What GNOME Files says and offers, for snapshots of real daemons, and its feed beside real daemons."""

import json
import subprocess
import sys

from harness import STORY
from kit import ROOT, start

FEED = ROOT / "Sources/Editing/Extensions/FileManager/byline/lock_feed.py"
sys.path.append(str(FEED.parent))

from badges import DOUBTFUL, HELD, Newsroom, badge, request_of  # noqa: E402

SNAPSHOTS = json.loads((ROOT / "Tests/Support/Situations/snapshots.json").read_text())
ARTICLE = "Articles/budget.md"
ASK, WAIT, TAKE = "Ask for This Article", "Wait for This Article", "Take Over from Grace"
UNREACHABLE = (
    DOUBTFUL, "Grace (not confirmed, may still be editing)", WAIT,
    "Take Over Anyway from Grace, Who May Still Be Editing")
TABLE = {
    "allIsWell": (HELD, "Grace", ASK, WAIT, TAKE),
    "crashed": (HELD, "Grace (offline)", WAIT, TAKE),
    "shutDownUnsaved": (HELD, "Grace (offline, has unsaved changes)", WAIT, TAKE),
    "orphaned": (DOUBTFUL, "Grace (offline, may be claimed)"),
    "firstIn": UNREACHABLE,
    "cutOff": UNREACHABLE,
    "minority": UNREACHABLE,
    "justStarted": (DOUBTFUL, "Grace (not confirmed)", WAIT, TAKE),
    "removed": (DOUBTFUL, "Grace (last known)"),
}


def newsroom_in(situation, *more_locks):
    snapshot = SNAPSHOTS[situation]
    return Newsroom.of([*snapshot["locks"], *more_locks], snapshot["presence"], snapshot["daemon"])


def shown(newsroom):
    described = badge(ARTICLE, newsroom)
    return described["emblem"], described["text"], *described["actions"].values()


def test_a_badge_follows_the_table():
    assert {situation: shown(newsroom_in(situation)) for situation in SNAPSHOTS} == TABLE


def test_a_badge_says_that_an_offline_colleague_has_reserved_the_file():
    reserved = SNAPSHOTS["crashed"]["locks"][0] | {"reserved": True}
    assert shown(newsroom_in("crashed", reserved)) == (HELD, "Grace (reserved, offline)", WAIT, TAKE)
    assert shown(newsroom_in("allIsWell", reserved)) == TABLE["allIsWell"]


def test_a_claim_that_waits_for_a_majority_can_be_withdrawn():
    snapshot = SNAPSHOTS["minority"]
    ada = next(member for member in snapshot["presence"] if member["self"])
    pending = snapshot["locks"][0] | {"state": "pending", "holder": ada}
    assert shown(newsroom_in("minority", pending))[2:] == ("Withdraw",)


def test_only_a_take_over_anyway_that_is_still_offered_sends_offline():
    first_in, all_is_well = newsroom_in("firstIn"), newsroom_in("allIsWell")
    anyway, take = (list(badge(ARTICLE, one)["actions"])[-1] for one in (first_in, all_is_well))
    assert request_of(anyway, ARTICLE, first_in)[1]["offline"]
    assert not request_of(take, ARTICLE, all_is_well)[1]["offline"]
    assert request_of(anyway, ARTICLE, all_is_well) is None
    assert request_of(take, ARTICLE, first_in) is None


def test_the_menu_takes_over_from_a_colleague_who_has_shut_down_with_unsaved_changes(loopback):
    ada, grace = loopback.newsroom("Ada", "Grace")
    grace.byline("claim", STORY)
    grace.byline("unsaved", STORY)
    ada.sees("Grace", "unsaved")
    grace.stop_daemon()
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True, "bufsize": 1}
    feed = start([sys.executable, "-B", FEED], env=ada.environment, **pipes)
    uri = ada.story.as_uri()
    print(json.dumps([["follow", uri]]), file=feed.stdin)
    badges = (json.loads(line)["badges"][uri] for line in feed.stdout)
    offline = next(one for one in badges if one["text"] == "Grace (offline, has unsaved changes)")
    take = next(action for action, label in offline["actions"].items() if label == TAKE)
    print(json.dumps([[take, uri]]), file=feed.stdin)
    ada.sees("Ada")
