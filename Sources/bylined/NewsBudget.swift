internal import Newsroom
internal import Replication
internal import Synchronization

/// Keeps a member that claims and releases without end from keeping busy all who watch: its news
/// beyond a budget are not told one by one. Once that is over, whoever watches begins anew.
final class NewsBudget: Sendable {
    private struct State {
        /// How much of each member was told since when.
        var told: [MemberID: (count: Int, since: Moment)] = [:]
        /// When news were left out first, and last; nil once watchers know of it.
        var gap: (first: Moment, last: Moment)?
    }

    private let state = Mutex(State())

    /// Whether this is told. All that concerns this member's own articles is.
    func admits(_ announcement: Announcement, in newsroom: NewsroomState) -> Bool {
        guard let claimant = announcement.claimant, claimant != newsroom.member else { return true }
        let now = newsroom.now.monotonic
        return state.withLock { state in
            var told = state.told[claimant] ?? (0, now)
            if now - told.since >= DaemonLimits.newsPeriod { told = (0, now) }
            told.count += 1
            state.told[claimant] = told
            guard told.count > DaemonLimits.newsOfMember else { return true }
            state.gap = (state.gap?.first ?? now, now)
            return false
        }
    }

    /// Whether watchers are to begin anew now: news were left out, and no more come, or they have
    /// come for long.
    func endsGap(at now: Moment) -> Bool {
        state.withLock { state in
            guard let gap = state.gap,
                now - gap.last >= DaemonLimits.newsPause || now - gap.first >= DaemonLimits.newsGap
            else { return false }
            state.gap = nil
            return true
        }
    }
}

extension Announcement {
    /// Whose claim came, went or changed; nil for other news.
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
