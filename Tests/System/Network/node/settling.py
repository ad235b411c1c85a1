"""What the author of a held claim does about its rivals: Protocol.md, Settling.

It leaves out departures, copied keys, the limits of terms and stamps, and the correction of wall clocks.
"""

import math
from dataclasses import dataclass
from typing import Literal

import policy
from wire import pb

MAX_IDS = 8
MAX_PASSED = 4
MEMBER_BYTES = 32
CONTEST_SECONDS = 5


@dataclass(frozen=True)
class Knowledge:
    """What a node knows besides the claims."""

    contested: bool = False
    forgotten_rival: bool = False
    informed: bool = False
    newly_met: bool = False


class Contender:
    """A claim with its author, and with the tenure that it carries or implies."""

    def __init__(self, member: bytes, claim: pb.Claim) -> None:
        self.member = member
        self.claim = claim
        self.id = policy.claim_id(member, claim)
        self.began = claim.since + claim.clock_correction
        self.own_names = [name for name in claim.supersedes if name.member == member]
        self.tenure = claim.tenure if self.has_tenure() else self._derived_tenure()

    def has_tenure(self) -> bool:
        claim, tenure = self.claim, self.claim.tenure
        return (
            0 < tenure.term <= claim.term
            and tenure.established <= claim.term
            and tenure.lamport <= claim.lamport
            and len(tenure.passed) + len(claim.supersedes) <= MAX_IDS
            and all(len(name.member) == MEMBER_BYTES for name in tenure.passed)
        )

    def _derived_tenure(self) -> pb.Tenure:
        return pb.Tenure(
            term=self.claim.term,
            lamport=self.claim.lamport,
            established=self.claim.term if self.claim.established else 0,
            passed=[name for name in self.claim.supersedes if name.member != self.member],
        )

    def standing(self) -> tuple[float, bool, int, int, bytes]:
        tenure = self.tenure
        return tenure.established or math.inf, self.claim.cut_off, tenure.term, tenure.lamport, self.member

    def includes(self, name: pb.ClaimId) -> bool:
        return name.member == self.member and name.lamport >= self.tenure.lamport

    def passed(self, other: "Contender") -> bool:
        return any(map(other.includes, self.tenure.passed))

    def answers(self, other: "Contender") -> bool:
        return bool(self.own_names) and other.id in self.claim.supersedes

    def saved(self) -> bool:
        revision = self.claim.revision
        if self.claim.changes.state == "saved":
            return True
        if revision.member != self.member:
            return False
        if revision.lamport:
            return revision.lamport > self.tenure.lamport
        return revision.at >= self.claim.since


class Conflict:
    """An article's claims, as a member with a held claim sees them."""

    def __init__(self, me: bytes, claims: policy.Claims) -> None:
        members = policy.ranked(claims)
        contenders = [Contender(member, claims[member]) for member in members]
        place = members.index(me)
        self.mine = contenders[place]
        self.decider = contenders[0]
        self.above = contenders[:place]
        self.rivals = self.above + contenders[place + 1 :]
        self.passers = [rival for rival in self.rivals if rival.passed(self.mine)]

    def settle(self, node: Knowledge) -> Literal["keep", "renew", "lose"]:
        if self.decider is self.mine:
            if node.contested:
                return "keep"
            return "renew" if node.forgotten_rival or any(map(self._threatens, self.rivals)) else "keep"
        if any(passer.claim.takeover for passer in self.passers):
            return "lose"
        if not self.decider.claim.released and not self.decider.has_tenure():
            return "lose"
        return "renew" if self._is_vacant(node) or self._is_successor() or self._is_senior(node) else "lose"

    def renewal_names(self) -> list[pb.ClaimId]:
        names = [self.mine.id]
        if self.decider is not self.mine and not self.decider.claim.released:
            names.append(self.decider.id)
        return names

    def loss_reason(self) -> str:
        mine, winner = self.mine, self.decider
        if winner.passed(mine):
            return "takenOver" if winner.claim.takeover and mine.includes(winner.tenure.passed[0]) else "away"
        return "away" if winner.tenure.term > mine.tenure.term and winner.began >= mine.began else "tie"

    def _threatens(self, rival: Contender) -> bool:
        claim = self.mine.claim
        if rival.claim.term == claim.term:
            return True
        return rival.claim.lamport >= claim.lamport and rival.id not in claim.supersedes

    def _is_harmless(self, release: Contender) -> bool:
        if release.claim.cut_off and not release.saved():
            return True
        return 0 < release.claim.released_at < self.mine.began and not self.mine.claim.cut_off

    def _is_vacant(self, node: Knowledge) -> bool:
        if self.passers or not self.decider.claim.released or self.decider.claim.offered_to:
            return False
        return node.newly_met or all(self._is_harmless(rival) for rival in self.above if rival.claim.released)

    def _is_successor(self) -> bool:
        has_right = self.mine.claim.takeover or self.mine.tenure.established != 0
        return has_right and self.mine.passed(self.decider)

    def _is_senior(self, node: Knowledge) -> bool:
        mine, decider = self.mine, self.decider
        if decider.claim.takeover or decider.standing() < mine.standing():
            return False
        if decider.tenure.term <= mine.tenure.term:
            return True
        if decider.tenure.established or decider.answers(mine):
            return False
        if node.informed:
            return True
        return decider.claim.cut_off and not mine.claim.cut_off and not self.passers


def first_tenure(claim: pb.Claim, known: policy.Claims) -> pb.Tenure:
    """Returns the tenure that a claim begins. Its author holds none of the known claims."""
    holders = [member for member in policy.ranked(known) if not known[member].released]
    passed = [policy.claim_id(member, known[member]) for member in holders[:MAX_PASSED]]
    return pb.Tenure(term=claim.term, lamport=claim.lamport, passed=passed)
