public import Replication

/// What this node's journal is to do. It does one task after the other.
public enum JournalTask: Hashable, Sendable {
    /// Keep changes that this node learned of.
    case note([JournalEntry])
    /// Answer a member's question, which came over this link.
    case answer(HistoryMessage, on: LinkID)
    /// Tell how far the journal of this member was compared.
    case recall(MemberID)
    /// Tell which of these changes this journal lacks.
    case compare([HistoryMarks.Mark])
    /// Verify changes that a member's journal tells, and keep those of `members` that are new.
    case adopt([HistoryChange], from: MemberID, of: Set<MemberID>, under: LockPolicy)
    /// Keep how far a member's journal was compared.
    case conclude(ComparedJournal)
    /// List the entries that record saves, which an earlier version kept nowhere else.
    case listSaves
}

/// What came of a `JournalTask`; `note` and `conclude` have no answer.
public enum JournalAnswer: Hashable, Sendable, Codable {
    /// This is for the member that asked over the link; nil if the journal cannot answer.
    case told(HistoryMessage?, on: LinkID)
    /// A comparison begins here; nil if that member's journal was never compared. The journal keeps
    /// a change for `keeping`, and goes by a date of its own, once it has one.
    case recalled(JournalCursor?, date: WallTime?, keeping: Span)
    /// The changes at these places of the other journal are not known here.
    case lacking([UInt64])
    /// So many changes are new here, and so many bear a signature that does not hold, or are
    /// another thing that no honest journal tells. `saves` are the valid ones that record a save.
    case adopted(new: Int, refused: Int, saves: [NewsroomEntry]? = nil)
    /// The entries that record saves, oldest first.
    case saves([NewsroomEntry])
    /// The disk refused, or what it holds is damaged.
    case failed
}

/// What came of comparing a member's journal with this one.
public struct ComparedJournal: Hashable, Sendable {
    /// Whose journal it is.
    public let member: MemberID
    /// Where the next comparison begins; nil if this one did not.
    public internal(set) var cursor: JournalCursor?
    /// Changes that were not known here.
    public internal(set) var taken = 0
    /// Changes that no honest journal tells.
    public internal(set) var refused = 0
    /// Questions asked.
    public internal(set) var questions = 0
    /// Whether all of that journal has now been compared.
    public internal(set) var isWhole = false
}
