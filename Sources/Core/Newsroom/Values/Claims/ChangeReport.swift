/// One program's report about its text of an article.
public struct ChangeReport: Hashable, Sendable, Codable {
    /// The state of its text.
    public var state: Changes.State
    /// The program's session; nil for a script without one.
    public var session: SessionID?
    /// A per-session counter, used to ignore late reports; nil if the report always applies.
    public var sequence: UInt64?
    /// Whether this answers a yield by reporting that the changes cannot be saved now.
    public var cannotSave: Bool

    public init(
        _ state: Changes.State, session: SessionID? = nil, sequence: UInt64? = nil,
        cannotSave: Bool = false
    ) {
        self.state = state
        self.session = session
        self.sequence = sequence
        self.cannotSave = cannotSave
    }
}
