internal import BylineClient

/// The watcher's record of who holds the article, and of this editor's wait for it.
struct WatchedLock: Sendable {
    /// The article's holder at the last scan during which the daemon was reachable.
    enum Tenure: Equatable {
        case unknown, free
        case colleague(member: String)
        /// This editor has claimed the article while it was free.
        case claimed(member: String)
        /// This editor has received the lock from a colleague, for example by a take-over.
        case received(member: String)

        var member: String? {
            switch self {
            case .unknown, .free: nil
            case .colleague(let member), .claimed(let member), .received(let member): member
            }
        }
    }

    /// The colleague's lock that Byline shows to local programs by creating markers.
    enum Shown {
        case nothing
        case held(Lock)
        /// The colleague's lock has ended, but her last save has not arrived.
        case ended(Lock, since: Duration)

        var lock: Lock? {
            switch self {
            case .nothing: nil
            case .held(let lock), .ended(let lock, _): lock
            }
        }
    }

    private(set) var tenure = Tenure.unknown
    private(set) var shown = Shown.nothing
    /// This editor's claim at the last scan.
    private(set) var lastOwnClaim: String?
    private var wasInLine = false
    /// The session stays open until this time, for a notification's buttons or a place in line.
    private var buttonsUntil = Duration.zero
    /// When the session ends if the user has waited for the article, and has not opened it.
    private var opensBy: Duration?

    var isFromColleague: Bool { if case .received = tenure { true } else { false } }

    /// Updates ``tenure`` from the current lock, and returns its previous value.
    mutating func follow(_ lock: Lock?) -> Tenure {
        guard let lock else { return exchange(&tenure, with: .free) }
        let hasWaited = exchange(&wasInLine, with: lock.line.contains { $0.who.isSelf })
        let member = lock.holder.member
        guard member != tenure.member else { return tenure }
        guard lock.holder.isSelf else { return exchange(&tenure, with: .colleague(member: member)) }
        let isReceived = tenure.member != nil || hasWaited
        return exchange(
            &tenure, with: isReceived ? .received(member: member) : .claimed(member: member))
    }

    mutating func show(_ lock: Shown) { shown = lock }

    mutating func setLastOwnClaim(_ claim: String?) { lastOwnClaim = claim }

    mutating func offerButtons(at now: Duration) { buttonsUntil = now + DocumentLimits.buttons }

    mutating func restartTimeToOpen() { opensBy = nil }

    mutating func endSession() {
        opensBy = nil
        buttonsUntil = .zero
    }

    /// Returns whether the session is still needed with no document open: to wait in line, to
    /// keep an article after waiting, or to serve a notification's buttons.
    mutating func keepsSession(under lock: Lock?, endedTenure: Timestamp?, at now: Duration) -> Bool
    {
        guard let own = lock, own.holder.isSelf, own.since != endedTenure else {
            // Keep the session while in line: the article is briefly free before this member gets
            // it.
            if let lock, lock.line.contains(where: \.who.isSelf) {
                buttonsUntil = max(buttonsUntil, now + DocumentLimits.abandonedMarker)
            }
            return now < buttonsUntil
        }
        let end = opensBy ?? now + DocumentLimits.timeToOpen
        opensBy = end
        return now < end
    }
}
