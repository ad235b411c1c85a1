internal import Replication

/// A message with which two daemons sync their journals, so that a node learns what it missed while
/// it was away.
///
/// Each journal numbers its changes; a change's number is its *place*. For each peer, the requester
/// remembers the last place that it compared. It receives a *mark* (a place and a hash, about 16
/// bytes) for each later change, and requests the changes that it lacks. A change that both nodes
/// already have therefore costs only its mark.
public enum HistoryMessage: Hashable, Sendable, Codable {
    /// Requests the marks that follow a cursor.
    case marksRequest(JournalCursor)
    /// The response to `marksRequest`.
    case marks(HistoryMarks)
    /// Requests the changes at these places of a journal.
    case changesRequest(journal: UInt64, places: [UInt64])
    /// The response to `changesRequest`. It omits changes that are no longer stored.
    case changes(journal: UInt64, [HistoryChange])
}

/// The position up to which a peer's journal has been compared.
public struct JournalCursor: Hashable, Sendable, Codable {
    /// The id of the journal that `after` refers to. A different id means that the journal was
    /// recreated.
    public let journal: UInt64
    /// The last place that was compared, or 0 before the first.
    public let after: UInt64
    /// The retention cutoff. Changes that the peer learned of before this time were skipped as too
    /// old.
    public let since: WallTime

    public init(journal: UInt64, after: UInt64, since: WallTime) {
        self.journal = journal
        self.after = after
        self.since = since
    }

    /// Returns a cursor before the first change of any journal.
    package static func beginning(since: WallTime) -> JournalCursor {
        JournalCursor(journal: 0, after: 0, since: since)
    }
}

public struct HistoryMarks: Hashable, Sendable, Codable {
    /// A change's place, and a 64-bit hash that identifies equal changes.
    public struct Mark: Hashable, Sendable, Codable {
        /// The change's place in the journal.
        public let place: UInt64
        /// The first 8 bytes of a hash of the change's content.
        public let mark: UInt64

        public init(place: UInt64, mark: UInt64) {
            self.place = place
            self.mark = mark
        }
    }

    public let journal: UInt64
    /// At most `NewsroomLimits.historyMarks` marks, in ascending order of place.
    public let marks: [Mark]
    /// The last place that this page covers.
    public let next: UInt64
    /// Whether this page reaches the end of the journal.
    public let isLast: Bool

    public init(journal: UInt64, marks: [Mark], next: UInt64, isLast: Bool) {
        self.journal = journal
        self.marks = marks
        self.next = next
        self.isLast = isLast
    }
}

/// An unverified change from a peer's journal.
public struct HistoryChange: Hashable, Sendable, Codable {
    /// The change's place in the peer's journal.
    public let place: UInt64
    /// The time at which the peer learned of the change, by the peer's clock.
    public let learned: WallTime
    /// The claimant's signed statement. Recorded runs omit it, because the state does not hold it
    /// and a node that was away for long receives megabytes of them.
    public private(set) var statement = SignedStatement(content: [], signature: [])

    private enum CodingKeys: CodingKey { case place, learned }

    public init(place: UInt64, learned: WallTime, statement: SignedStatement) {
        self.place = place
        self.learned = learned
        self.statement = statement
    }
}
