internal import Replication

/// What a holder's programs have reported about an article's text. A claim without a report means
/// "unknown", never "saved". See Architecture.md, Hand-over.
public struct Changes: Hashable, Sendable, Codable {
    /// Whether there is anything to save.
    public enum State: String, Hashable, Sendable, Codable, CaseIterable {
        /// Nothing was changed in this tenure.
        case unchanged
        case saved
        /// The text is open in a program that cannot show its state. It counts as unsaved.
        case possiblyUnsaved
        case unsaved

        /// Whether the lock protects text that exists only on the holder's machine.
        public var isUnsaved: Bool { self == .unsaved || self == .possiblyUnsaved }
    }

    public let state: State
    /// When the state began, by the holder's wall clock.
    public package(set) var since: WallTime
    /// The revision of a save, if it has a name.
    public let revision: Text?
    /// Whether a script has unsaved changes. The holder's daemon needs this after a restart.
    public var isByScript = false
    /// Whether a session has unsaved changes. This is also needed after a restart.
    public var isBySession = false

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

    public init(from: StampID, changes: Changes?, note: Text?) {
        self.from = from
        self.changes = changes
        self.note = note
    }

    /// Creates the hand-over that describes how a claim ended.
    package init(endOf claim: Claim) {
        self.init(from: claim.id, changes: claim.changes, note: claim.handoverNote)
    }
}
