public import Replication

/// The facts that a node holds, and the roster and voters derived from them.
public struct FactSet: Hashable, Sendable {
    public let newsroom: NewsroomID
    public private(set) var facts: [FactID: Fact] = [:]
    /// The newsroom's members.
    public private(set) var roster = Roster.empty
    /// The voters under the policy `quorum`.
    public private(set) var voters = VoterChain.none
    /// The facts that a membership, role, removal or invite depends on.
    private(set) var countedForRoster: Set<FactID> = []
    /// The keys that were invited by a removed admin and not admitted in any other way, each with
    /// that admin's removal.
    private var removedWithInviter: [MemberID: FactID] = [:]
    /// The removals and withdrawals that once applied, and no longer do.
    public private(set) var lapses: [Lapse] = []
    /// The digest of the sorted fact ids. It is equal on nodes that hold the same facts.
    public private(set) var digest = Bytes32.zero
    /// The digest of the sorted member ids.
    public private(set) var rosterDigest = Bytes32.zero
    /// The digest of the sorted keys that may know the newsroom key but should not: removed keys,
    /// and keys whose invite admitted others instead.
    public private(set) var removedDigest = Bytes32.zero

    /// The facts that the roster or the voter chain depends on.
    package var counted: Set<FactID> { countedForRoster.union(voters.counted) }

    package init(newsroom: NewsroomID) { self.newsroom = newsroom }

    /// All facts in stamp order. A long list is sent in parts, and this order lets the receiver
    /// evaluate each part with only the earlier ones.
    public var ordered: [Fact] {
        facts.values.sorted { ($0.lamport, $0.id) < ($1.lamport, $1.id) }
    }

    /// The rotation that produced the current newsroom key, or nil for the initial key.
    public var keyRotation: (author: MemberID, rotation: KeyRotation)? {
        guard let fact = roster.newsroomKey.flatMap({ facts[$0] }),
            case .newsroomKey(let rotation) = fact.body
        else { return nil }
        return (fact.author, rotation)
    }

    /// Whether a removed or refused member may know the current newsroom key.
    public var needsRotation: Bool {
        keyRotation.map { $0.rotation.removed != removedDigest }
            ?? !(roster.removed.isEmpty && roster.refused.isEmpty)
    }

    /// Adds facts and returns the new ones, in the given order. Every fact is kept, because a fact
    /// may arrive before another that it depends on.
    public mutating func merge(_ new: [Fact], hash: ([UInt8]) -> Bytes32) -> [Fact] {
        var unknown: [Fact] = []
        for fact in new where facts[fact.id] == nil {
            facts[fact.id] = fact
            unknown.append(fact)
        }
        if !unknown.isEmpty { evaluate(after: unknown, hash: hash) }
        return unknown
    }

    /// Adds facts from a peer or from this machine, and enforces the fact quotas.
    ///
    /// - Parameter own: this node's member. The facts with which it joined are kept, even if it has
    ///   not yet received the facts that prove its membership.
    /// - Returns: the new facts that were kept, in the given order, and the ids of previously held
    ///   facts that were dropped.
    package mutating func mergeWithinQuotas(
        _ new: [Fact], for own: MemberID,

        hash: ([UInt8]) -> Bytes32
    ) -> (added: [Fact], left: [FactID]) {
        let unknown = merge(withoutUnknownAuthors(new), hash: hash)
        guard !unknown.isEmpty, roster.genesis != nil else { return (unknown, []) }
        let surplus = surplus().filter { roster.includes(own) || !hasJoinedWith(own, $0) }
        guard !surplus.isEmpty else { return (unknown, []) }
        let dropped = surplus.compactMap { facts.removeValue(forKey: $0) }
        evaluate(after: dropped, hash: hash)
        return (
            unknown.filter { facts[$0.id] != nil },
            surplus.filter { id in !unknown.contains { $0.id == id } }
        )
    }

    /// Returns the sorted ids of the facts that exceed their quota.
    func surplus() -> [FactID] { FactQuotas(facts, roster, voters, counted: counted).surplus() }

    private var evaluatedVoters: VoterChain {
        guard let genesis = roster.genesis, genesis.policy == .quorum,
            let founding = newsroom.genesis(among: facts)
        else { return .none }
        return VoterChain(founding: founding, genesis, facts: facts, called: roster.admitted)
    }

    /// Filters out facts signed by throwaway keys before the costly evaluation.
    private func withoutUnknownAuthors(_ new: [Fact]) -> [Fact] {
        guard let genesis = roster.genesis else { return new }
        // Decided configurations depend on their voters' facts, even if those voters have left.
        var authors = Set(voters.current?.configuration.voters ?? [])
        authors.insert(MemberID(genesis.recoveryKey))
        for fact in new {
            switch fact.body {
            case .member: authors.insert(fact.author)
            case .configuration(let next): authors.formUnion(next.voters)
            default: continue
            }
        }
        return withoutStrayFormat1(new).filter { fact in
            roster.includes(fact.author) || roster.removed[fact.author] != nil
                || authors.contains(fact.author) || roster.refused[fact.author] != nil
        }
    }

