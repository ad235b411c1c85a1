"""A node that claims, releases and acknowledges under the advisory policy.

It never sets `cut_off`, and treats `informed` and `newly_met` as false. It claims only free articles unless
it takes them over. It has no wait line, does not track liveness, and keeps its claims however long it was
away.
"""

import time

import policy
from node import Node
from settling import CONTEST_SECONDS, Conflict, Knowledge, first_tenure
from wire import changed, pb, wall


class Editor(Node):
    def __init__(self, *arguments, **options):
        super().__init__(*arguments, **options)
        self.acks = {}  # The members that acknowledged an own claim, by article and stamp.
        self.losses = []  # The article, the reason and the author of the deciding claim.
        # When each held rival stops contesting an own claim, by article and by the rival's id.
        self.contest_ends: dict[str, dict[str, float]] = {}
        self.contested: set[str] = set()
        self.inherited = {  # The stamps of the claims that an earlier run established.
            claim.lamport
            for claim in map(pb.Claim.FromString, self.store.claims.values())
            if claim.established
        }

    def holder(self, article):
        return policy.holder(self.replica.claims(article))

    def claim(self, article, takeover=False):
        """Returns whether this member holds the article afterwards."""
        claims = self.replica.claims(article)
        holder, deciding = policy.holder(claims), policy.deciding(claims)
        if self.synced and holder != self.me and (holder is None or takeover):
            claim = pb.Claim(article=article, since=wall(), takeover=holder is not None)
            if deciding:
                claim.desk, claim.title = claims[deciding].desk, claims[deciding].title
                claim.supersedes.append(policy.claim_id(deciding, claims[deciding]))
            self._claim_anew(claim, claims)
            self.settle()
        return self.holder(article) == self.me

    def release(self, article, loss=None):
        mine = self.replica.claims(article).get(self.me)
        if mine and not mine.released:
            self.contest_ends.pop(article, None)
            self.contested.discard(article)
            released = changed(mine, released=True, released_at=wall(), established=False, context=b"")
            if loss:
                released.loss.CopyFrom(loss)
            self._write_claim(released)

    def _write_claim(self, claim):
        self.store.claims[claim.article] = claim.SerializeToString()
        self.store.save()
        self.write(b"c" + claim.article.encode(), claim=claim)

    def _claim_anew(self, details: pb.Claim, claims: policy.Claims) -> None:
        promised = self.store.promises.get(details.article, (0,))[0]
        term = policy.next_term(claims, promised, self.replica.forgotten())
        self.store.observe(term - 1)
        claim = changed(details, term=term, lamport=self.store.stamp(), established=False)
        if not claim.HasField("tenure"):
            claim.tenure.CopyFrom(first_tenure(claim, claims))
        revisions = [other.revision for other in claims.values() if other.HasField("revision")]
        if revisions:
            claim.revision.CopyFrom(max(revisions, key=lambda revision: (revision.term, revision.lamport)))
        self.store.promises[claim.article] = (term, claim.lamport, self.me)
        self._write_claim(claim)

    def on_plain_acks(self, sender, message):
        for ack in message.acks:
            if message.member == sender and ack.claim.member == self.me:
                self.acks.setdefault((ack.article, ack.claim.lamport), set()).add(sender)
        self.settle()

    def on_tick(self) -> None:
        if self.contested:
            self.settle()

    def settle(self):
        for article in self.replica.articles():
            claims = self.replica.claims(article)
            if self.me in claims and not claims[self.me].released:
                self._settle_own(article, claims)
                claims = self.replica.claims(article)
            deciding = policy.deciding(claims)
            if deciding != self.me and not claims[deciding].released:
                self._acknowledge(deciding, claims[deciding])

    def _update_contest(self, article: str, conflict: Conflict) -> None:
        now = time.monotonic()
        known = self.contest_ends.get(article, {})
        held = [policy.shown(one.member, one.claim) for one in conflict.rivals if not one.claim.released]
        self.contest_ends[article] = {rival: known.get(rival, now + CONTEST_SECONDS) for rival in held}
        if any(now < end for end in self.contest_ends[article].values()):
            self.contested.add(article)
        else:
            self.contested.discard(article)

    def _settle_own(self, article: str, claims: policy.Claims) -> None:
        conflict = Conflict(self.me, claims)
        self._update_contest(article, conflict)
        contested = article in self.contested
        mine = changed(claims[self.me])
        mine.tenure.CopyFrom(conflict.mine.tenure)
        acks = {self.me} | self.acks.get((article, mine.lamport), set())
        doubted = mine.lamport not in self.inherited and any(
            forgotten >= mine.lamport and member not in acks
            for member, forgotten in self.replica.forgotten().items()
        )
        has_majority = 2 * len(acks & set(self.roster.members)) > len(self.roster.members)
        match conflict.settle(Knowledge(contested=contested, forgotten_rival=doubted)):
            case "lose":
                reason, winner = conflict.loss_reason(), conflict.decider
                self.losses.append((article, reason, winner.member))
                self.release(article, pb.Loss(reason=reason, at=wall(), winner_since=winner.claim.since))
            case "renew":
                del mine.supersedes[:]
                mine.supersedes.extend(conflict.renewal_names())
                self._claim_anew(mine, claims)
            case "keep" if has_majority and not mine.established and not contested:
                mine.established = True
                mine.tenure.established = mine.tenure.established or mine.term
                self._write_claim(mine)

    def _acknowledge(self, member, claim):
        promise = (claim.term, claim.lamport, member)
        earlier = self.store.promises.get(claim.article, (0,))
        may_send = not claim.established if earlier == promise else earlier[0] < claim.term
        if not may_send or not self.linked:
            return
        sent = (claim.article, promise, self.replica.effective[member].instance.start)
        if sent in self.link.acknowledged:
            return
        self.link.acknowledged.add(sent)
        self.store.promises[claim.article] = promise
        self.store.save()
        ack = pb.PlainAck(article=claim.article, claim=policy.claim_id(member, claim))
        send = self.link.send if member == self.link.peer else self.multicast
        send(plain_acks=pb.PlainAcks(member=self.me, acks=[ack]))
