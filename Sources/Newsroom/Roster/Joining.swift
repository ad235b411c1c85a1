public import Replication

/// A newcomer's initial data, apart from the newsroom's id. It gets everything else from a member.
public struct HeldInvite: Hashable, Sendable, Codable {
    /// The invite's public key.
    public let inviteKey: Bytes32
    /// The newcomer's names.
    public let names: Names
    /// The newcomer's X25519 public key, to which newsroom keys are sealed.
    public let sealingKey: Bytes32

    /// Creates a held invite.
    public init(inviteKey: Bytes32, names: Names, sealingKey: Bytes32) {
        self.inviteKey = inviteKey
        self.names = names
        self.sealingKey = sealingKey
    }
}

/// Proof that the sender of a greeting holds an invite code.
public struct InviteProof: Hashable, Sendable, Codable {
    /// The invite's public key.
    public let inviteKey: Bytes32
    /// The invite key's signature over the greeting's tag. It is valid only from this newcomer to
    /// this member.
    public let signature: [UInt8]

    /// Creates a proof without verifying it.
    public init(inviteKey: Bytes32, signature: [UInt8]) {
        self.inviteKey = inviteKey
        self.signature = signature
    }
}

/// A member's refusal to let a newcomer join.
public struct JoinRejection: Hashable, Sendable {
    /// The reason.
    public let refusal: Refusal
    /// The member's address.
    public let endpoint: Endpoint
    /// How far the member's wall clock is ahead of this machine's, if known.
    public let clockLead: Span?
    /// The time since which this has been the latest refusal.
    let since: Moment
}

/// A newcomer's progress in joining.
public enum JoinProgress: Hashable, Sendable {
    /// No member of the newsroom has answered yet.
    case searching
    /// A member has answered. The value is the last rejection, if there was one.
    case met(JoinRejection?)
    /// The newcomer was refused, and other members are unlikely to answer differently.
    case refused(Refusal, JoinRejection?)
    /// The newcomer is a member and has the newsroom key.
    case joined
}

/// The join protocol for a newcomer that has only its invite code.
///
/// The newcomer's greeting proves that it holds an invite. The member replies with that invite and
/// the facts that prove its author is an admin. The newcomer redeems the invite, and is then
/// treated like any other member that the peer does not know yet.
extension NewsroomState {
    /// This newcomer's progress in joining.
    public var joinProgress: JoinProgress {
        if roster.includes(member), keyring.newsroomKey != nil { return .joined }
        let rejection = linkTable.lastJoinRejection
        if let loss = facts.exclusionReason(of: member) { return .refused(loss, rejection) }
        if let rejection, rejection.refusal.isFinal,
            moment - rejection.since >= NewsroomLimits.joinRejectionGrace
        {
            return .refused(rejection.refusal, rejection)
        }
        return facts.facts.isEmpty && rejection == nil ? .searching : .met(rejection)
    }

    /// Sends a newcomer the facts that it needs to redeem its invite, or the reason for refusing
    /// it.
    mutating func answerInviteProof(_ proof: InviteProof, on id: LinkID, _ out: inout Outbox) {
        // A node that is still joining cannot answer.
        guard keyring.newsroomKey != nil, let newcomer = linkTable.links[id]?.member else { return }
        // The newcomer's earlier attempt was interrupted.
        if roster.includes(newcomer) {
            return out.send(.facts(facts.credential(of: newcomer)), to: [id])
        }
        guard let invite = facts.invite(of: proof.inviteKey),
            case .invite(let terms) = invite.body
        else { return refuse(id, .inviteUnknown, &out) }
        if facts.isWithdrawn(invite) { return refuse(id, .inviteWithdrawn, &out) }
        if terms.expires < now.wall { return refuse(id, .inviteExpired, &out) }
        // A used-up invite is sent too, so that admins learn that somebody else has its code.
        out.send(.facts(facts.credential(of: invite.author) + [invite]), to: [id])
    }

    /// Redeems the invite that a member sent, if it matches this newcomer's code and its author is
    /// an admin.
    mutating func redeem(
        _ invitation: HeldInvite, with shown: [Fact], from id: LinkID, _ out: inout Outbox
    ) {
        var known = FactSet(newsroom: newsroom)
        _ = known.merge(shown, hash: out.signing.hash)
        var own: [Fact] = []
        if !known.roster.includes(member) {
            guard let invite = known.invite(of: invitation.inviteKey),
                case .invite(let terms) = invite.body,
                known.roster.members[invite.author]?.role == .admin
            else { return }
            guard now.wall <= terms.expires else {
                linkTable.note(.inviteExpired, on: id, at: now)
                return refuse(id, .inviteExpired, &out)
            }
            let redemption = Redemption(
                invite: invite.id, inviteKey: invitation.inviteKey, names: invitation.names,
                redeemed: now.wall, sealingKey: invitation.sealingKey)
            own = [out.signing.sign(.member(redemption), lamport: clock.tick())]
        }
        self.invitation = nil
        merge(shown + own, from: nil, stranger: nil, &out)
        for link in linkTable.links.keys.sorted() where linkTable.links[link]?.hello != nil {
            introduce(on: link, &out)
        }
    }

    /// Returns whether a newcomer may trust a member's facts, and refuses the link if not. A member
    /// that omits a removal listed in the newcomer's invite is out of date, or was itself removed.
    mutating func trusts(_ source: LinkID?, _ out: inout Outbox) -> Bool {
        guard keyring.newsroomKey == nil, facts.lacksInviteRemovals(of: member) else { return true }
        if let source {
            linkTable.note(.factsMissing, on: source, at: now)
            refuse(source, .factsMissing, &out)
        }
        return false
    }
}

extension Refusal {
    /// Whether other members are unlikely to answer differently.
    var isFinal: Bool {
        switch self {
        case .inviteExpired, .inviteUsed, .inviteWithdrawn, .removed: true
        case .otherNewsroom, .notAMember, .enoughLinks, .inviteUnknown, .factsMissing: false
        }
    }
}

extension FactSet {
    /// Returns the invite with this key. If an admin signed several, prefers one that has uses
    /// left.
    package func invite(of key: Bytes32) -> Fact? {
        let invites = ordered.filter { fact in
            if case .invite(let invite) = fact.body { invite.inviteKey == key } else { false }
        }
        return invites.first { roster.usesLeft[$0.id] != nil } ?? invites.first
    }

    /// Returns whether an admin withdrew an invite, or its author is no longer an admin.
    package func isWithdrawn(_ invite: Fact) -> Bool {
        guard roster.usesLeft[invite.id] == nil else { return false }
        return roster.members[invite.author]?.role != .admin
            || facts.values.contains { fact in  // order-free: any
                fact.body == .withdrawal(invite.id)
                    && roster.members[fact.author]?.role == .admin
            }
    }

    /// The newest effective removals, in ascending id order, for listing in a new invite.
    var newestRemovals: [FactID] {
        // order-free: sorted
        let removals = Set(roster.removed.values.map(\.removal)).compactMap { facts[$0] }
            .sorted { ($0.lamport, $0.id) > ($1.lamport, $1.id) }
        return removals.prefix(NewsroomLimits.removalsInInvite).map(\.id).sorted()
    }

    /// Returns whether a removal that is listed in the member's invite is missing.
    package func lacksInviteRemovals(of member: MemberID) -> Bool {
        invites(redeemedBy: member).contains { invite in
            guard case .invite(let terms) = invite.body else { return false }
            return terms.removals.contains { facts[$0] == nil }
        }
    }
}