    /// Returns whether a fact is the member's own, or an invite that the member redeemed.
    private func hasJoinedWith(_ member: MemberID, _ id: FactID) -> Bool {
        facts[id]?.author == member || invites(redeemedBy: member).contains { $0.id == id }
    }

    /// Evaluates all facts again after `changed` were added or dropped.
    private mutating func evaluate(after changed: [Fact], hash: ([UInt8]) -> Bytes32) {
        // Facts about voters do not affect the roster.
        if changed.contains(where: { $0.succeeding == nil }) { evaluateRoster(hash: hash) }
        voters = evaluatedVoters
        digest = hash(facts.keys.sorted().flatMap(\.digest.bytes))
    }

    private mutating func evaluateRoster(hash: ([UInt8]) -> Bytes32) {
        let judged = Roster.evaluate(newsroom: newsroom, facts: facts)
        roster = judged?.roster ?? .empty
        countedForRoster = judged?.counted ?? []
        removedWithInviter = findRemovedWithInviter()
        lapses = findLapses()
        rosterDigest = hash(roster.orderedIDs.flatMap(\.key.bytes))
        let outsiders = Set(roster.removed.keys).union(roster.refused.keys).sorted()
        removedDigest = hash(outsiders.flatMap(\.key.bytes))
    }

    /// Returns the facts to accept from a stranger that presents proof of membership: facts by
    /// members and redemptions that take effect, but no facts by throwaway keys. If the uses of its
    /// invite were given to others, only its redemption is accepted, so that admins learn of it.
    /// While no admin has given them, nothing is accepted, because it would be a member.
    ///
    /// The facts must not displace an admitted member, unless a senior admin removed that member.
    /// If they would, the stranger's redemption is still accepted, because it may have received the
    /// newsroom key.
    func acceptableFacts(_ brought: [Fact], from stranger: MemberID) -> [Fact] {
        guard let judged = Roster.evaluate(newsroom: newsroom, facts: facts(with: brought)),
            roster.orderedIDs.allSatisfy({
                judged.roster.includes($0) || roster.members[$0]?.isProvisional == true
                    || judged.roster.removed[$0] != nil
            })
        else {
            let own = brought.filter { $0.author == stranger }
            return refusedRedemptions(
                in: own, of: stranger, by: roster(with: own))
        }
        guard judged.roster.includes(stranger) else {
            return refusedRedemptions(in: brought, of: stranger, by: judged.roster)
        }
        // Only the invite that admits it counts, because it may have tried a used code before.
        if let newcomer = judged.roster.members[stranger], newcomer.isProvisional,
            let id = newcomer.redemption,
            case .member(let redemption)? = (facts[id] ?? brought.first { $0.id == id })?.body,
            judged.roster.overused[redemption.invite] != nil
        {
            return []
        }
        return brought.filter { fact in
            if judged.counted.contains(fact.id) { return true }
            if case .member = fact.body { return false }
            return judged.roster.includes(fact.author)
        }
    }

    /// Returns a stranger's redemptions of known invites whose uses went to others. The result is
    /// empty if the stranger is a member.
    private func refusedRedemptions(
        in brought: [Fact], of stranger: MemberID, by judged: Roster
    ) -> [Fact] {
        guard !judged.includes(stranger) else { return [] }
        return brought.filter { fact in
            guard case .member(let redemption) = fact.body else { return false }
            return fact.author == stranger && facts[redemption.invite] != nil
                && judged.overused[redemption.invite]?.contains(stranger) == true
        }
    }

    /// Returns the roster that would follow from further facts.
    func roster(with new: [Fact]) -> Roster { Roster(newsroom: newsroom, facts: facts(with: new)) }

    private func facts(with others: [Fact]) -> [FactID: Fact] {
        facts.merging(others.map { ($0.id, $0) }) { $1 }
    }

    /// Returns the facts that prove a membership to a stranger: the genesis and, for the member and
    /// each admin in its chain up to the founder, the invite, redemption, admission and any grant.
    public func credential(of member: MemberID) -> [Fact] {
        var chain = newsroom.genesis(among: facts).map { [$0] } ?? []
        var seen: Set<MemberID> = [member]
        var queue = [member]
        while let id = queue.first {
            queue.removeFirst()
            let shown = admission(of: id).filter { fact in !chain.contains { $0.id == fact.id } }
            guard chain.count + shown.count <= NewsroomLimits.credentialFacts else { break }
            chain += shown
            for fact in shown where seen.insert(fact.author).inserted {
                queue.append(fact.author)
            }
        }
        return chain
    }

