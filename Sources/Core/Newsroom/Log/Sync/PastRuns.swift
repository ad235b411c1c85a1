internal import Replication

/// Tracks the claims and releases that this member or its peers lost in a crash.
public struct PastRuns: Hashable, Sendable {
    /// The entries that each member lost in its last restart, until they are sent to it.
    private var reminders: [MemberID: [NewsroomEntry]] = [:]
    /// This member's claims from earlier runs of which this run has been reminded.
    private var recalled: Set<StampID> = []
    /// Claims that have a persisted loss notice, seen or not. Reminders of them are ignored.
    private let notedLosses: Set<StampID>
    /// When the previous run was last alive. Claims made before then were persisted.
    package let lastAlive: WallTime
    /// All claims up to this stamp were dropped. Reminders of them are ignored.
    private var dropped = LamportStamp.zero
    /// When the daemon last persisted that it is alive.
    private var aliveNoted: Moment?

    init(lastAlive: WallTime = .unknown, notedLosses: [StampID] = []) {
        self.lastAlive = lastAlive
        self.notedLosses = Set(notedLosses)
    }

    /// Stores as reminders the entries of a member's last instance that its new instance
    /// contradicts.
    mutating func compare(
        _ last: [EntryKey: NewsroomEntry], with next: [EntryKey: NewsroomEntry],
        of author: MemberID
    ) {
        let undone = last.values.filter { Self.isUndone($0, by: next[$0.key]) }
            .sorted { $0.version < $1.version }
        reminders[author] = undone.isEmpty ? nil : Array(undone.suffix(NewsroomLimits.reminders))
    }

    private static func isUndone(_ last: NewsroomEntry, by next: NewsroomEntry?) -> Bool {
        guard case .claim(let before) = last.payload.body else { return false }
        guard case .claim(let after) = next?.payload.body else { return before.isHeld }
        if after.id == before.id { return after.isHeld && !before.isHeld }
        return after.id < before.id && (after.isHeld || before.isHeld)
    }

    var membersToRemind: [MemberID] { reminders.keys.sorted() }

    mutating func takeReminder(for author: MemberID) -> [NewsroomEntry] {
        reminders.removeValue(forKey: author) ?? []
    }

    /// Records a reminder of a claim from an earlier run. Returns true if it is new and within the
    /// limit.
    @discardableResult
    mutating func recall(_ claim: StampID) -> Bool {
        claim.lamport > dropped && !notedLosses.contains(claim)
            && recalled.count < NewsroomLimits.notices
            && recalled.insert(claim).inserted
    }

    /// Returns whether an earlier run has notified the editor about a claim.
    package func hasNotice(of claim: StampID) -> Bool { notedLosses.contains(claim) }

    mutating func drop(through stamp: LamportStamp) { dropped = stamp }

    func isAliveDue(at now: Moment) -> Bool {
        aliveNoted.map { now - $0 >= NewsroomLimits.alivePeriod } ?? true
    }

    mutating func recordAlive(at now: Moment) { aliveNoted = now }
}
