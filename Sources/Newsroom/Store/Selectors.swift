public import Replication

/// A lock as people see it.
public struct LockView: Hashable, Sendable {
    /// How far the lock can be trusted.
    public enum Condition: String, Hashable, Sendable, CaseIterable {
        /// The holder edits.
        case held
        /// The holder is gone for the grace time; anyone may claim.
        case orphaned
        /// This node cannot tell: it was away, is cut off, or hears no majority (policy
        /// `quorum`); two machines run with the holder's key; or the claim is its own, and its disk
        /// refuses it.
        case unverified
    }

    /// The deciding claim.
    public let claim: Claim
    /// How far it can be trusted.
    public let condition: Condition
    /// Whether a majority of the roster acknowledged it.
    public let isEstablished: Bool
    /// How many of the members here have acknowledged it, the holder included; nil for another's
    /// lock, for acks go to the holder alone, and under the policy `quorum`.
    public let seenBy: Int?
    /// How many members are here, this one included.
    public let membersHere: Int
}

/// A claim that waits for the acks of a majority, as people see it (policy `quorum`).
public struct PendingView: Hashable, Sendable {
    /// The claim.
    public let claim: Claim
    /// For an own claim, how many acks it lacks; nil for another's.
    public let missing: Int?
    /// For an own claim, the members that have not acknowledged it, by id.
    public let waitingFor: [MemberID]
}

/// A member as people see it.
public struct PresenceView: Hashable, Sendable {
    /// The member.
    public let member: Member
    /// How alive it looks; this member is always here.
    public let status: PeerStatus
    /// The articles that it holds, in order.
    public let editing: [ArticleID]
    /// When it was last heard, by this machine's wall clock; nil if never.
    public let heard: WallTime?
    /// What its people do; nil where nothing is known of it now.
    public let activity: Activity?
}

extension NewsroomState {
    /// The lock of an article, or nil when it is free.
    public func lock(of article: ArticleID) -> LockView? {
        guard let lock = lockTable.contests[article]?.lock else { return nil }
        let isCounted = lock.claim.member == member && !needsMajority
        // order-free: a count
        let voters = lockTable.voters(for: lock.claim)?.count {
            detector.peers[$0]?.status == .here
        }
        return LockView(
            claim: lock.claim, condition: condition(of: lock.claim),
            isEstablished: lock.isEstablished,
            seenBy: isCounted ? 1 + (voters ?? 0) : nil,
            membersHere: 1 + detector.watch.hereCount)
    }

    /// The claims of an article that wait for the acks of a majority, the first to go on first.
    public func pending(of article: ArticleID) -> [PendingView] {
        (lockTable.contests[article]?.pending ?? []).map { claim in
            guard claim.member == member else {
                return PendingView(claim: claim, missing: nil, waitingFor: [])
            }
            let current = facts.voters.current
            let acks = (lockTable.pendingTallies[article]?[member]?.acks ?? [:]).filter {
                $0.value.rosterDigest == current?.id.digest
            }
            return PendingView(
                claim: claim, missing: max(0, (current?.configuration.majority ?? 0) - acks.count),
                waitingFor: (current?.configuration.voters ?? []).filter { acks[$0] == nil })
        }
    }

    /// This member's claims that wait for the acks of a majority, by article.
    public var ownPending: [PendingView] {
        lockTable.attempts.keys.sorted().flatMap { article in
            pending(of: article).filter { $0.claim.member == member }
        }
    }

    /// All locks, by article.
    public var locks: [LockView] { lockTable.contests.keys.sorted().compactMap { lock(of: $0) } }

    /// Every member of the roster, by id.
    public var presence: [PresenceView] { roster.orderedIDs.compactMap { presence(of: $0) } }

    /// One member of the roster; nil for any other key.
    public func presence(of id: MemberID) -> PresenceView? {
        var editing: [ArticleID] = []
        // order-free: sorted
        for case .claim(let article) in (replica.namespaces[id]?.current?.entries ?? [:]).keys
        where lockTable.lock(of: article)?.member == id {
            editing.append(article)
        }
        return presence(of: id, editing: editing.sorted())
    }

    /// The same, for a caller that knows its articles or has no use for them.
    public func presence(of id: MemberID, editing: [ArticleID]) -> PresenceView? {
        guard let known = roster.members[id] else { return nil }
        return PresenceView(
            member: known, status: id == member ? .here : detector.peers[id]?.status ?? .gone,
            editing: editing, heard: id == member ? now.wall : detector.peers[id]?.heardWall,
            activity: activity(of: id))
    }

    /// The members whose beacons come, and this one.
    public var membersHere: Set<MemberID> {
        Set(roster.members.keys.filter { $0 == member || detector.peers[$0]?.status == .here })
    }

    /// A digest of all that is replicated, for people to compare: equal on two nodes that hold the
    /// same, and else hardly ever by chance. It hashes the sums that each write keeps up to date.
    public func summary(hash: ([UInt8]) -> Bytes32) -> Bytes32 {
        var bytes = facts.digest.bytes
        for author in replica.namespaces.keys.sorted() {
            guard let marks = replica.namespaces[author]?.current?.marks else { continue }
            bytes += author.key.bytes + marks.hex.utf8
        }
        return hash(bytes)
    }

    /// The digest of every fact and entry, for checkers, which trust no sum.
    package func digest(hash: ([UInt8]) -> Bytes32) -> Bytes32 {
        var bytes: [UInt8] = []
        for fact in facts.ordered {
            bytes += fact.id.digest.bytes
        }
        for entry in replica.orderedEntries {
            bytes += hash(entry.payload.statement.content).bytes
        }
        return hash(bytes)
    }

    private func condition(of lock: Claim) -> LockView.Condition {
        if doubt(about: lock) != nil { return .unverified }
        return isOrphaned(lock) ? .orphaned : .held
    }
}
