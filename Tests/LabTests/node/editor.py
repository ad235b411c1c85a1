"""A node that claims, releases and acknowledges under the advisory policy.

It treats `unaware` and `missed` as false, and claims only free articles unless it takes them over.
It has no wait line, does not track liveness, and keeps its claims however long it was away.
"""

import policy
from node import Node
from wire import changed, pb, wall


class Editor(Node):
    def __init__(self, *arguments, **options):
        super().__init__(*arguments, **options)
        self.acks = {}  # The members that acknowledged an own claim, by article and stamp.
        self.losses = []  # The article, the reason and the author of the deciding claim.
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
            self._claim_anew(claim, claims, deciding)
        return self.holder(article) == self.me

    def release(self, article, loss=None):
        mine = self.replica.claims(article).get(self.me)
        if mine and not mine.released:
            released = changed(mine, released=True, established=False, context=b"")
            if loss:
                released.loss.CopyFrom(loss)
            self._write_claim(released)

    def _write_claim(self, claim):
        self.store.claims[claim.article] = claim.SerializeToString()
        self.store.save()
        self.write(b"c" + claim.article.encode(), claim=claim)

    def _claim_anew(self, details, claims, superseded):
        promised = self.store.promises.get(details.article, (0,))[0]
        term = policy.next_term(claims, promised, self.replica.forgotten())
        self.store.observe(term - 1)
        claim = changed(details, term=term, lamport=self.store.stamp(), established=False)
        del claim.supersedes[:]
        if superseded:
            claim.supersedes.append(policy.claim_id(superseded, claims[superseded]))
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

    def settle(self):
        for article in self.replica.articles():
            claims = self.replica.claims(article)
            deciding = policy.deciding(claims)
            if self.me in claims and not claims[self.me].released:
                self._settle_own(article, claims, deciding)
            if deciding != self.me and not claims[deciding].released:
                self._acknowledge(deciding, claims[deciding])

    def _settle_own(self, article, claims, deciding):
        mine, winner = claims[self.me], claims[deciding]
        acks = {self.me} | self.acks.get((article, mine.lamport), set())
        doubted = mine.lamport not in self.inherited and any(
            forgotten >= mine.lamport and member not in acks
            for member, forgotten in self.replica.forgotten().items()
        )
        if deciding != self.me:
            reason = policy.loss_reason(self.me, mine, winner)
            self.losses.append((article, reason, deciding))
            self.release(article, pb.Loss(reason=reason, at=wall(), winner_since=winner.since))
        elif doubted or policy.contested(self.me, claims):
            self._claim_anew(mine, claims, self.me)
        elif not mine.established and 2 * len(acks & set(self.roster.members)) > len(self.roster.members):
            self._write_claim(changed(mine, established=True))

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
