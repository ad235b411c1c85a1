internal import Replication

/// Limits the number of facts that are kept permanently. The quotas are separate, so a flood of
/// facts cannot block other roster changes.
///
/// Which facts are dropped depends only on the whole set, not on arrival order, so all nodes keep
/// the same facts. Within a quota, facts that nothing depends on are dropped first, highest id
/// first. A digest cannot be chosen freely, so a flood soon stops changing the set.
struct FactQuotas {
    private enum Quota: Hashable {
        /// The redemptions of an invite.
        case invite(FactID)
        /// An author's rotations of the newsroom key. Only the newest can take effect.
        case rotation(MemberID)
        /// An author's facts about the next configuration. Only the newest of each kind can take
        /// effect.
        case vote(MemberID, VoteKind)
        /// Facts about configurations that are already decided.
        case decided
        /// All other facts of an author.
        case author(MemberID)
    }

    private enum VoteKind: Hashable { case configuration, seal, acceptance }

    private let facts: [FactID: Fact]
    private let roster: Roster
    private let voters: VoterChain
    private let counted: Set<FactID>

    /// Creates the quotas for `facts`. The other arguments must be derived from the same facts.
    init(_ facts: [FactID: Fact], _ roster: Roster, _ voters: VoterChain, counted: Set<FactID>) {
        self.facts = facts
        self.roster = roster
        self.voters = voters
        self.counted = counted
    }

    /// Returns the sorted ids of the facts that exceed their quota.
    func surplus() -> [FactID] {
        var groups: [Quota: [Fact]] = [:]
        for fact in facts.values {  // order-free: sorted below
            groups[quota(of: fact), default: []].append(fact)
        }
        var surplus: [FactID] = []
        for (quota, group) in groups {  // order-free: sorted below
            guard let limit = limit(of: quota) else {
                surplus += group.map(\.id).filter { !counted.contains($0) }
                continue
            }
            guard group.count > limit else { continue }
            surplus += group.sorted(by: comesFirst).dropFirst(limit).map(\.id)
        }
        return surplus.sorted()
    }

    private func quota(of fact: Fact) -> Quota {
        switch fact.body {
        case .member(let redemption): .invite(redemption.invite)
        case .newsroomKey: .rotation(fact.author)
        case .configuration: vote(fact, .configuration)
        case .seal: vote(fact, .seal)
        case .acceptance: vote(fact, .acceptance)
        default: .author(fact.author)
        }
    }

    private func vote(_ fact: Fact, _ kind: VoteKind) -> Quota {
        let isDecided = counted.contains(fact.id) || fact.succeeding.map(voters.isPast) ?? true
        return isDecided ? .decided : .vote(fact.author, kind)
    }

    /// Returns a quota's size, or nil if it has none, as for an author that never was a member. In
    /// that case only the facts that something depends on are kept.
    private func limit(of quota: Quota) -> Int? {
        switch quota {
        case .invite(let id):
            guard let fact = facts[id], case .invite(let invite) = fact.body,
                role(of: fact.author) == .admin
            else { return nil }
            return invite.uses + NewsroomLimits.rivalRedemptions
        case .rotation(let author): return role(of: author) == .admin ? 1 : nil
        case .vote(let author, _): return voters.current == nil || role(of: author) == nil ? nil : 1
        case .decided: return nil
        case .author(let author):
            return switch role(of: author) {
            case .admin: NewsroomLimits.factsOfAdmin
            case .editor: NewsroomLimits.factsOfEditor
            case nil: nil
            }
        }
    }

    private func role(of author: MemberID) -> Role? {
        if author.key == roster.genesis?.recoveryKey { return .admin }
        return roster.everMember(author)?.role
    }

    private func comesFirst(_ left: Fact, _ right: Fact) -> Bool {
        if left.succeeding != nil, left.lamport != right.lamport {
            return left.lamport > right.lamport
        }
        if case .newsroomKey(let first) = left.body, case .newsroomKey(let second) = right.body,
            first.generation != second.generation
        {
            return first.generation > second.generation
        }
        let isFirst = counted.contains(left.id)
        let isSecond = counted.contains(right.id)
        return isFirst == isSecond ? left.id < right.id : isFirst
    }
}
