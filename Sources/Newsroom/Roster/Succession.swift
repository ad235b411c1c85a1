public import Replication

/// The member that an invite replaces, when an editor continues under a new key because the machine
/// was stolen or its home was copied.
///
/// The old key proves nothing, because anyone with a copy could present it. An admin therefore
/// removes it and gives the editor a code, as for any newcomer. The invite lists the editor's
/// articles and devices.
public struct Succession: Hashable, Sendable, Codable {
    /// The member whose key was removed.
    public let member: MemberID
    /// The articles that the member held, sorted.
    public let articles: [ArticleID]
    /// The editor's other machines, sorted.
    public let devices: [MemberID]

    /// Creates a succession, keeping as many of `articles` as fit in an invite.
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
    /// Removes a member's key and invites its editor to rejoin with a new key.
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
        // Staged together, so that no peer receives the removal without the invite.
        stage(removal + [sign(.invite(invite), out.signing)], &out)
    }

    /// Lets an editor continue under a new key: claims the articles that the old key held and
    /// nobody has claimed since, and links the same devices.
    mutating func applySuccessions(_ out: inout Outbox) {
        guard membershipState == .member, !isCloned(member), !isDiskRefusing else { return }
        if !hasInherited, detector.hasSynced, let left = facts.succession(of: member) {
            hasInherited = true
            out.write([.inherited])
            for article in left.articles { claim(article, ClaimDetails(), offline: false, &out) }
            for device in left.devices { setDeviceLink(for: device, true, &out) }
        }
        for device in sessionTable.ownDevices where !roster.includes(device) {
            guard let successor = facts.successor(of: device) else { continue }
            setDeviceLink(for: device, false, &out)
            setDeviceLink(for: successor, true, &out)
        }
    }
}

extension FactSet {
    /// Returns the succession in a member's invite, if the member joined to replace another.
    func succession(of member: MemberID) -> Succession? {
        guard case .invite(let invite)? = invite(of: member)?.body else { return nil }
        return invite.succession
    }

    /// Returns the member that replaced `former`, according to the admin who removed `former`.
    func successor(of former: MemberID) -> MemberID? {
        guard let removal = roster.removed[former].flatMap({ facts[$0.removal] }) else {
            return nil
        }
        return roster.orderedIDs.first {
            succession(of: $0)?.member == former && invite(of: $0)?.author == removal.author
        }
    }

    /// Returns whether the author of a removal invited the member's editor to rejoin with a new
    /// key.
    public func isSucceeded(_ member: MemberID, by removal: Fact) -> Bool {
        succession(after: removal, of: member) != nil
    }

    /// Returns the invite with which the author of a removal lets the member's editor rejoin with a
    /// new key.
    func succession(after removal: Fact, of member: MemberID) -> Fact? {
        ordered.first { fact in
            guard case .invite(let invite) = fact.body else { return false }
            return fact.author == removal.author && invite.succession?.member == member
        }
    }
}
