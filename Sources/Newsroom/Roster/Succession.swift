public import Replication

/// Whose place an invite gives: an editor goes on under a fresh key, after its machine was stolen
/// or its home copied.
///
/// The old key proves nothing, for whoever has a copy of it could show it, too. So an admin ends
/// it, and hands the editor a code, as to any newcomer; what the editor had goes along in the
/// invite.
public struct Succession: Hashable, Sendable, Codable {
    /// The member whose key is out.
    public let member: MemberID
    /// The articles that it held, in order.
    public let articles: [ArticleID]
    /// The editor's other machines, in order.
    public let devices: [MemberID]

    /// A succession by its parts; of `articles` those are kept for which an invite has room.
    public init(of member: MemberID, articles: [ArticleID], devices: [MemberID]) {
        self.member = member
        self.devices = devices
        var room = NewsroomLimits.inheritedBytes
        self.articles = articles.filter { article in
            room -= article.text.utf8.count + 4
            return room >= 0
        }
    }
}

extension NewsroomState {
    /// Ends a member's key, and invites its editor under a fresh one.
    mutating func rekey(
        _ other: MemberID, _ terms: Invite, _ reason: Text?, _ out: inout Outbox
    ) {
        guard refusal(of: .rekeying, of: other) == nil, let role = roster.members[other]?.role
        else { return out.answer(.forbidden) }
        let held = lockTable.contests.keys.sorted().filter {
            lockTable.lock(of: $0)?.member == other
        }
        let devices = roster.orderedIDs.filter { $0 != other && isSameEditor($0, other) }
        let removal = removal(of: other, reason, out.signing)
        var known = facts
        _ = known.merge(removal, hash: out.signing.hash)
        let invite = Invite(
            inviteKey: terms.inviteKey, role: role, expires: terms.expires, uses: 1,
            removals: known.newestRemovals, signature: terms.signature,
            succession: Succession(of: other, articles: held, devices: devices))
        // At once, so that nobody is told of a removal alone.
        stage(removal + [sign(.invite(invite), out.signing)], &out)
    }

    /// Has an editor go on under a fresh key: with the articles that the old one held and nobody
    /// has claimed since, and among the same devices.
    mutating func followSuccessions(_ out: inout Outbox) {
        guard standing == .member, !isCloned(member), !isDiskRefusing else { return }
        if !hasInherited, detector.hasSynced, let left = facts.succession(of: member) {
            hasInherited = true
            out.write([.inherited])
            for article in left.articles { claim(article, ClaimDetails(), offline: false, &out) }
            for device in left.devices { vouch(for: device, true, &out) }
        }
        for device in workplace.ownDevices where !roster.includes(device) {
            guard let successor = facts.successor(of: device) else { continue }
            vouch(for: device, false, &out)
            vouch(for: successor, true, &out)
        }
    }
}

extension FactSet {
    /// What a member was left when it joined in the place of another one.
    func succession(of member: MemberID) -> Succession? {
        guard case .invite(let invite)? = invite(of: member)?.body else { return nil }
        return invite.succession
    }

    /// Who joined in the place of a member, by the word of the admin who ended that one's key.
    func successor(of former: MemberID) -> MemberID? {
        guard let removal = roster.removed[former].flatMap({ facts[$0.removal] }) else {
            return nil
        }
        return roster.orderedIDs.first {
            succession(of: $0)?.member == former && invite(of: $0)?.author == removal.author
        }
    }

    /// Whether whoever removed a member gave its editor a fresh key.
    public func isSucceeded(_ member: MemberID, by removal: Fact) -> Bool {
        succession(after: removal, of: member) != nil
    }

    /// The invite by which whoever removed a member gave its editor a fresh key.
    func succession(after removal: Fact, of member: MemberID) -> Fact? {
        ordered.first { fact in
            guard case .invite(let invite) = fact.body else { return false }
            return fact.author == removal.author && invite.succession?.member == member
        }
    }
}
