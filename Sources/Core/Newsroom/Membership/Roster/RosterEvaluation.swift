internal import Replication

/// Derives the roster from a set of facts, independently of their arrival order.
///
/// Admins are evaluated one at a time, always the most senior known admin next (`Seniority`),
/// starting with those appointed by the recovery key and then the founder. An admin's facts take
/// effect in this order: removals, invites, admissions, grants. A removal applies only to keys that
/// have not been evaluated yet, so never to an admin senior to its author. By an admin's turn,
/// every fact that could remove it has been applied. Of a removed admin's facts, only those listed
/// in its removals count. As a result:
///
/// - If two admins remove each other, the senior stays and the junior's removal is ignored. A
///   forged stamp cannot undo a removal, or let a removed admin remove others.
/// - There are no cycles, each admin is evaluated once, and arrival order is irrelevant.
/// - If the author of a removal is itself removed, its removal stays in effect only if it is listed
///   in `Removal.remains`.
///
/// An invite's uses go to the redeemers that admins admitted: first by its author's admissions,
/// then by those of the other admins in order of seniority. Nothing that a redeemer controls
/// (stamp, key, time) affects its rank. A redeemer of a remaining use is a provisional member. It
/// has no admin rights, so it can be evaluated last and cannot affect other members.
struct RosterEvaluation {
    private(set) var members: [MemberID: Member] = [:]
    private(set) var removed: [MemberID: Removed] = [:]
    /// The facts that a membership, role, removal or invite depends on.
    private(set) var counted: Set<FactID> = []
    /// The invites that were redeemed by more keys than they allow, each with those keys, sorted.
    private(set) var overused: [FactID: [MemberID]] = [:]
    /// The keys whose redemption failed because the invite was used up or withdrawn.
    private(set) var refused: [MemberID: FactID] = [:]

    /// The number of uses left for each invite that has any.
    private(set) var usesLeft: [FactID: Int] = [:]

    private let facts: [FactID: Fact]
    private let factsByAuthor: [MemberID: [Fact]]
    private let redemptions: [FactID: [Redeemed]]
    /// The facts of each removed key that stay valid: those listed in every removal of the key.
    private(set) var remains: [MemberID: Set<FactID>] = [:]
    /// The claims that each removed key's departure ends, with the removal that lists each.
    private(set) var ended: [MemberID: [StampID: FactID]] = [:]
    /// All admitted keys, including those removed since.
    private var joined: Set<MemberID> = []
    private var candidates: Set<Seniority> = []
    /// Grants to keys that have not joined yet.
    private var earlyGrants: [MemberID: [Seniority]] = [:]
    private var evaluatedAdmins: Set<MemberID> = []
    private var invites: [FactID: EffectiveInvite] = [:]
    /// Admissions whose invite has not been evaluated yet, each with its admin, most senior first.
    private var earlyAdmissions: [FactID: [(admission: Fact, by: Seniority)]] = [:]
    private(set) var withdrawn: Set<FactID> = []

    fileprivate struct Redeemed {
        let fact: Fact
        let redemption: Redemption
    }

    private struct EffectiveInvite {
        let fact: Fact
        let invite: Invite
        let admin: Seniority
        /// The keys that took the invite's uses, including those removed since.
        var guests: [MemberID] = []
    }

    /// Evaluates `facts`, which include `founding`, the fact that contains `genesis`.
    init(_ genesis: Genesis, _ founding: Fact, facts: [FactID: Fact]) {
        self.facts = facts
        var said: [MemberID: [Fact]] = [:]
        for fact in facts.values { said[fact.author, default: []].append(fact) }
        self.factsByAuthor = said.mapValues {
            $0.sorted { ($0.lamport, $0.id) < ($1.lamport, $1.id) }
        }
        redemptions = RosterEvaluation.redemptions(in: facts)
        counted = [founding.id]
        joined = [founding.author]
        members[founding.author] = Member(
            id: founding.author, names: genesis.founder, sealingKey: genesis.sealingKey,
            role: .admin, depth: 0, joined: .unknown, redemption: nil)
        candidates = [
            Seniority(depth: 0, stamp: .zero, fact: founding.id, member: founding.author)
        ]
        recover(genesis.recoveryKey)
        while let next = candidates.min() {
            candidates.remove(next)
            if !joined.contains(next.member) {
                earlyGrants[next.member, default: []].append(next)
            } else if (members[next.member] ?? removed[next.member]?.member)?.host == nil,
                evaluatedAdmins.insert(next.member).inserted
            {
                evaluate(next)
            }
        }
        for id in invites.keys.sorted() { admitProvisionally(by: id) }
        applyDepartures()
        rename()
    }

    /// Applies the removals by which editors leave. An admin must be removed by another admin
    /// instead: its facts affect others, and only others can attest which of them it signed before
    /// it left.
    private mutating func applyDepartures() {
        for (id, member) in members where member.role == .editor {  // order-free: independent
            for fact in factsByAuthor[id] ?? [] {
                guard case .removal(let removal) = fact.body, removal.member == id else { continue }
                guard removed[id] == nil else {
                    shortenList(of: id, to: removal.ended, by: fact)
                    continue
                }
                counted.insert(fact.id)
                list(removal, by: fact)
                remains[id] = Set(removal.remains)
                removed[id] = Removed(removal: fact.id, member: member)
                members[id] = nil
            }
        }
    }

