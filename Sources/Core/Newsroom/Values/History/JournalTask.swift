public import Replication

/// A task for this node's journal, which performs tasks one at a time.
public enum JournalTask: Hashable, Sendable {
    /// Store changes that this node learned of.
    case note([JournalEntry])
    /// Answer a peer's request that arrived over this link.
    case answer(HistoryMessage, on: LinkID)
    /// Load the cursor for this member's journal.
    case recall(MemberID)
    /// Report which of these changes this journal lacks.
    case compare([HistoryMarks.Mark])
    /// Verify changes from a peer's journal, and store the new ones whose authors are in the given
    /// set.
    case adopt([HistoryChange], from: MemberID, of: Set<MemberID>, under: LockPolicy)
    /// Store the cursor for a member's journal.
    case conclude(ComparedJournal)
    /// List the entries that record saves, which earlier versions stored only in the journal.
    case listSaves
}

/// The result of a `JournalTask`. `note` and `conclude` have none.
public enum JournalAnswer: Hashable, Sendable, Codable {
    /// The response to send over the link, or nil if the journal cannot answer.
    case told(HistoryMessage?, on: LinkID)
    /// The cursor at which a comparison starts, or nil if that member's journal was never compared.
    /// `keeping` is the journal's retention period, and `date` is the date that the journal goes
    /// by, once it has one.
    case recalled(JournalCursor?, date: WallTime?, keeping: Span)
    /// The places in the peer's journal whose changes this journal lacks.
    case lacking([UInt64])
    /// The numbers of new and refused changes. A change is refused if its signature is invalid or
    /// an honest journal would not send it. `saves` lists the valid entries that record a save.
    case adopted(new: Int, refused: Int, saves: [NewsroomEntry]? = nil)
    /// The entries that record saves, oldest first.
    case saves([NewsroomEntry])
    /// A disk operation failed, or the stored data is damaged.
    case failed
}

public struct ComparedJournal: Hashable, Sendable {
    /// The member whose journal was compared.
    public let member: MemberID
    /// The cursor for the next comparison, or nil if this one never started.
    public package(set) var cursor: JournalCursor?
    /// The number of changes that were new to this node.
    public package(set) var taken = 0
    /// The number of changes refused because an honest journal would not send them.
    public package(set) var refused = 0
    /// The number of requests sent.
    public package(set) var requestCount = 0
    /// Whether the comparison reached the end of the member's journal.
    public package(set) var isWhole = false

    package init(member: MemberID) {
        self.member = member
    }
}