    /// Returns whether a key has lost its membership: it or its inviter was removed, or its
    /// invite's use went to another key.
    @inline(__always) public func isExcluded(_ member: MemberID) -> Bool {
        !roster.includes(member) && isExcludedStranger(member)
    }

    private func isExcludedStranger(_ stranger: MemberID) -> Bool {
        excludingRemoval(stranger) != nil || roster.refused[stranger].flatMap { facts[$0] } != nil
    }

    /// Returns why a key lost its membership, or nil for a current member or a key that never was
    /// one.
    public func exclusionReason(of member: MemberID) -> Refusal? {
        if roster.includes(member) { return nil }
        if excludingRemoval(member) != nil { return .removed }
        return roster.refused[member].flatMap { facts[$0] }.map {
            isWithdrawn($0) ? .inviteWithdrawn : .inviteUsed
        }
    }

    /// Returns the facts that prove to an excluded key why it is excluded.
    ///
    /// For a removal, these are the removal, its author's credential and any invite that gives the
    /// editor a new key. Otherwise they are the invite's `outcome(of:)`. The result fits within the
    /// size limit for a stranger's messages.
    public func evidence(against member: MemberID) -> [Fact] {
        if let id = excludingRemoval(member), let removal = facts[id] {
            return credential(of: removal.author) + [removal]
                + [succession(after: removal, of: member)].compactMap(\.self)
        }
        return roster.refused[member].map { outcome(of: $0) } ?? []
    }

    /// Returns the facts that prove why an invite admits nobody else: the credential of a member
    /// who was admitted with it, or its withdrawal.
    package func outcome(of invite: FactID) -> [Fact] {
        let rival = roster.orderedIDs.first { id in
            roster.members[id]?.redemption.flatMap { facts[$0] }.map {
                if case .member(let body) = $0.body { body.invite == invite } else { false }
            } ?? false
        }
        if let rival { return credential(of: rival) }
        let withdrawal = ordered.first { $0.body == .withdrawal(invite) }
        return withdrawal.map { credential(of: $0.author) + [$0] } ?? []
    }

    /// Returns the invite that a member redeemed, or nil for the founder.
    func invite(of member: MemberID) -> Fact? {
        guard let redemption = roster.members[member]?.redemption.flatMap({ facts[$0] }),
            case .member(let body) = redemption.body
        else { return nil }
        return facts[body.invite]
    }

    /// Returns whether an admin admitted a newcomer, according to the held facts and `new`.
    func isAdmitted(_ newcomer: MemberID, by new: [Fact]) -> Bool {
        roster(with: new).members[newcomer]?.admission != nil
    }

    func excludingRemoval(_ member: MemberID) -> FactID? {
        roster.removed[member]?.removal ?? removedWithInviter[member]
    }

    private func findRemovedWithInviter() -> [MemberID: FactID] {
        guard !roster.removed.isEmpty else { return [:] }
        var fallen: [MemberID: FactID] = [:]
        // order-free: minima
        for fact in facts.values where !roster.includes(fact.author) {
            guard case .member(let redemption) = fact.body,
                let inviter = facts[redemption.invite]?.author,
                let removal = roster.removed[inviter]?.removal
            else { continue }
            fallen[fact.author] = min(removal, fallen[fact.author] ?? removal)
        }
        return fallen
    }

    func invites(redeemedBy member: MemberID) -> [Fact] {
        redemptions(by: member).compactMap { redemption in
            guard case .member(let body) = redemption.body else { return nil }
            return facts[body.invite]
        }
    }

    private func redemptions(by member: MemberID) -> [Fact] {
        facts.values.filter { fact in
            if case .member = fact.body { fact.author == member } else { false }
        }.sorted { ($0.lamport, $0.id) < ($1.lamport, $1.id) }
    }

    /// Returns the facts that gave a key its current role, or its role before removal. A member
    /// that has just joined may know only its invite and redemption.
    private func admission(of id: MemberID) -> [Fact] {
        guard let member = roster.everMember(id) else {
            return Array((invites(redeemedBy: id).prefix(1) + redemptions(by: id).prefix(1)))
        }
        var shown: [Fact] = []
        if let redemption = member.redemption.flatMap({ facts[$0] }),
            case .member(let body) = redemption.body, let invite = facts[body.invite]
        {
            shown = [invite, redemption]
        }
        if let admission = member.admission.flatMap({ facts[$0] }) { shown.append(admission) }
        if let promotion = member.promotion.flatMap({ facts[$0] }),
            !shown.contains(where: { $0.id == promotion.id })
        {
            shown.append(promotion)
        }
        return shown
    }
}