    /// Applies a further leave. It can be backdated, so only the claims in every leave count: a key
    /// that has left can end nothing more.
    private mutating func shortenList(of leaver: MemberID, to listed: [StampID], by fact: Fact) {
        guard let before = ended[leaver] else { return }
        let after = before.filter { listed.contains($0.key) }
        if after.count < before.count { counted.insert(fact.id) }
        ended[leaver] = after
    }

    private mutating func list(_ removal: Removal, by fact: Fact) {
        // order-free: a list
        for claim in removal.ended where ended[removal.member]?[claim] == nil {
            ended[removal.member, default: [:]][claim] = fact.id
        }
    }

    /// Applies each member's latest rename.
    private mutating func rename() {
        for (id, facts) in factsByAuthor {  // order-free: independent
            guard members[id] != nil || removed[id]?.member != nil else { continue }
            let heard = facts.last { fact in
                if case .rename = fact.body {
                    remains[id]?.contains(fact.id) ?? true
                } else {
                    false
                }
            }
            guard let heard, case .rename(let names) = heard.body else { continue }
            counted.insert(heard.id)
            members[id]?.names = names
            removed[id]?.member?.names = names
        }
    }

    private static func redemptions(in facts: [FactID: Fact]) -> [FactID: [Redeemed]] {
        var found: [FactID: [Redeemed]] = [:]
        // order-free: sorted below
        for fact in facts.values {
            guard case .member(let redemption) = fact.body else { continue }
            found[redemption.invite, default: []].append(
                Redeemed(fact: fact, redemption: redemption))
        }
        return found.mapValues { redeemed in redeemed.sorted { $0.fact.id < $1.fact.id } }
    }

    // MARK: An admin's facts

    private mutating func evaluate(_ admin: Seniority) {
        members[admin.member] = members[admin.member]?.promoted(admin)
        if let former = removed[admin.member]?.member {
            removed[admin.member]?.member = former.promoted(admin)
        }
        counted.insert(admin.fact)
        let heard = (factsByAuthor[admin.member] ?? []).filter {
            remains[admin.member]?.contains($0.id) ?? true
        }
        for fact in heard {
            if case .removal(let removal) = fact.body { remove(removal, by: fact) }
            if case .withdrawal(let invite) = fact.body { withdrawn.insert(invite) }
        }
        for fact in heard {
            guard case .invite(let invite) = fact.body else { continue }
            invites[fact.id] = EffectiveInvite(fact: fact, invite: invite, admin: admin)
            // A newcomer rejects a set of facts that lacks these removals.
            counted.formUnion(
                invite.removals.filter { id in
                    if case .removal = facts[id]?.body { true } else { false }
                })
        }
        for fact in heard {
            if case .admission(let admission) = fact.body { admit(admission, fact, by: admin) }
        }
        for fact in heard {
            for (early, other) in earlyAdmissions.removeValue(forKey: fact.id) ?? [] {
                guard case .admission(let admission) = early.body else { continue }
                admit(admission, early, by: other)
            }
        }
        for invite in heard where invite.isFormat1 {
            let all = (redemptions[invite.id] ?? []).map(\.fact)
            for guest in Fact.rankedByFormat1(all) { admit(guest, nil, by: admin) }
        }
        for fact in heard {
            guard case .grant(let grant) = fact.body else { continue }
            promote(
                Seniority(
                    depth: admin.depthBelow, stamp: fact.lamport, fact: fact.id,
                    member: grant.member))
        }
    }

    private mutating func remove(_ removal: Removal, by fact: Fact) {
        let target = removal.member
        guard !evaluatedAdmins.contains(target) else { return }
        counted.insert(fact.id)
        list(removal, by: fact)
        let listed = Set(removal.remains)
        remains[target] = remains[target]?.intersection(listed) ?? listed
        if removed[target] == nil {
            removed[target] = Removed(removal: fact.id, member: members[target])
        }
        members[target] = nil
    }

    // MARK: Newcomers

    private func isValid(_ redeemed: Redeemed, of heard: EffectiveInvite) -> Bool {
        redeemed.redemption.inviteKey == heard.invite.inviteKey
            && redeemed.redemption.redeemed <= heard.invite.expires
            // A removed admin may still hold the invite's key.
            && remains[heard.admin.member]?.contains(redeemed.fact.id) ?? true
    }

    private mutating func admit(_ admission: Admission, _ fact: Fact, by admin: Seniority) {
        guard let redemption = facts[admission.redemption],
            case .member(let body) = redemption.body
        else { return }
        guard invites[body.invite] != nil else {
            earlyAdmissions[body.invite, default: []].append((fact, admin))
            return
        }
        admit(redemption, fact.id, by: admin)
    }

