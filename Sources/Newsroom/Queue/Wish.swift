public import Replication

/// A member's wish to have an article next: its place in the line for it.
public struct Wish: Hashable, Sendable, Codable {
    /// What is wished for.
    public let article: ArticleID
    /// When, by the wisher's clock: of two, the lower stamp goes first.
    public let lamport: LamportStamp
    /// Who wishes.
    public let member: MemberID
    /// The desk that the claim will name.
    public let desk: Text?
    /// The title that the claim will name.
    public let title: Text?
    /// A word for colleagues, now and with the claim.
    public let note: Text?
    /// What it asks the holder, until that is answered.
    public internal(set) var ask: Ask?

    /// A wish by all its parts.
    public init(
        article: ArticleID, lamport: LamportStamp, member: MemberID, desk: Text? = nil,
        title: Text? = nil, note: Text? = nil, ask: Ask? = nil
    ) {
        self.article = article
        self.lamport = lamport
        self.member = member
        self.desk = desk
        self.title = title
        self.note = note
        self.ask = ask
    }
}

/// How an own wish lasts on this machine.
public struct Wait: Hashable, Sendable, Codable {
    /// The wish.
    public internal(set) var wish: Wish
    /// The session that it ends with; nil for one that stays until it is fulfilled or given up.
    public internal(set) var session: SessionID?
    /// The claim that fulfils it stays, whatever becomes of the session.
    public internal(set) var isLasting: Bool
    /// When this member leaves the line; nil for no time limit.
    public internal(set) var deadline: WallTime?
    /// When the wish's ask expires. Nil without an ask, and for one that Byline 0.2 stored.
    public internal(set) var askDeadline: WallTime?

    /// A wait by its parts.
    public init(
        wish: Wish, session: SessionID?, isLasting: Bool, deadline: WallTime? = nil,
        askDeadline: WallTime? = nil
    ) {
        self.wish = wish
        self.session = session
        self.isLasting = isLasting
        self.deadline = deadline
        self.askDeadline = askDeadline
    }

    /// Whether this member is in line only because of its open ask.
    var isOnlyAsking: Bool { wish.lamport == wish.ask?.lamport && session == nil }

    /// Moves the deadline to `time`, unless it is later already or there is none.
    mutating func extend(to time: WallTime) { deadline = deadline.map { max($0, time) } }

    mutating func closeAsk() { (wish.ask, askDeadline) = (nil, nil) }
}
