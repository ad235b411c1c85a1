public import Replication

/// A stalled sync: one side of a link is behind on a member's entries and makes no progress. A
/// relay may be omitting entries, a daemon may be rejecting them, or they may be inconsistent.
///
/// In a busy newsroom digests nearly always differ, because some entries are in flight. What
/// matters is therefore how long the lagging side has made no progress.
struct SyncStall: Hashable, Sendable {
    /// The progress of the lagging side.
    let progress: Progress
    private let since: Moment
    /// When that progress was last observed.
    private let shown: Moment

    init(at progress: Progress, after last: SyncStall?, now: Moment) {
        self.progress = progress
        since = last.flatMap { $0.progress == progress ? $0.since : nil } ?? now
        shown = now
    }

    /// Returns whether the stall has lasted long enough to report, and was observed within `span`.
    func isLasting(within span: Span, at now: Moment) -> Bool {
        shown - since >= NewsroomLimits.syncStallTimeout && now - shown <= span
    }
}

extension SyncTable {
    /// Records which entries of third members the peer lacked, according to its digest.
    mutating func recordPeerStalls(
        _ deltas: [NewsroomDelta], by peer: MemberID, on id: LinkID, at now: Moment
    ) {
        let link = self[id]
        // A stall on the peer's own entries is detected from its beacons, so keep it.
        var syncStalls: [MemberID: SyncStall] = [:]
        syncStalls[peer] = link.syncStalls[peer]
        // Entries beyond a gap are resent until the gap is closed.
        for delta in deltas where delta.member != peer && delta.upTo > delta.from {
            syncStalls[delta.member] = SyncStall(
                at: Progress(instance: delta.instance, version: delta.from),
                after: link.syncStalls[delta.member], now: now)
        }
        change(id) { $0.syncStalls = syncStalls }
    }

    /// Records this node's progress with the peer's own entries; nil if it has them all.
    mutating func recordOwnStall(
        at progress: Progress?, of peer: MemberID, on id: LinkID, now: Moment
    ) {
        change(id) { link in
            link.syncStalls[peer] = progress.map {
                SyncStall(at: $0, after: link.syncStalls[peer], now: now)
            }
        }
    }
}

extension LogLayer {
    /// The members with which a sync has been stalled for a long time, in either direction.
    public var membersWithStalledSync: [MemberID] {
        let links = syncTable.links.filter { _, link in
            link.syncStalls.values.contains {
                $0.isLasting(within: roster.goneAfter, at: moment)
            }
        }
        return Set(links.keys.compactMap { peers.linkTable.links[$0]?.member }).sorted()
    }
}
