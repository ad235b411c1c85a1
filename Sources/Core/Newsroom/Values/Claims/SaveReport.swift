internal import Replication

public struct SaveReport: Hashable, Sendable, Codable {
    /// The new revision; nil if the save has no name.
    public let revision: Text?
    /// The revision that the text was made from; nil for the one that the holder named last.
    public let base: Text?
    /// The claim that permitted the save; nil for the one that this member holds.
    public let claim: StampID?
    /// The state of the program's text after the save. It is unsaved if the editor continued
    /// typing.
    public let changes: ChangeReport

    public init(
        revision: Text?, base: Text? = nil, claim: StampID? = nil,
        changes: ChangeReport = ChangeReport(.saved)
    ) {
        self.revision = revision
        self.base = base
        self.claim = claim
        self.changes = changes
    }
}
