internal import Replication

struct LinkSync: Hashable, Sendable {
    /// The peer's digest, while this node lacks some of its entries.
    var awaited: Digest?
    /// The progress that the peer claims to have delivered, beyond what the entries themselves
    /// prove. That range is requested again only from other peers.
    var deliveredProgress = Digest()
    /// The members on whose entries one side is behind, and since when it has made no progress.
    var syncStalls: [MemberID: SyncStall] = [:]
    /// When the peer was last sent all entries of the members for which its content differs.
    var lastComparison: Moment?
    /// When a digest was last sent on this link.
    var lastDigest: Moment?
}

/// The syncs over the links that are up.
struct SyncTable: Hashable, Sendable {
    private(set) var links: [LinkID: LinkSync] = [:]
    /// The links on which to send a digest after the rate limit, because a beacon showed missing
    /// data.
    private(set) var digestsOwed: Set<LinkID> = []

    subscript(id: LinkID) -> LinkSync { links[id] ?? LinkSync() }

    mutating func change(_ id: LinkID, _ change: (inout LinkSync) -> Void) {
        change(&links[id, default: LinkSync()])
    }

    mutating func close(_ id: LinkID) {
        digestsOwed.remove(id)
        links[id] = nil
    }

    /// Records the peer's digest while this node lacks some of its entries.
    mutating func expect(_ digest: Digest?, on id: LinkID) { change(id) { $0.awaited = digest } }

    /// Records the range that a delta claims to cover, up to the newest version that a signed entry
    /// proves to exist.
    mutating func recordDelivery(
        _ delta: NewsroomDelta, of log: InstanceLog<EntryKey, NewsroomPayload>, on id: LinkID
    ) {
        guard log.instance == delta.instance else { return }
        change(id) { link in
            let last = link.deliveredProgress.members[delta.member]
            let reached = max(
                log.contiguous, last?.instance == log.instance ? last?.version ?? .zero : .zero)
            // A range that leaves a gap follows one that was refused.
            guard delta.from <= reached else { return }
            let said = max(reached, min(delta.upTo, log.newest))
            link.deliveredProgress.members[delta.member] =
                said > log.contiguous ? Progress(instance: log.instance, version: said) : nil
        }
    }

    /// Makes every link request all missing entries again, because some were not accepted.
    mutating func resetDeliveredProgress() {
        for id in links.keys { links[id]?.deliveredProgress = Digest() }
    }

    mutating func sendsDigest(on id: LinkID, at now: Moment) -> Bool {
        guard links[id]?.lastDigest.map({ now - $0 >= NewsroomLimits.syncPause }) ?? true
        else { return false }
        change(id) { $0.lastDigest = now }
        digestsOwed.remove(id)
        return true
    }

    mutating func oweDigest(on id: LinkID) { digestsOwed.insert(id) }

    /// Lifts the digest rate limit on a link that delivered new entries, to fetch the rest at once.
    mutating func resetDigestRateLimit(on id: LinkID) { links[id]?.lastDigest = nil }

    /// Returns whether to send the peer all entries of the members for which its content differs.
    mutating func startsComparison(on id: LinkID, at now: Moment) -> Bool {
        guard links[id]?.lastComparison.map({ now - $0 >= NewsroomLimits.comparisonPause }) ?? true
        else { return false }
        change(id) { $0.lastComparison = now }
        return true
    }
}
