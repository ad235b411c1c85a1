/// What this machine knows about a colleague who has an article.
///
/// This state determines the texts and buttons of notifications, bars and diagnostics. status.js
/// has the same table for web pages, and badges.py for GNOME Files.
package enum HolderState: Hashable, Sendable {
    case editing
    /// The holder has left or crashed, and the grace period is running.
    case gone
    /// The holder is offline, and keeps the lock because it is reserved.
    case reserved
    /// The lock is orphaned.
    case offline
    /// The lock is only last known, and this machine does not hear its holder.
    case unreachable(isCutOff: Bool)
    /// The lock is only last known although its holder is here, as just after this machine's start.
    case unconfirmed(isCutOff: Bool)
    /// The lock is only last known, and this editor's claim waits for a majority.
    case claimPending
    /// This machine was removed from the newsroom, and will not hear of the lock again.
    case removed

    /// A way to get the article, or to stop trying.
    package enum Offer: Hashable, Sendable {
        case ask, wait, take
        /// A take-over with `offline`.
        case takeAnyway
        /// Withdraws the pending claim.
        case withdraw
    }

    /// What the daemon reports beside the lock.
    package struct Facts: Sendable {
        package var presence = PresenceState.here
        package var isCutOff = false
        package var isRemoved = false
        /// Whether this machine has a pending claim of the article.
        package var isClaiming = false

        package init() {}
    }

    package init(_ lock: Lock, _ facts: Facts) {
        if facts.isRemoved {
            self = .removed
        } else if lock.holder.isSelf {
            self = .editing
        } else if lock.state == .orphaned {
            self = .offline
        } else if lock.state != .unverified {
            self = facts.presence != .gone ? .editing : lock.isKeptByReservation ? .reserved : .gone
        } else if facts.isClaiming {
            self = .claimPending
        } else {
            self =
                facts.presence == .here
                ? .unconfirmed(isCutOff: facts.isCutOff) : .unreachable(isCutOff: facts.isCutOff)
        }
    }

    /// Whether a window may state as a fact that the colleague holds the article.
    package var isVerified: Bool { [.editing, .gone, .reserved, .offline].contains(self) }

    package var offers: [Offer] {
        switch self {
        case .editing, .unconfirmed(isCutOff: false): [.ask, .wait, .take]
        case .gone, .reserved, .offline, .unconfirmed(isCutOff: true): [.wait, .take]
        case .unreachable: [.wait, .takeAnyway]
        case .claimPending: [.withdraw]
        case .removed: []
        }
    }
}
