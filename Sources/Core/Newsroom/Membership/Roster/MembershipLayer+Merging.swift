package import Replication

/// Adds facts to the set.
extension MembershipLayer {
    package mutating func restore(_ boot: Boot, _ out: inout Outbox) {
        keyring = Keyring(newsroomKey: boot.newsroomKey)
        invitation = boot.invitation
        adminHeard = boot.adminHeard
        _ = facts.mergeWithinQuotas(
            boot.facts, for: member, hash: out.signing.hash)
        // A crash may have come between storing a fact and deleting the one that it displaced. No
        // peer would accept that one again, so the fact sets would differ for good.
        let surplus = boot.facts.filter { facts.facts[$0.id] == nil }
        if !surplus.isEmpty { node.mark(.surplusFactsRestored) }
        out.write(surplus.map { .forgetFact($0.id) })
    }

    /// Merges and persists facts. Returns those that were added, or nil if nothing has changed.
    ///
    /// - Parameter stranger: the sender, or nil if it is a member or this machine.
    package mutating func merge(
        _ new: [Fact], stranger: MemberID?, _ out: inout Outbox
    ) -> [Fact]? {
        let credible = stranger.map { facts.acceptableFacts(new, from: $0) } ?? new
        let (added, left) = facts.mergeWithinQuotas(
            credible, for: member, hash: out.signing.hash)
        // Facts about a change of voters are obsolete once it is decided, so they are not counted.
        for fact in credible where facts.facts[fact.id] == nil && fact.succeeding == nil {
            node.drop(.factQuota)
        }
        guard !added.isEmpty || !left.isEmpty else { return nil }
        // No fact is rejected for its stamp: facts are evaluated as a set, and no claim has to
        // exceed their stamps.
        for fact in added where roster.includes(fact.author) {
            node.advanceClock(fact.lamport, from: fact.author)
        }
        node.clock.merge(facts.voters.current?.configuration.floor ?? .zero)
        let unwritten = added.filter { !stagedFacts.contains($0) }
        out.write(unwritten.map { .fact($0) } + left.map { .forgetFact($0) })
        return added
    }

    /// Signs this newcomer's redemption of an invite. Without one, it is a member already.
    package mutating func endInvitation(redeeming invite: FactID?, _ signing: any Signing) -> [Fact]
    {
        guard let invitation = invitation.take(), let invite else { return [] }
        let redemption = Redemption(
            invite: invite, inviteKey: invitation.inviteKey, names: invitation.names,
            redeemed: now.wall, sealingKey: invitation.sealingKey, host: invitation.host)
        return [sign(.member(redemption), signing)]
    }
}
