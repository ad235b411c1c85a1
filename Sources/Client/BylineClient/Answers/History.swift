public import FoundationEssentials

/// A filter for the history. A tenure must match every field that is set.
public struct HistoryQuery: Hashable, Sendable {
    /// Selects the tenures of this article.
    public var article: String?
    /// Selects the tenures of this editor: a name, or a member id of 64 hexadecimal digits.
    public var editor: String?
    /// Selects the tenures of this desk.
    public var desk: String?
    /// Selects the articles that were held at this time.
    public var at: Timestamp?
    /// Selects the articles that were held at this time or later.
    public var since: Timestamp?
    /// Selects the articles that were held before this time.
    public var until: Timestamp?
    /// The most tenures to return without ``page``. It is 1,000 by default, and at most.
    public var limit: Int?
    /// Whether to include each tenure's signed changes as evidence.
    public var evidence: Bool
    /// Asks for all tenures in pages, each with whole articles: ``firstPage``, or the
    /// ``History/next`` of the page before. Nil asks for the newest tenures.
    public var page: String?

    /// The ``page`` with which an export begins.
    public static let firstPage = "first"

    /// Creates a query. Without arguments it selects everything.
    public init(
        article: String? = nil, editor: String? = nil, desk: String? = nil, at: Timestamp? = nil,
        since: Timestamp? = nil, evidence: Bool = false
    ) {
        self.article = article
        self.editor = editor
        self.desk = desk
        self.at = at
        self.since = since
        self.evidence = evidence
    }
}

/// The past and present holders of articles, as far as the local daemon knows them.
public struct History: Codable, Hashable, Sendable {
    /// The tenures, ordered by start time, newest last.
    public let tenures: [PastTenure]
    /// Whether older tenures were omitted. To get them, query one article or a shorter period.
    public let isCut: Bool
    /// When the daemon learned of the oldest change in its journal; nil if the journal is empty.
    public let begins: Timestamp?
    /// For a query with a ``HistoryQuery/page``: the following page; nil after the last.
    public var next: String?

    /// Creates a history.
    public init(tenures: [PastTenure], isCut: Bool, begins: Timestamp?) {
        self.tenures = tenures
        self.isCut = isCut
        self.begins = begins
    }

    private enum CodingKeys: String, CodingKey {
        case tenures, begins, next
        case isCut = "cut"
    }

    /// Writes every field, with `null` for a missing value.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(tenures, forKey: .tenures)
        try container.encode(isCut, forKey: .isCut)
        try container.encode(begins, forKey: .begins)
        try container.encodeIfPresent(next, forKey: .next)
    }
}

/// How a tenure ended.
public struct EndWord: OpenEnum {
    /// The value's string in JSON.
    public let rawValue: String

    /// Creates a value from its string in JSON.
    public init(rawValue: String) { self.rawValue = rawValue }

    /// The holder released the article.
    public static var released: Self { named() }
    /// The holder passed the article on: with `byline give`, to a member who asked for it, or to
    /// the first in line.
    public static var given: Self { named() }
    /// Another member took the article over.
    public static var takenOver: Self { named() }
    /// Two members claimed the article simultaneously, and the other claim won.
    public static var lost: Self { named() }
    /// Another member held the article next, but this daemon does not know how it moved.
    public static var succeeded: Self { named() }
    /// The holder left the newsroom, was removed, or got a new key.
    public static var departed: Self { named() }
    /// The holder's machine was offline for more than seven days.
    public static var expired: Self { named() }
    /// The end was not recorded, for example because the holder's machine was restored from a
    /// backup.
    public static var unknown: Self { named() }
}

/// How a claim changed.
public struct ChangeWord: OpenEnum {
    /// The value's string in JSON.
    public let rawValue: String

    /// Creates a value from its string in JSON.
    public init(rawValue: String) { self.rawValue = rawValue }

    /// The claim was made.
    public static var claimed: Self { named() }
    /// The claim was made again to raise its token above a rival's.
    public static var claimedAgain: Self { named() }
    /// A majority acknowledged the claim.
    public static var certified: Self { named() }
    /// The claim was released, either by its editor or because another claim won.
    public static var released: Self { named() }
}

/// One holder's tenure of an article: who held it, since when, and how the tenure ended.
public struct PastTenure: Codable, Hashable, Sendable {
    /// The end of a tenure.
    public struct End: Codable, Hashable, Sendable {
        /// How the tenure ended.
        public let way: EndWord
        /// The next holder or the recipient; nil if the article was released.
        public let by: Holder?
        /// When the tenure ended, by the clock of the member who ended it if known, otherwise by
        /// the local daemon's clock.
        public let at: Timestamp?
        /// When the local daemon learned of the end.
        public let learned: Timestamp?
        /// The last save that the holder recorded in this tenure.
        public let revision: String?
        /// The state of the holder's text at the end, and the holder's note.
        public var handover: HandoverReport?

        /// Creates the end of a tenure.
        public init(
            way: EndWord, by: Holder?, at: Timestamp?, learned: Timestamp?,
            revision: String? = nil
        ) {
            self.way = way
            self.by = by
            self.at = at
            self.learned = learned
            self.revision = revision
        }

