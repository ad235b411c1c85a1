public import Replication

/// A lock as it is shown to users.
public struct LockView: Hashable, Sendable {
    /// How far the lock can be trusted.
    public enum Condition: String, Hashable, Sendable, CaseIterable {
        /// The holder is editing the article.
        case held
        /// The holder has been gone for the grace period, so anyone may claim the article.
        case orphaned
        /// This node cannot confirm the lock: it was away or removed, is cut off or hears no
        /// majority (policy `quorum`), two machines use the holder's key, or the node failed to
        /// persist its own claim.
        case unverified
    }

    public let claim: Claim
    /// How far the lock can be trusted.
    public let condition: Condition
    /// Whether a majority of the roster has acknowledged the claim.
    public let isEstablished: Bool
    /// The number of present members that have acknowledged the claim, including the holder. It is
    /// nil under the policy `quorum`, and for another member's lock, because only the holder gets
    /// acks.
    public let seenBy: Int?
    /// The number of present members, including this one.
    public let membersHere: Int
}

/// A claim that is waiting for acks from a majority, as it is shown to users (policy `quorum`).
public struct PendingView: Hashable, Sendable {
    public let claim: Claim
    /// The number of acks that the claim still needs; nil for another member's claim.
    public let missing: Int?
    /// The voters that have not acknowledged the claim, by id; empty for another member's claim.
    public let waitingFor: [MemberID]
}

extension ClaimLayer {
    /// Returns the lock on an article, or nil if the article is free.
    public func lock(of article: ArticleID) -> LockView? {
        guard let lock = lockTable.contests[article]?.lock else { return nil }
        let isCounted = lock.claim.member == member && !needsMajority
        let voters = advisoryAcks.voters(for: lock.claim)?.count {
            peers[$0]?.status == .here
        }
        return LockView(
            claim: lock.claim, condition: condition(of: lock.claim),
            isEstablished: lock.isEstablished,
            seenBy: isCounted ? 1 + (voters ?? 0) : nil,
            membersHere: 1 + peers.peersHere)
    }

    /// Returns an article's claims that are waiting for acks from a majority, in order of
    /// precedence.
    public func pending(of article: ArticleID) -> [PendingView] {
        (lockTable.contests[article]?.pending ?? []).map { claim in
            guard claim.member == member else {
                return PendingView(claim: claim, missing: nil, waitingFor: [])
            }
            let current = facts.voters.current
            let acks = (rounds.tally(of: claim.id, for: article)?.acks ?? [:]).filter {
                $0.value.rosterDigest == current?.id.digest
            }
            return PendingView(
                claim: claim, missing: max(0, (current?.configuration.majority ?? 0) - acks.count),
                waitingFor: (current?.configuration.voters ?? []).filter { acks[$0] == nil })
        }
    }

    /// This member's claims that are waiting for acks from a majority, sorted by article.
    public var ownPending: [PendingView] {
        rounds.attempted.flatMap { article in
            pending(of: article).filter { $0.claim.member == member }
        }
    }

    /// All locks, sorted by article.
    public var locks: [LockView] { lockTable.contests.keys.sorted().compactMap { lock(of: $0) } }

    private func condition(of lock: Claim) -> LockView.Condition {
        if unverifiedReason(about: lock) != nil { return .unverified }
        return isOrphaned(lock) ? .orphaned : .held
    }

    /// Returns whether a lock's holder has been gone for the grace period. A reservation prevents
    /// that, unless colleagues must be warned of unsaved changes.
    package func isOrphaned(_ lock: Claim) -> Bool {
        peers.detector.lapsed.contains(lock.member) && !peers.isCutOff
            && (!lock.isReserved || mayBeUnsaved(lock))
    }

    /// Returns whether only its reservation keeps a lock, because its holder is offline.
    public func isReservedWhileOffline(_ lock: Claim) -> Bool {
        lock.isReserved && isKnownToBeOffline(lock.member) && !mayBeUnsaved(lock)
    }

    /// Returns whether a colleague who claimed a file by hand is offline, and may still be typing
    /// in it. The lock then counts as possibly unsaved.
    public func isLeftByHand(_ lock: Claim) -> Bool {
        lock.isByHand && isKnownToBeOffline(lock.member)
            && !isSameEditor(member, lock.member)
            && (!lock.isReserved || isFile(lock.article))
    }

    private func isKnownToBeOffline(_ other: MemberID) -> Bool {
        other != member && peers[other]?.status ?? .gone == .gone && !peers.isOutOfReach(other)
    }

    /// Returns whether an article is a file in a folder that any member watches.
    public func isFile(_ article: ArticleID) -> Bool {
        roster.orderedIDs.contains {
            log.replica.status(of: $0).folders?.contains(where: article.isInside) ?? false
        }
    }

    /// Returns whether a lock may protect text that exists only on its holder's machine.
    public func mayBeUnsaved(_ lock: Claim) -> Bool { lock.isUnsaved || isLeftByHand(lock) }

    /// Returns whether two members are the same, or list each other as devices of one editor.
    public func isSameEditor(_ one: MemberID, _ other: MemberID) -> Bool {
        one == other
            || roster.includes(one) && roster.includes(other)
                && linkedDevices(by: one).contains(other) && linkedDevices(by: other).contains(one)
    }

    /// Returns a member and all machines that are linked with it, directly or not.
    public func machines(ofEditorAt member: MemberID) -> Set<MemberID> {
        var found: Set<MemberID> = []
        var open = [member]
        while let next = open.popLast() {
            guard found.insert(next).inserted else { continue }
            open += linkedDevices(by: next).filter { isSameEditor(next, $0) }
        }
        return found
    }

    /// Returns the members that a member lists as its editor's other devices.
    public func linkedDevices(by member: MemberID) -> [MemberID] {
        guard case .devices(let devices) = log.replica.entry(member, .devices)?.payload.body else {
            return []
        }
        return devices
    }
}

extension ArticleID {
    package func isInside(_ folder: Text) -> Bool {
        "\(self)".utf8.starts(with: "\(folder)/".utf8)
    }
}
