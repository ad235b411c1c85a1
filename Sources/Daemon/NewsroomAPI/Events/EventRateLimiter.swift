internal import Newsroom
internal import Replication
internal import Synchronization

/// Limits the rate of each member's lock events, so that a member that claims and releases
/// endlessly cannot overload subscribers. Events over the limit are dropped, and subscribers get a
/// new snapshot afterwards.
final class EventRateLimiter: Sendable {
    private struct State {
        /// Each member's event count and the start of its current window.
        var windows: [MemberID: (count: Int, since: Moment)] = [:]
        /// The times of the first and last dropped event; nil once subscribers have been reset.
        var gap: (first: Moment, last: Moment)?
    }

    private let state = Mutex(State())

    /// Returns whether to publish the announcement. Changes to this member's own claims always
    /// pass.
    func admits(_ announcement: Announcement, in newsroom: NewsroomState) -> Bool {
        guard let claimant = announcement.claimant, claimant != newsroom.member else { return true }
        let now = newsroom.now.monotonic
        return state.withLock { state in
            var window = state.windows[claimant] ?? (0, now)
            if now - window.since >= NewsroomAPILimits.eventPeriod { window = (0, now) }
            window.count += 1
            state.windows[claimant] = window
            guard window.count > NewsroomAPILimits.eventsPerMember else { return true }
            state.gap = (state.gap?.first ?? now, now)
            return false
        }
    }

    /// Returns whether subscribers need a new snapshot now: events were dropped, and the flood has
    /// either stopped or lasted too long.
    func endsGap(at now: Moment) -> Bool {
        state.withLock { state in
            guard let gap = state.gap,
                now - gap.last >= NewsroomAPILimits.resyncQuietPeriod
                    || now - gap.first >= NewsroomAPILimits.resyncDeadline
            else { return false }
            state.gap = nil
            return true
        }
    }
}

extension Announcement {
    /// The member whose claim started, ended or changed; nil for other announcements.
    fileprivate var claimant: MemberID? {
        switch self {
        case .claimed(let claim), .released(let claim), .pending(let claim), .withdrawn(let claim),
            .uncertified(let claim), .orphaned(let claim), .restored(let claim),
            .taken(let claim, from: _), .amended(let claim):
            claim.member
        default: nil
        }
    }
}
