public import Replication

/// The facts that a node holds, and what follows from them.
public struct FactSet: Hashable, Sendable {
    /// The newsroom that they are about.
    public let newsroom: NewsroomID
    /// The facts.
    public private(set) var facts: [FactID: Fact] = [:]
    /// Who belongs to the newsroom.
    public private(set) var roster = Roster.empty
    /// Who votes under the policy `quorum`.
    public private(set) var voters = VoterChain.none
    /// The facts on which somebody's membership, role, removal or invite rests.
    private var countedForRoster: Set<FactID> = []
    /// Those whom a removed admin invited and nobody let in otherwise, each with the removal.
    private var fallen: [MemberID: FactID] = [:]
    /// The digest of the fact ids, in order: equal on nodes that hold the same facts.
    public private(set) var digest = Bytes32.zero
    /// The digest of the member ids, in order.
    public private(set) var rosterDigest = Bytes32.zero
    /// The digest of the keys that may know the newsroom's and should not, in order: those that
    /// were removed, and those whose invite admitted others.
    public private(set) var removedDigest = Bytes32.zero

    /// The facts on which anything rests.
    var counted: Set<FactID> { countedForRoster.union(voters.counted) }

    /// No facts yet.
    package init(newsroom: NewsroomID) { self.newsroom = newsroom }

    /// All facts, by their stamps: a long list is sent in parts, and each part then means something
    /// to whoever has the ones before.
    public var ordered: [Fact] {
        // order-free: sorted
        facts.values.sorted { ($0.lamport, $0.id) < ($1.lamport, $1.id) }
    }

    /// The rotation that the newsroom's key comes from; nil while it is the founding's.
    public var keyRotation: (author: MemberID, rotation: KeyRotation)? {
        guard let fact = roster.newsroomKey.flatMap({ facts[$0] }),
            case .newsroomKey(let rotation) = fact.body
        else { return nil }
        return (fact.author, rotation)
    }

    /// Whether somebody may know the newsroom's key who was removed.
    public var needsRotation: Bool {
        keyRotation.map { $0.rotation.removed != removedDigest }
            ?? !(roster.removed.isEmpty && roster.refused.isEmpty)
    }

    /// Adds facts: all, for one whose meaning hangs on another may come before it. Gives those that
    /// were new, in their order.
    public mutating func merge(_ new: [Fact], hash: ([UInt8]) -> Bytes32) -> [Fact] {
        var unknown: [Fact] = []
        for fact in new where facts[fact.id] == nil {
            facts[fact.id] = fact
            unknown.append(fact)
        }
        if !unknown.isEmpty { judge(after: unknown, hash: hash) }
        return unknown
    }

    /// Takes in facts from a member, or from this machine, within everybody's quota.
    ///
    /// - Parameter own: whose machine this is. What it joined with stays, though nobody may have
    ///   told it yet why it is a member.
    /// - Returns: what was new and is kept, in its order, and what is kept no more.
    mutating func take(
        _ new: [Fact], for own: MemberID, isBounded: Bool = true, hash: ([UInt8]) -> Bytes32
    ) -> (added: [Fact], left: [FactID]) {
        let unknown = merge(mayCount(new), hash: hash)
        guard isBounded, !unknown.isEmpty, roster.genesis != nil else { return (unknown, []) }
        let surplus = FactQuotas(facts, roster, voters, counted: counted).surplus()
            .filter { roster.includes(own) || !bears(own, $0) }
        guard !surplus.isEmpty else { return (unknown, []) }
        let dropped = surplus.compactMap { facts.removeValue(forKey: $0) }
        judge(after: dropped, hash: hash)
        return (
            unknown.filter { facts[$0.id] != nil },
            surplus.filter { id in !unknown.contains { $0.id == id } }
        )
    }

    private var judgedVoters: VoterChain {
        guard let genesis = roster.genesis, genesis.policy.rules.needsMajority,
            let founding = newsroom.genesis(among: facts)
        else { return .none }
        return VoterChain(founding: founding, genesis, facts: facts, called: roster.admitted)
    }

