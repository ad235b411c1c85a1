public import Replication

/// The third layer: the members' entries, their way to peers and to the disk. It decides no lock.
///
/// A method that changes entries returns their keys, which the caller passes to the lock layer.
public struct LogLayer: Hashable, Sendable {
    /// The layer below.
    public package(set) var peers: PeerLayer
    /// The version of this instance's newest write.
    public internal(set) var version = Version.zero
    /// The entries of all members.
    public internal(set) var replica = NewsroomReplica()
    package internal(set) var gate = WriteGate()
    /// Each member's use of this node's resources.
    var quotas = Quotas()
    /// How often members have exceeded each quota.
    public internal(set) var overQuota: [Quota: UInt64] = [:]
    /// The number of entries and facts from a later version that were stored and relayed without
    /// being understood.
    public internal(set) var unknownStatements: UInt64 = 0
    /// The members that signed two different entries with the same version.
    var equivocations = Equivocations()
    /// Tracks which of the peers' entries are persisted.
    var peerCache = PeerCache()
    /// Tracks the claims and releases that this member or its peers lost in a crash.
    public internal(set) var pastRuns = PastRuns()
    /// This member's application actions, and how far each member's were delivered in this run.
    public internal(set) var actionWindow = ActionWindow()
    /// The exchange of history with peers' journals; nil if this node has no journal.
    var history: HistoryExchange?
    var syncTable = SyncTable()
    var announcedWrites: [MemberID: AnnouncedWrites] = [:]

    package init(on peers: PeerLayer) { self.peers = peers }

    var membership: MembershipLayer {
        _read { yield peers.membership }
        _modify { yield &peers.membership }
    }

    var node: LocalNode {
        _read { yield peers.membership.node }
        _modify { yield &peers.membership.node }
    }

    var member: MemberID { peers.membership.node.member }
    var now: Time { peers.membership.node.now }
    var moment: Moment { peers.membership.node.now.monotonic }
    var facts: FactSet { peers.membership.facts }
    var roster: Roster { peers.membership.facts.roster }
    var policy: LockPolicy { peers.membership.policy }

    package mutating func restore(_ boot: Boot) {
        history = boot.hasJournal ? HistoryExchange() : nil
        pastRuns = PastRuns(
            lastAlive: boot.lastAlive ?? .unknown,
            notedLosses: boot.seenLosses + boot.notices.map(\.claim))
    }

    /// Updates what this layer derives from a member's changed entries, and returns their keys.
    mutating func noting(_ changed: Set<EntryKey>, of author: MemberID, _ out: inout Outbox) -> Set<
        EntryKey
    > {
        let log = replica.namespaces[author]?.current
        if actionWindow.enqueue(changed, of: author, in: log) { out.authors.insert(author) }
        if author != member { peerCache.markChanged(changed, of: author) }
        return changed
    }

    package mutating func forgetEntries(of other: MemberID, _ out: inout Outbox) -> Set<EntryKey> {
        noting(replica.forget(other), of: other, &out)
    }

    package mutating func forgetQuotas(of other: MemberID) {
        quotas.forget(other)
        equivocations.forget(other)
        announcedWrites[other] = nil
    }

    /// Returns a digest of the replicated state for users to compare. It is equal on nodes with the
    /// same state, and rarely equal by chance. It hashes the running sums that each write updates.
    public func summary(hash: ([UInt8]) -> Bytes32) -> Bytes32 {
        var bytes = facts.digest.bytes
        for author in replica.namespaces.keys.sorted() {
            guard let marks = replica.namespaces[author]?.current?.marks else { continue }
            bytes += author.key.bytes + marks.hex.utf8
        }
        return hash(bytes)
    }

    /// Returns a digest of every fact and entry, for checkers, which do not trust the running sums.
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
}
