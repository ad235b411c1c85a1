"""What the file manager says and offers about a lock.

HolderState.swift and the Redux module's status.js have the same table, and Tests/Support/Situations tests
all three.
"""

import dataclasses
from typing import Any

from languages import t

Lock = dict[str, Any]

HELD, OWN, DOUBTFUL = "changes-prevent-symbolic", "document-edit-symbolic", "dialog-question-symbolic"


@dataclasses.dataclass
class Newsroom:
    """What the daemon has last reported. `status` is empty while it does not answer."""

    locks: dict[str, Lock] = dataclasses.field(default_factory=dict)
    # The articles of which this machine has a pending claim.
    claiming: frozenset[str] = frozenset()
    presence: dict[str, str] = dataclasses.field(default_factory=dict)
    status: dict[str, Any] = dataclasses.field(default_factory=dict)

    @classmethod
    def of(cls, locks: list[Lock], members: list[dict[str, Any]], status: dict[str, Any]) -> "Newsroom":
        pending = [lock for lock in locks if lock["state"] == "pending"]
        decided = [lock for lock in locks if lock["state"] != "pending"]
        return cls(
            # A lock takes precedence over pending claims on its article.
            locks={lock["article"]: lock for lock in pending + decided},
            claiming=frozenset(lock["article"] for lock in pending if lock["holder"]["self"]),
            presence={member["member"]: member["state"] for member in members},
            status=status)


def holder_name(holder: dict[str, Any]) -> str:
    if not holder.get("agent"):
        return t("You") if holder["self"] else holder["editor"]
    return t("You, agent {agent}", holder) if holder["self"] else t("{editor}, agent {agent}", holder)


def holder_state(lock: Lock, newsroom: Newsroom) -> tuple[str, str, list[str]]:
    """Returns the emblem, the remark after the holder's name, and the ways to get the article."""
    state, holder = lock["state"], lock["holder"]
    presence = newsroom.presence.get(holder["member"])
    is_removed = any(one["code"] == "excluded" for one in newsroom.status.get("warningDetails", []))
    if not newsroom.status or is_removed:
        return DOUBTFUL, t("last known"), []
    if state == "pending":
        return DOUBTFUL, t("waiting for confirmation"), []
    if holder["self"] and state != "held":
        return DOUBTFUL, t("not confirmed"), []
    if holder["self"]:
        return (HELD, "", ["ask", "wait"]) if holder.get("agent") else (OWN, "", [])
    if state == "orphaned":
        return offline_state(lock)
    if state == "held" and presence == "gone":
        return HELD, t("reserved, offline") if lock.get("reserved") else t("offline"), ["wait", "take"]
    if state == "held":
        return HELD, "", ["ask", "wait", "take"]
    if presence == "here":
        ask = [] if newsroom.status["cutOff"] else ["ask"]
        remark, ways = t("not confirmed"), [*ask, "wait", "take"]
    else:
        remark, ways = t("not confirmed, may still be editing"), ["wait", "takeAnyway"]
    return DOUBTFUL, remark, ["withdraw"] if lock["article"] in newsroom.claiming else ways


def offline_state(lock: Lock) -> tuple[str, str, list[str]]:
    changes = (lock.get("changes") or {}).get("state")
    if changes == "unsaved":
        return HELD, t("offline, has unsaved changes"), ["wait", "take"]
    if changes == "possiblyUnsaved":
        return HELD, t("offline, may have unsaved changes"), ["wait", "take"]
    # A colleague who waits in line gets it first.
    is_claimable = not lock["line"] or lock["line"][0]["who"]["self"]
    return DOUBTFUL, t("offline, may be claimed") if is_claimable else t("offline"), []


def badge(article: str, newsroom: Newsroom) -> dict[str, Any]:
    """An action is a verb and the holder's key, so that an outdated menu cannot act on another holder."""
    lock = newsroom.locks[article]
    name = holder_name(lock["holder"])
    emblem, remark, verbs = holder_state(lock, newsroom)
    place = next((one for one in lock["line"] if one["who"]["self"] and not one["who"].get("agent")), None)
    if place:
        verbs = [verb for verb in verbs if verb != "wait" and not (verb == "ask" and place["asks"])]
        verbs.insert(1 if "ask" in verbs else 0, "unwait")
        remark = remark or (t("you asked") if place["asks"] else t("you are waiting"))
    labels = {
        "ask": t("Ask for This Article"), "wait": t("Wait for This Article"), "unwait": t("Stop Waiting"),
        "withdraw": t("Withdraw"), "take": t("Take Over from {name}", {"name": name}),
        # A menu cannot ask for confirmation, so the label has the warning.
        "takeAnyway": t("Take Over Anyway from {name}, Who May Still Be Editing", {"name": name}),
    }
    actions = {f"{verb}-{lock['holder']['member']}": labels[verb] for verb in verbs}
    return {"text": f"{name} ({remark})" if remark else name, "emblem": emblem, "actions": actions}


def request_of(action: str, article: str, newsroom: Newsroom) -> tuple[str, dict[str, object]] | None:
    """Returns the route's verb and the body for an action; None if the badge no longer offers it."""
    if article not in newsroom.locks or action not in badge(article, newsroom)["actions"]:
        return None
    verb, holder = action.split("-")
    if verb in ("take", "takeAnyway"):
        return "take", {"confirmed": True, "from": holder, "offline": verb == "takeAnyway"}
    return "release" if verb == "withdraw" else verb, {}