    /// Leaves out what throw-away keys say, before anything is judged: that is work.
    private func mayCount(_ new: [Fact]) -> [Fact] {
        guard let genesis = roster.genesis else { return new }
        // What voters decided rests on their word, wherever they are now.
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

    /// Whether a member joined with this fact.
    private func bears(_ member: MemberID, _ id: FactID) -> Bool {
        facts[id]?.author == member || invites(redeemedBy: member).contains { $0.id == id }
    }

    /// Judges all facts anew, once these came or went.
    private mutating func judge(after changed: [Fact], hash: ([UInt8]) -> Bytes32) {
        // Who belongs here does not hang on what is said of who votes.
        if changed.contains(where: { $0.succeeding == nil }) { judgeRoster(hash: hash) }
        voters = judgedVoters
        digest = hash(facts.keys.sorted().flatMap(\.digest.bytes))
    }

    private mutating func judgeRoster(hash: ([UInt8]) -> Bytes32) {
        let judged = Roster.judge(newsroom: newsroom, facts: facts)
        roster = judged?.roster ?? .empty
        countedForRoster = judged?.counted ?? []
        fallen = findFallen()
        rosterDigest = hash(roster.orderedIDs.flatMap(\.key.bytes))
        let outsiders = Set(roster.removed.keys).union(roster.refused.keys).sorted()
        removedDigest = hash(outsiders.flatMap(\.key.bytes))
    }

    /// What a stranger brings that makes it a member: of it only what members say and the
    /// redemptions that stand, not what throw-away keys may say. If others have the uses of its
    /// invite, only its redemption, so that admins learn of it.
    ///
    /// Nobody whom an admin admitted may be pushed out by it: every such member must stay one,
    /// unless a senior admin removed it. Of a stranger that would, the redemption counts all the
    /// same: it may have been handed the newsroom's key.
    func credible(_ brought: [Fact], from stranger: MemberID) -> [Fact] {
        guard let judged = Roster.judge(newsroom: newsroom, facts: facts(with: brought)),
            roster.orderedIDs.allSatisfy({
                judged.roster.includes($0) || roster.members[$0]?.isProvisional == true
                    || judged.roster.removed[$0] != nil
            })
        else {
            let own = brought.filter { $0.author == stranger }
            return refusedRedemptions(
                in: own, of: stranger, by: Roster(newsroom: newsroom, facts: facts(with: own)))
        }
        guard judged.roster.includes(stranger) else {
            return refusedRedemptions(in: brought, of: stranger, by: judged.roster)
        }
        return brought.filter { fact in
            if judged.counted.contains(fact.id) { return true }
            if case .member = fact.body { return false }
            return judged.roster.includes(fact.author)
        }
    }

    /// A stranger's redemptions of known invites whose uses others have; none if it is a member.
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

    private func facts(with others: [Fact]) -> [FactID: Fact] {
        facts.merging(others.map { ($0.id, $0) }) { $1 }
    }

    /// The facts by which a member shows a stranger that it is one: the genesis, and for it and
    /// each of its admins up to the founder, the invite, its redemption and admission, and the
    /// grant if one made it an admin.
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

    /// Whether a key belonged here and is out: it was removed, or whoever invited it was, or the
    /// use of its invite went to another.
    @inline(__always) public func hasLost(_ member: MemberID) -> Bool {
        !roster.includes(member) && isOut(member)
    }

    private func isOut(_ stranger: MemberID) -> Bool {
        lostBy(stranger) != nil || roster.refused[stranger].flatMap { facts[$0] } != nil
    }

    /// Why a key that belonged here is out; nil for a member, and for whoever never was one.
    public func loss(of member: MemberID) -> Refusal? {
        if roster.includes(member) { return nil }
        if lostBy(member) != nil { return .removed }
        return roster.refused[member].flatMap { facts[$0] }.map {
            isWithdrawn($0) ? .inviteWithdrawn : .inviteUsed
        }
    }

    /// What shows a lost key why it is out: the removal, that its author may remove, and that its
    /// editor got a fresh key; or whom an admin admitted by its invite, or that one took it back.
    /// It fits into what a stranger may say.
    public func evidence(against member: MemberID) -> [Fact] {
        if let id = lostBy(member), let removal = facts[id] {
            return credential(of: removal.author) + [removal]
                + [succession(after: removal, of: member)].compactMap(\.self)
        }
        return roster.refused[member].map { outcome(of: $0) } ?? []
    }

    /// What shows why an invite lets nobody in any more: whom an admin admitted by it, or that one
    /// took it back.
    func outcome(of invite: FactID) -> [Fact] {
        let rival = roster.orderedIDs.first { id in
            roster.members[id]?.redemption.flatMap { facts[$0] }.map {
                if case .member(let body) = $0.body { body.invite == invite } else { false }
            } ?? false
        }
        if let rival { return credential(of: rival) }
        let withdrawal = ordered.first { $0.body == .withdrawal(invite) }
        return withdrawal.map { credential(of: $0.author) + [$0] } ?? []
    }

    /// The invite that a member redeemed; nil for the founder.
    func invite(of member: MemberID) -> Fact? {
        guard let redemption = roster.members[member]?.redemption.flatMap({ facts[$0] }),
            case .member(let body) = redemption.body
        else { return nil }
        return facts[body.invite]
    }

    /// Whether an admin admitted a newcomer, as far as these facts tell beside those held.
    func isAdmitted(_ newcomer: MemberID, by new: [Fact]) -> Bool {
        Roster(newsroom: newsroom, facts: facts(with: new)).members[newcomer]?.admission != nil
    }

    func lostBy(_ member: MemberID) -> FactID? {
        roster.removed[member]?.removal ?? fallen[member]
    }

    private func findFallen() -> [MemberID: FactID] {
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
        facts.values.filter { fact in  // order-free: sorted
            if case .member = fact.body { fact.author == member } else { false }
        }.sorted { ($0.lamport, $0.id) < ($1.lamport, $1.id) }
    }

    /// The facts that made this key what it is, or was before it was removed. Whoever has just
    /// joined may know no more than its invite.
    private func admission(of id: MemberID) -> [Fact] {
        guard let member = roster.members[id] ?? roster.removed[id]?.member else {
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
