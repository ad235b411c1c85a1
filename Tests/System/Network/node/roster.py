"""The set of facts, and the roster that follows from it."""

import heapq
from collections import Counter

from keys import sha256, verifies
from wire import pb

ROLES = (pb.ROLE_EDITOR, pb.ROLE_ADMIN)


class Roster:
    def __init__(self, newsroom):
        self.newsroom = newsroom
        self.facts = {}  # Records by fact id.
        self.members = {}  # The fact ids of each member's credential.
        self.admins = set()

    def digest(self):
        return sha256(b"".join(sorted(self.facts))) if self.facts else bytes(32)

    def ordered(self, ids=None):
        return sorted(self.facts if ids is None else ids, key=lambda i: (self.facts[i].body.lamport, i))

    def signed(self, ids=None):
        return [self.facts[i].signed for i in self.ordered(ids)]

    def select(self, kind, author=None):
        """Yields the id, author and body of each fact of one kind, by stamp and id."""
        for fact_id in self.ordered():
            _, member, fact = self.facts[fact_id]
            if fact.WhichOneof("body") == kind and author in (None, member):
                yield fact_id, member, getattr(fact, kind)

    def add(self, records):
        """Keeps the valid facts, and returns whether any was new."""
        count = len(self.facts)
        for record in records:
            if self._valid(record):
                self.facts[sha256(record.signed.content)] = record
        if len(self.facts) == count:
            return False
        derivation = _Derivation(self)
        self.members, self.admins = derivation.members, derivation.visited
        return True

    def rotation(self):
        """Returns the author and body of the current KeyRotation, or None."""
        rotations = [fact for fact in self.select("newsroom_key") if fact[1] in self.admins]
        return min(rotations, key=lambda fact: (-fact[2].generation, fact[0]))[1:] if rotations else None

    def _valid(self, record):
        invite, redemption = record.body.invite, record.body.member
        if record.body.HasField("invite"):
            text = b"byline inviter" + self.newsroom + record.member
            return verifies(invite.invite_key, invite.signature, text)
        if record.body.HasField("member"):
            text = b"byline redemption" + self.newsroom + redemption.invite + record.member
            return verifies(redemption.invite_key, redemption.invite_signature, text)
        return True


class _Derivation:
    """Visits each admin once, most senior first."""

    def __init__(self, roster):
        self.roster = roster
        self.members, self.visited, self.withdrawn = {}, set(), set()
        self.remains = {}  # For each removed key, its facts that still count.
        self.invites = {}  # By fact id: the Invite, and its author's key, depth and credential.
        self.used = Counter()
        self.queue = []
        for genesis_id, founder, genesis in roster.select("genesis"):
            self.members[founder] = {genesis_id}
            self.queue.append((0, 0, genesis_id, founder))
            for fact_id, _, grant in roster.select("grant", genesis.recovery_key):
                heapq.heappush(self.queue, (-1, -roster.facts[fact_id].body.lamport, fact_id, grant.member))
        while self.queue:
            depth, _, _, admin = heapq.heappop(self.queue)
            if admin not in self.visited:
                self._visit(admin, max(depth, 0))
        self._add_provisional()
        for _, author, removal in roster.select("removal"):
            if removal.member == author and author not in self.visited:
                self.remains.setdefault(author, set())
        self.members = {key: ids for key, ids in self.members.items() if key not in self.remains}
        self.visited -= set(self.remains)

    def _counts(self, author, fact_id):
        return author not in self.remains or fact_id in self.remains[author]

    def _own(self, kind, admin):
        return [(i, body) for i, _, body in self.roster.select(kind, admin) if self._counts(admin, i)]

    def _promote(self, member, depth, fact_id):
        heapq.heappush(self.queue, (depth, self.roster.facts[fact_id].body.lamport, fact_id, member))

    def _redeemed(self, fact_id):
        """Returns the id of the Invite that a fact validly redeems, or None."""
        record = self.roster.facts.get(fact_id)
        if record is None or record.body.member.invite not in self.invites:
            return None
        redemption = record.body.member
        invite, inviter, _, _ = self.invites[redemption.invite]
        valid = redemption.invite_key == invite.invite_key and redemption.redeemed <= invite.expires
        return redemption.invite if valid and self._counts(inviter, fact_id) else None

    def _visit(self, admin, depth):
        credential = self.members.get(admin, set())
        for _, removal in self._own("removal", admin):
            if removal.member not in self.visited:
                listed = set(removal.remains)
                self.remains[removal.member] = self.remains.get(removal.member, listed) & listed
        self.visited.add(admin)
        self.withdrawn.update(withdrawal.invite for _, withdrawal in self._own("withdrawal", admin))
        for fact_id, invite in self._own("invite", admin):
            if invite.role in ROLES:
                self.invites[fact_id] = (invite, admin, depth, credential | {fact_id})
        for fact_id, admission in self._own("admission", admin):
            invite_id = self._redeemed(admission.redemption)
            if invite_id is None:
                continue
            invite, _, inviter_depth, chain = self.invites[invite_id]
            member = self.roster.facts[admission.redemption].member
            if member not in self.members and self.used[invite_id] < invite.uses:
                self.used[invite_id] += 1
                self.members[member] = chain | credential | {admission.redemption, fact_id}
                if invite.role == pb.ROLE_ADMIN:
                    self._promote(member, max(depth, inviter_depth) + 1, invite_id)
        for fact_id, grant in self._own("grant", admin):
            if grant.member in self.members:
                self.members[grant.member] = self.members[grant.member] | credential | {fact_id}
                self._promote(grant.member, depth + 1, fact_id)

    def _add_provisional(self):
        added = Counter()
        for fact_id, member, _ in sorted(self.roster.select("member"), key=lambda fact: fact[0]):
            invite_id = self._redeemed(fact_id)
            if invite_id is None or invite_id in self.withdrawn or member in self.members:
                continue
            invite, _, _, chain = self.invites[invite_id]
            left = invite.uses - self.used[invite_id]
            if left > 0 and added[invite_id] < left + 4:
                added[invite_id] += 1
                self.members[member] = chain | {fact_id}
