package import Replication

/// A member's refusal to let a newcomer join.
public struct JoinRejection: Hashable, Sendable {
    public let refusal: Refusal
    /// The member's address.
    public let endpoint: Endpoint
    /// How far the member's wall clock is ahead of this machine's, if known.
    public let clockLead: Span?
    /// The time since which this has been the latest refusal.
    let since: Moment
}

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
extension PeerLayer {
    public var joinProgress: JoinProgress {
        if roster.includes(member), membership.keyring.newsroomKey != nil { return .joined }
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
        guard membership.keyring.newsroomKey != nil, let newcomer = linkTable.links[id]?.member
        else { return }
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
    /// an admin. Returns the facts to merge.
    package mutating func redeem(
        _ invitation: HeldInvite, with shown: [Fact], from id: LinkID, _ out: inout Outbox
    ) -> [Fact]? {
        var known = FactSet(newsroom: membership.newsroom)
        _ = known.merge(shown, hash: out.signing.hash)
        var redeemed: FactID?
        if !known.roster.includes(member) {
            guard let invite = known.invite(of: invitation.inviteKey),
                case .invite(let terms) = invite.body,
                known.roster.members[invite.author]?.role == .admin
            else { return nil }
            guard now.wall <= terms.expires else {
                linkTable.recordRejection(.inviteExpired, on: id, at: now)
                refuse(id, .inviteExpired, &out)
                return nil
            }
            redeemed = invite.id
        }
        return shown + membership.endInvitation(redeeming: redeemed, out.signing)
    }

    /// Holds a stranger's facts back if it presents an expired invite, and returns whether it does.
    package mutating func holdsBack(_ new: [Fact], of stranger: MemberID, on id: LinkID) -> Bool {
        guard membership.isExpired(new, stranger) else { return false }
        linkTable.keepExpired(new, on: id)
        return true
    }

    /// Sends the proof of this node's new membership to all that have greeted it.
    package mutating func introduceEverywhere(_ out: inout Outbox) {
        for link in linkTable.links.keys.sorted() where linkTable.links[link]?.hello != nil {
            introduce(on: link, &out)
        }
    }

    /// Returns whether a newcomer may trust a member's facts, and refuses the link if not. A member
    /// that omits a removal listed in the newcomer's invite is out of date, or was itself removed.
    mutating func trusts(_ source: LinkID?, _ out: inout Outbox) -> Bool {
        guard membership.keyring.newsroomKey == nil, facts.lacksInviteRemovals(of: member) else {
            return true
        }
        if let source {
            linkTable.recordRejection(.factsMissing, on: source, at: now)
            refuse(source, .factsMissing, &out)
        }
        return false
    }

    /// Refuses a stranger. If it presented an invite of this newsroom, sends the reason why the
    /// invite does not admit it.
    package mutating func refuseStranger(_ id: LinkID, _ new: [Fact], _ out: inout Outbox) {
        node.drop(.refusedLink)
        let stranger = linkTable.links[id]?.member
        if let stranger, roster.removed[stranger] != nil { return refuse(id, .removed, &out) }
        let brought = facts.invites(redeemedIn: new, by: stranger)
        guard let invite = brought.first(where: { facts.facts[$0.id] != nil }) else {
            // Facts that the stranger sent earlier are filtered out when they are decoded again.
            let loss = stranger.flatMap { facts.exclusionReason(of: $0) }
            return refuse(id, loss ?? (brought.isEmpty ? .notAMember : .inviteUsed), &out)
        }
        introduce(on: id, &out)
        // An invite is void once its author has been removed.
        if let removal = roster.removed[invite.author].flatMap({ facts.facts[$0.removal] }) {
            out.send(.facts(facts.credential(of: removal.author) + [removal]), to: [id])
            return refuse(id, .removed, &out)
        }
        out.send(.facts(facts.outcome(of: invite.id)), to: [id])
        refuse(id, facts.isWithdrawn(invite) ? .inviteWithdrawn : .inviteUsed, &out)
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