    /// Makes a redeemer a permanent member if the invite has a use left. The use stays taken if the
    /// member is removed; otherwise a holder of the code could rejoin under another key.
    ///
    /// - Parameter admission: nil for a format 1 redemption, which needs none.
    private mutating func admit(_ redemption: Fact, _ admission: FactID?, by admin: Seniority) {
        guard case .member(let body) = redemption.body, let heard = invites[body.invite] else {
            return
        }
        let redeemed = Redeemed(fact: redemption, redemption: body)
        guard heard.guests.count < heard.invite.uses, isValid(redeemed, of: heard),
            !joined.contains(redemption.author)
        else { return }
        // Below both the inviter and the admitter, so that the newcomer is senior to neither.
        let depth = max(heard.admin.depthBelow, admin.depthBelow)
        var member = redeemed.member(depth: depth)
        member.admission = admission
        member.isFromFormat1 = redemption.isFormat1 && heard.fact.isFormat1
        guard join(member) else { return }
        invites[body.invite]?.guests.append(member.id)
        counted.formUnion([body.invite, redemption.id, admission].compactMap(\.self))
        guard heard.invite.role == .admin else { return }
        promote(
            Seniority(
                depth: depth, stamp: heard.fact.lamport, fact: heard.fact.id, member: member.id))
    }

    /// Makes the redeemers of an invite with uses left provisional members, until an admin's daemon
    /// chooses among them. Records the invite as overused if it has too many redeemers.
    private mutating func admitProvisionally(by id: FactID) {
        guard let heard = invites[id] else { return }
        var guests = heard.guests
        var waiting: [Redeemed] = []
        var redeemers = joined.union(members.keys)
        for redeemed in redemptions[id] ?? []
        where isValid(redeemed, of: heard) && redeemers.insert(redeemed.fact.author).inserted {
            if removed[redeemed.fact.author] == nil {
                waiting.append(redeemed)
            } else {
                guests.append(redeemed.fact.author)
            }
        }
        let isWithdrawn = withdrawn.contains(id)
        if !waiting.isEmpty, !isWithdrawn, guests.count + waiting.count > heard.invite.uses {
            overused[id] = (guests + waiting.map(\.fact.author)).sorted()
        }
        // Format 1 codes can no longer be redeemed.
        let uses = isWithdrawn || heard.fact.isFormat1 ? 0 : heard.invite.uses - guests.count
        let room = uses > 0 ? uses + NewsroomLimits.rivalRedemptions : 0
        for (place, redeemed) in waiting.enumerated() {
            let author = redeemed.fact.author
            guard place < room, members.count < NewsroomLimits.members else {
                refused[author] = id
                continue
            }
            members[author] = redeemed.member(depth: heard.admin.depthBelow)
            counted.formUnion([id, redeemed.fact.id])
        }
        // A removed admin's invite stays listed for those who have used it, and admits nobody else.
        let isOpen = remains[heard.admin.member] == nil
        if isOpen, uses > waiting.count { usesLeft[id] = uses - waiting.count }
    }

    /// Adds a member, or records its details if its key was removed. Returns false if the member
    /// limit is reached.
    private mutating func join(_ member: Member) -> Bool {
        if removed[member.id] != nil {
            removed[member.id]?.member = member
        } else {
            guard members.count < NewsroomLimits.members else { return false }
            members[member.id] = member
        }
        joined.insert(member.id)
        candidates.formUnion(earlyGrants.removeValue(forKey: member.id) ?? [])
        return true
    }

    private mutating func promote(_ place: Seniority) {
        if joined.contains(place.member) {
            candidates.insert(place)
        } else {
            earlyGrants[place.member, default: []].append(place)
        }
    }

    /// Applies the recovery key's grants. The grantee may have redeemed any invite at all, because
    /// the invite's author may be the admin who has to be removed.
    private mutating func recover(_ recoveryKey: Bytes32) {
        for fact in factsByAuthor[MemberID(recoveryKey)] ?? [] {
            guard case .grant(let grant) = fact.body else { continue }
            if !joined.contains(grant.member) {
                let redeemed = (factsByAuthor[grant.member] ?? []).compactMap { own -> Redeemed? in
                    guard case .member(let redemption) = own.body, facts[redemption.invite] != nil
                    else { return nil }
                    return Redeemed(fact: own, redemption: redemption)
                }.first
                guard let redeemed else { continue }
                var member = redeemed.member(depth: 0)
                member.admission = fact.id
                _ = join(member)
                counted.formUnion([redeemed.fact.id, redeemed.redemption.invite])
            }
            candidates.insert(.recovery(fact, to: grant.member))
        }
    }
}

extension RosterEvaluation.Redeemed {
    fileprivate func member(depth: Int) -> Member {
        Member(
            id: fact.author, names: redemption.names, sealingKey: redemption.sealingKey,
            role: .editor, depth: depth, joined: redemption.redeemed, redemption: fact.id,
            host: redemption.host)
    }
}

extension Member {
    fileprivate func promoted(_ place: Seniority) -> Member {
        var admin = self
        admin.role = .admin
        admin.depth = max(place.depth, 0)
        admin.seniority = place
        admin.promotion = place.fact
        return admin
    }
}
