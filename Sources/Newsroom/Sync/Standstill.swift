public import Replication

/// One side of a link is behind with a member's writes and does not get on: a relay leaves some
/// out, a daemon takes nothing in, or the writes do not add up.
///
/// In a busy newsroom digests nearly always differ, for something is on its way. So what counts is
/// how long the side that is behind has stood still.
struct Standstill: Hashable, Sendable {
    /// How far that side is.
    let progress: Progress
    private let since: Moment
    /// When that was last shown.
    private let shown: Moment

    init(at progress: Progress, after last: Standstill?, now: Moment) {
        self.progress = progress
        since = last.flatMap { $0.progress == progress ? $0.since : nil } ?? now
        shown = now
    }

    /// Whether it has lasted, and was shown within `span`.
    func isLasting(within span: Span, at now: Moment) -> Bool {
        shown - since >= NewsroomLimits.standstill && now - shown <= span
    }
}

extension LinkTable {
    /// Notes what the other side lacked, by its digest, of what third members wrote.
    mutating func noteLacking(_ deltas: [NewsroomDelta], on id: LinkID, at now: Moment) {
        guard let link = links[id] else { return }
        // Its own writes are the other kind, which its beacons show.
        var standstills: [MemberID: Standstill] = [:]
        standstills[link.member] = link.standstills[link.member]
        // What is held beyond a gap is sent again and again until the gap is closed.
        for delta in deltas where delta.member != link.member && delta.upTo > delta.from {
            standstills[delta.member] = Standstill(
                at: Progress(instance: delta.instance, version: delta.from),
                after: link.standstills[delta.member], now: now)
        }
        change(id) { $0.standstills = standstills }
    }

    /// Notes how far this node is with what the other side wrote itself; nil if it holds all.
    mutating func noteBehind(at progress: Progress?, on id: LinkID, now: Moment) {
        change(id) { link in
            link.standstills[link.member] = progress.map {
                Standstill(at: $0, after: link.standstills[link.member], now: now)
            }
        }
    }
}

extension NewsroomState {
    /// The members with whom this one has held different things for long, neither side getting on.
    public var membersAtOdds: [MemberID] {
        // order-free: sorted
        let links = linkTable.links.values.filter { link in
            link.standstills.values.contains {
                $0.isLasting(within: roster.goneAfter, at: moment)
            }
        }
        return Set(links.map(\.member)).sorted()
    }
}
