public import Replication

/// A member's replicated request to hold an article next. It determines the member's place in line.
public struct WaitEntry: Hashable, Sendable, Codable, HasClaimMetadata {
    public let article: ArticleID
    /// The stamp of the request. The lower stamp is first in line.
    public let lamport: LamportStamp
    public let member: MemberID
    /// What colleagues are told about the claim.
    public package(set) var metadata: ClaimMetadata
    /// The ask to the holder, until it is answered.
    public package(set) var ask: Ask?

    public init(
        article: ArticleID, lamport: LamportStamp, member: MemberID,
        metadata: ClaimMetadata = ClaimMetadata(), ask: Ask? = nil
    ) {
        self.article = article
        self.lamport = lamport
        self.member = member
        self.ask = ask
        self.metadata = metadata
    }
}

/// One of this member's wait requests, with the lifetime of the first program that waits for it.
public struct Wait: Hashable, Sendable, Codable {
    /// The replicated wait request.
    public package(set) var entry: WaitEntry
    /// The session with which the wait ends; nil if it lasts until it is fulfilled or cancelled.
    public internal(set) var session: SessionID?
    /// Whether the resulting claim outlives the session.
    public internal(set) var isLasting: Bool
    /// When this member leaves the line; nil for no time limit.
    public internal(set) var deadline: WallTime?
    /// When the ask expires. Nil without an ask, and for an ask that Byline 0.2 stored.
    public package(set) var askDeadline: WallTime?

    private enum CodingKeys: String, CodingKey {
        case session, isLasting, deadline, askDeadline
        case entry = "wish"
    }

    public init(
        entry: WaitEntry, session: SessionID?, isLasting: Bool, deadline: WallTime? = nil,
        askDeadline: WallTime? = nil
    ) {
        self.entry = entry
        self.session = session
        self.isLasting = isLasting
        self.deadline = deadline
        self.askDeadline = askDeadline
    }

    /// Whether this member is in line only because of its open ask.
    package var isOnlyAsking: Bool {
        entry.lamport == entry.ask?.lamport && session == nil
    }
}
