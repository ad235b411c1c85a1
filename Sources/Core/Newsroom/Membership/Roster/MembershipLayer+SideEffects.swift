public import Replication

/// Something that a roster change does besides its purpose.
public enum SideEffect: Hashable, Sendable {
    /// A key becomes a member.
    case admits(MemberID)
    /// A member loses its membership.
    case expels(MemberID)
    case changesRole(MemberID, Role)
    /// An invite admits more newcomers than before.
    case reopens(invite: FactID)
    /// An invite can no longer be used.
    case ends(invite: FactID)
}

/// A roster change affects only its target (I15). See Architecture.md, Invariants.
///
/// There are three exceptions:
///
/// - A removal that would have to keep more than `NewsroomLimits.remainingFacts` facts.
/// - Newcomers who have used one invite more often than it allows, and whom no admin's daemon has
///   confirmed yet. Removing one of them can admit another.
/// - Two removals whose authors did not know of each other's.
extension MembershipLayer {
    /// Returns a change together with the earlier decisions that it would void, signed again.
    ///
    /// Bo has removed Cy, whom Dee had appointed. When Dee recovers, Cy outranks Bo, and his
    /// removal no longer applies. Dee's daemon therefore removes Cy too.
    mutating func upholdingDecisions(after change: [Fact], _ signing: any FactSigning) -> [Fact] {
        let used = facts.facts.values.count { $0.author == member } + change.count
        // The change itself must never fail for the quota, nor must a rekeying's invite.
        let room = min(NewsroomLimits.upheldDecisions, NewsroomLimits.factsOfAdmin - used - 1)
        var upheld: [Fact] = []
        while upheld.count < room {
            let after = facts.roster(with: change + upheld)
            guard after.members[member]?.role == .admin else { break }
            let voided = voidedDecisions(in: after).filter { !upheld.map(\.body).contains($0) }
            guard !voided.isEmpty else { break }
            upheld += voided.prefix(room - upheld.count).map { sign($0, signing) }
        }
        return change + upheld
    }

    private func voidedDecisions(in after: Roster) -> [FactBody] {
        let removals = roster.removed.keys.sorted().compactMap { id -> FactBody? in
            guard let remains = roster.remains[id], after.everMember(id) != nil,
                case .removal(let earlier)? = facts.removal(of: id)?.body
            else { return nil }
            let ended = roster.endedByKey[id] ?? []
            let stillApplies = after.remains[id]?.isSubset(of: remains) == true
            let stillEnds = ended.isSubset(of: after.endedByKey[id] ?? [])
            guard !stillApplies || !stillEnds else { return nil }
            return .removal(
                Removal(member: id, remains: remains, reason: earlier.reason, ended: ended.sorted())
            )
        }
        // These removals also end their targets' invites.
        guard removals.isEmpty else { return removals }
        // The recovery key admits its grantee by itself, which frees her use of her invite.
        let redeemedLate = after.provisional.compactMap { roster.refused[$0] }
        return Set(redeemedLate).union(after.usesLeft.keys).sorted()
            .filter { roster.usesLeft[$0] == nil }.map { .withdrawal($0) }
    }

    /// Returns what else a permitted change would do. That never prevents the change, or a thief
    /// could make herself unremovable.
    public func sideEffects(of change: RosterChange, of target: MemberID) -> [SideEffect] {
        guard case .facts(let drafts) = draft(change, of: target) else { return [] }
        let after = facts.roster(with: drafts)
        let intended = [target] + roster.seats(of: target)
        let others = Set(roster.orderedIDs + after.orderedIDs).subtracting(intended).sorted()
        var effects = others.compactMap { id -> SideEffect? in
            guard let role = after.members[id]?.role else { return .expels(id) }
            guard let earlier = roster.members[id]?.role else { return .admits(id) }
            return role == earlier ? nil : .changesRole(id, role)
        }
        for id in Set(roster.usesLeft.keys).union(after.usesLeft.keys).sorted() {
            guard let fact = facts.facts[id], case .invite(let invite) = fact.body,
                invite.expires >= now.wall
            else { continue }
            if after.usesLeft[id] ?? 0 > roster.usesLeft[id] ?? 0 {
                effects.append(.reopens(invite: id))
            } else if after.usesLeft[id] == nil, fact.author != target {
                effects.append(.ends(invite: id))
            }
        }
        return effects
    }

    private func draft(_ change: RosterChange, of target: MemberID) -> RosterProposal {
        var trial = self
        let signer = DraftSigner(author: member)
        switch change {
        case .promotion: return trial.grant(target, signer)
        case .removal, .rekeying: return trial.remove(target, nil, signer)
        case .recovery:
            let key = DraftSigner(author: MemberID(roster.genesis?.recoveryKey ?? .zero))
            let grant = key.sign(.grant(Grant(member: target)), lamport: trial.node.clock.tick())
            return trial.adopt(grant, signer)
        case .departure, .renaming: return .facts([])
        }
    }
}

/// Makes unsigned facts, for evaluating a change before it is made. A fact's id is its stamp.
struct DraftSigner: FactSigning {
    let author: MemberID

    func sign(_ body: FactBody, lamport: LamportStamp) -> Fact {
        let id = (0..<Bytes32.count).map { UInt8(truncatingIfNeeded: lamport.value >> (8 * $0)) }
        return Fact(
            id: FactID(Bytes32(id) ?? .zero), author: author, lamport: lamport, body: body,
            statement: SignedStatement(content: [], signature: []))
    }

    func hash(_ bytes: [UInt8]) -> Bytes32 { .zero }
}
