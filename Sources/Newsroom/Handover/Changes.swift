internal import Replication

/// What a holder's programs have reported about an article's text. A claim without a report means
/// "unknown", never "saved". See Architecture.md, Hand-over.
public struct Changes: Hashable, Sendable, Codable {
    /// Whether there is anything to save.
    public enum State: String, Hashable, Sendable, Codable, CaseIterable {
        /// Nothing was changed in this tenure.
        case unchanged
        /// All changes are saved.
        case saved
        /// The text is open in a program that cannot show its state. It counts as unsaved.
        case possiblyUnsaved
        /// There are unsaved changes.
        case unsaved

        /// Whether the lock protects text that exists only on the holder's machine.
        public var isUnsaved: Bool { self == .unsaved || self == .possiblyUnsaved }
    }

    /// The state.
    public let state: State
    /// When the state began, by the holder's wall clock.
    public let since: WallTime
    /// The revision of a save, if it has a name.
    public let revision: Text?
    /// Whether a script has unsaved changes. The holder's daemon needs this after a restart.
    public var isByScript = false
    /// Whether a session has unsaved changes. This is also needed after a restart.
    public var isBySession = false

    /// Creates a report.
    public init(_ state: State, since: WallTime, revision: Text? = nil) {
        self.state = state
        self.since = since
        self.revision = revision
    }
}

/// How the tenure before a claim ended, for the new holder and the history.
public struct Handover: Hashable, Sendable, Codable {
    /// The earlier holder's claim.
    public let from: StampID
    /// The state of the earlier holder's text; nil if it is unknown.
    public let changes: Changes?
    /// The earlier holder's note.
    public let note: Text?

    /// Creates a hand-over.
    public init(from: StampID, changes: Changes?, note: Text?) {
        self.from = from
        self.changes = changes
        self.note = note
    }

    /// Creates the hand-over that describes how a claim ended.
    init(endOf claim: Claim) {
        self.init(from: claim.id, changes: claim.changes, note: claim.handoverNote)
    }
}

extension Claim {
    /// Whether its holder has reported unsaved changes.
    public var isUnsaved: Bool { changes?.state.isUnsaved == true }

    /// Returns the hand-over for a member's claim that follows this one; nil if there is nothing to
    /// report.
    func nextHandover(to successor: MemberID) -> Handover? {
        let handover = Handover(endOf: self)
        guard handover.note == nil else { return handover }
        // A note is for the next person, whatever agents have held the article in between.
        if agent != nil, !isUnsaved, self.handover?.note != nil { return self.handover }
        guard member != successor else { return nil }
        let isOffered = offer?.member == successor
        // An ordinary release to the first in line is reported only if it has a change report.
        let wasMoved = isHeld || isOffered && (loss != nil || offer?.wish == nil)
        return wasMoved || isUnsaved || isOffered && handover.changes != nil ? handover : nil
    }
}

extension NewsroomState {
    /// Returns how a claim's predecessor ended. The predecessor's release is preferred, because it
    /// may be more recent than the claim's copy.
    public func handover(before claim: Claim) -> Handover? {
        guard let handover = claim.handover else { return nil }
        let last = lockTable.claim(of: claim.article, by: handover.from.member)
        return last.flatMap { $0.id == handover.from && !$0.isHeld ? Handover(endOf: $0) : nil }
            ?? handover
    }

    /// Returns whether a lock is orphaned with unsaved changes, so that only a take-over moves it.
    public func isUnsavedOrphan(_ lock: Claim) -> Bool { lock.isUnsaved && isOrphaned(lock) }

    /// Returns the deadline for undoing this member's loss; nil if it cannot be undone now.
    public func undoDeadline(of article: ArticleID) -> WallTime? {
        guard let loss = lockTable.claim(of: article, by: member)?.loss else { return nil }
        let deadline = loss.at.deadline(after: NewsroomLimits.undoWindow)
        return now.wall < deadline ? deadline : nil
    }

    /// The articles that this member may take back, the latest loss first.
    public var undoableArticles: [ArticleID] {
        ownClaims.compactMap { claim in undoDeadline(of: claim.article).map { ($0, claim.article) }
        }
        .sorted { $0 > $1 }.map(\.1)
    }
}
