/// What this machine knows about a colleague who has an article.
///
/// This state determines the texts and buttons of notifications, bars and diagnostics. status.js
/// has the same table for web pages, and badges.py for GNOME Files.
package enum HolderState: Hashable, Sendable {
    case editing
    /// She has left or crashed, and her grace period is running.
    case gone
    /// Her lock is orphaned.
    case offline
    /// Her lock is only last known, and this machine does not hear her.
    case unreachable
    /// Her lock is only last known although she is here, as just after this machine's start.
    case unconfirmed(isCutOff: Bool)
    /// Her lock is only last known, and this editor's claim waits for a majority.
    case claimPending
    /// This machine was removed from the newsroom, and will not learn of her again.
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
            self = facts.presence == .gone ? .gone : .editing
        } else if facts.isClaiming {
            self = .claimPending
        } else {
            self = facts.presence == .here ? .unconfirmed(isCutOff: facts.isCutOff) : .unreachable
        }
    }

    /// Whether a window may state as a fact that she holds the article.
    package var isVerified: Bool { [.editing, .gone, .offline].contains(self) }

    package var offers: [Offer] {
        switch self {
        case .editing, .unconfirmed(isCutOff: false): [.ask, .wait, .take]
        case .gone, .offline, .unconfirmed(isCutOff: true): [.wait, .take]
        case .unreachable: [.wait, .takeAnyway]
        case .claimPending: [.withdraw]
        case .removed: []
        }
    }
}