        /// Writes every field, with `null` for a missing value.
        public func encode(to encoder: any Encoder) throws {
            var container = encoder.container(keyedBy: CodingKeys.self)
            try container.encode(way, forKey: .way)
            try container.encode(by, forKey: .by)
            try container.encode(at, forKey: .at)
            try container.encode(learned, forKey: .learned)
            try container.encode(revision, forKey: .revision)
            try container.encodeIfPresent(handover, forKey: .handover)
        }
    }

    /// A change to one of the tenure's claims, with its signed evidence.
    public struct Change: Codable, Hashable, Sendable {
        /// The kind of change.
        public let change: ChangeWord
        /// The id of the claim that changed, `<lamport>-<member>`.
        public let claim: String
        /// When the local daemon learned of the change.
        public let learned: Timestamp
        /// The bytes that the holder signed: a `Statement` of byline.proto.
        public let content: Data
        /// The holder's Ed25519 signature over `content`. The member id is the public key.
        public let signature: Data

        /// Creates a change.
        public init(
            change: ChangeWord, claim: String, learned: Timestamp, content: Data, signature: Data
        ) {
            self.change = change
            self.claim = claim
            self.learned = learned
            self.content = content
            self.signature = signature
        }
    }

    /// The tenure as a sentence, without initial capital or final period.
    public let text: String
    /// The article's id.
    public let article: String
    /// The desk (section), if the claimant specified one.
    public let desk: String?
    /// The headline, if the claimant specified one.
    public let title: String?
    /// The holder's note to the other members.
    public let note: String?
    /// The member who held the article.
    public let holder: Holder
    /// The last claim's id, `<lamport>-<member>`.
    public let claim: String
    /// The last claim's fencing token.
    public let token: UInt64
    /// When the tenure began, by the holder's clock.
    public let since: Timestamp
    /// When the local daemon learned of the tenure, by its own clock.
    public let learned: Timestamp
    /// How the tenure ended; nil if it is not known to have ended.
    public let end: End?
    /// The tenure's signed changes; nil unless the query asked for evidence.
    public let changes: [Change]?

    /// Creates a tenure.
    public init(
        article: String, desk: String? = nil, title: String? = nil, note: String? = nil,
        holder: Holder, claim: String, token: UInt64, since: Timestamp, learned: Timestamp,
        end: End?, changes: [Change]? = nil
    ) {
        self.article = article
        self.desk = desk
        self.title = title
        self.note = note
        self.holder = holder
        self.claim = claim
        self.token = token
        self.since = since
        self.learned = learned
        self.end = end
        self.changes = changes
        text = Self.sentence(holder, article, since, end).withoutControls
    }

    /// Returns a sentence such as "Ada on host-1 had budget-2025 from 2025-11-23 14:03 until
    /// 2025-11-23 15:40: released".
    private static func sentence(
        _ holder: Holder, _ article: String, _ since: Timestamp, _ end: End?
    ) -> String {
        guard let end else {
            let verb = holder.isSelf ? "have" : "has"
            return "\(holder) \(verb) had \(article) since \(since.dayAndMinute)"
        }
        let until = end.at.map { " until \($0.dayAndMinute)" } ?? ""
        let revision = end.revision.map { ", revision \($0)" } ?? ""
        let remark = end.notableHandover.map { "; \($0.text)" } ?? ""
        return "\(holder) had \(article) from \(since.dayAndMinute)\(until): \(end)\(revision)"
            + remark
    }

    /// Writes `null` for a missing value, except for `changes`.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(text, forKey: .text)
        try container.encode(article, forKey: .article)
        try container.encode(desk, forKey: .desk)
        try container.encode(title, forKey: .title)
        try container.encode(note, forKey: .note)
        try container.encode(holder, forKey: .holder)
        try container.encode(claim, forKey: .claim)
        try container.encode(token, forKey: .token)
        try container.encode(since, forKey: .since)
        try container.encode(learned, forKey: .learned)
        try container.encode(end, forKey: .end)
        try container.encodeIfPresent(changes, forKey: .changes)
    }
}

extension PastTenure.End: CustomStringConvertible {
    /// The hand-over, unless it adds nothing to an ordinary release or reports nothing.
    package var notableHandover: HandoverReport? {
        guard let handover else { return nil }
        let isNews = way == .released ? handover.state.isUnsaved : handover.state != .unknown
        return isNews || handover.note != nil ? handover : nil
    }

    /// How the tenure ended, such as "taken over by Grace on host-2".
    public var description: String {
        let by = by?.description ?? "someone"
        return switch way {
        case .released: "released"
        case .given: "given to \(by)"
        case .takenOver: "taken over by \(by)"
        case .lost: "lost to \(by), who had claimed it too"
        case .succeeded: "then \(by) had it"
        case .departed: "ended when that machine left the newsroom"
        case .expired: "ended because that machine was offline for more than seven days"
        case .unknown: "how it ended is unknown"
        default: way.rawValue
        }
    }
}
