package import Vocabulary

/// The state of a lock.
public struct LockState: OpenEnum {
    /// The value's string in JSON.
    public let rawValue: String

    /// Creates a value from its string in JSON.
    public init(rawValue: String) { self.rawValue = rawValue }

    /// The holder is present, has been gone for less than the grace period, or has reserved the
    /// article.
    public static var held: Self { named() }
    /// The holder has been gone for the grace period. Anyone may claim the article, unless it has
    /// unsaved changes.
    public static var orphaned: Self { named() }
    /// The daemon cannot confirm the lock, for example after a suspend or while it is cut off.
    public static var unverified: Self { named() }
    /// Nobody holds the article yet: the claim is waiting for acknowledgements from a majority
    /// (policy `quorum`).
    public static var pending: Self { named() }
}

/// How many of the present members have received a lock's claim.
public struct SeenBy: Codable, Hashable, Sendable {
    /// The number of present members who have the claim.
    public let count: Int
    /// The number of present members.
    public let of: Int
    /// True if more members than `count` may have the claim; nil if the count is exact.
    public let lowerBound: Bool?

    /// Creates an exact count: `count` of `of` members.
    public init(count: Int, of: Int) {
        self.count = count
        self.of = of
        lowerBound = nil
    }

    /// Creates a lower bound: at least `count` of `of` members.
    public init(atLeast count: Int, of: Int) {
        self.count = count
        self.of = of
        lowerBound = true
    }
}

/// The acknowledgements that a claim of the local member still needs (policy `quorum`).
public struct MissingAcks: Codable, Hashable, Sendable {
    /// The number of additional acknowledgements needed for a majority.
    public let count: Int
    /// The members who have not acknowledged the claim.
    public let members: [Holder]

    /// Creates a value from its fields.
    public init(count: Int, members: [Holder]) {
        self.count = count
        self.members = members
    }
}

/// The lock on an article, or a pending claim of it. A free article has no lock. One article can
/// have both a lock and claims in the state `pending`.
public struct Lock: Codable, Hashable, Sendable {
    /// The article's id: 1 to 256 bytes of UTF-8.
    public let article: String
    /// The desk (section), if the claimant specified one.
    public let desk: String?
    /// The headline, if the claimant specified one.
    public let title: String?
    /// Whether the lock is held, orphaned, unverified or pending.
    public let state: LockState
    /// The holder, or the claimant of a pending claim.
    public let holder: Holder
    /// The claim's term, which increases with each new round of claims on the article.
    public let term: UInt64
    /// The fencing token: the deciding claim's Lamport stamp, at most 2^53 - 1.
    public let token: UInt64
    /// The deciding claim's id, `<lamport>-<member>`.
    public let claim: String
    /// When the holder claimed the article, by the holder's clock.
    public let since: Timestamp
    /// The holder's note to the other members.
    public let note: String?
    /// Whether a majority of the newsroom has acknowledged the claim.
    public let established: Bool
    /// How many present members are known to have the claim. The count is exact only for the local
    /// member's locks under the `advisory` policy. The daemon always sets it.
    public let seenBy: SeenBy?
    /// The acknowledgements that the local member's pending claim still needs; otherwise nil.
    public let missing: MissingAcks?
    /// The members who are waiting for the article, in order; empty for a pending claim.
    public let line: [Waiter]
    /// The reason that the holder gave for taking the article over.
    public let reason: String?
    /// Whether the holder is active or idle; nil if that is currently unknown.
    public let activity: ActivityState?
    /// When the holder was last active, to the minute, by the local daemon's clock.
    public let lastActive: Timestamp?
    /// The last recorded save of the article.
    public let lastRevision: Revision?
    /// The data that the holder's application attached to the claim.
    public var context: JSONValue? {
        get { opaqueContext?.text.flatMap(JSONValue.init) }
        set { opaqueContext = newValue.map { OpaqueContext(try? JSONText(encoding: $0)) } }
    }
    package var opaqueContext: OpaqueContext?
    /// Whether the holder has unsaved changes; nil if that is unknown.
    public var changes: ChangeStatus?
    /// How the tenure before this one ended; nil if there is nothing to report.
    public var handover: HandoverReport?
    /// The holder's away note.
    public var away: AwayNote?
    /// True for a lock of the local member that no session ends at present; otherwise nil.
    public var lasting: Bool?
    /// True for a ``lasting`` lock that came from a colleague and has not been opened; otherwise
    /// nil. Once a session has claimed it, it ends with its last session.
    public var untilOpened: Bool?
    /// True if the lock stays with its holder while the holder is offline; otherwise nil.
    public var reserved: Bool?

    private enum CodingKeys: String, CodingKey {
        case article, desk, title, state, holder, term, token, claim, since, note, established
        case seenBy, missing, line, reason, activity, lastActive, lastRevision, changes, handover
        case away, lasting, untilOpened, reserved
        case opaqueContext = "context"
    }

    /// Creates a lock.
    public init(
        article: String, desk: String? = nil, title: String? = nil, state: LockState,
        holder: Holder, term: UInt64, token: UInt64, claim: String, since: Timestamp,
        note: String? = nil, established: Bool, seenBy: SeenBy? = nil, missing: MissingAcks? = nil,
        reason: String? = nil, activity: ActivityState? = nil, lastActive: Timestamp? = nil,
        lastRevision: Revision? = nil, line: [Waiter] = []
    ) {
        self.article = article
        self.desk = desk
        self.title = title
        self.state = state
        self.holder = holder
        self.term = term
        self.token = token
        self.claim = claim
        self.since = since
        self.note = note
        self.established = established
        self.seenBy = seenBy
        self.missing = missing
        self.line = line
        self.reason = reason
        self.activity = activity
        self.lastActive = lastActive
        self.lastRevision = lastRevision
    }

    /// Writes `null` for a missing value, so that scripts always find the same keys.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(article, forKey: .article)
        try container.encode(desk, forKey: .desk)
        try container.encode(title, forKey: .title)
        try container.encode(state, forKey: .state)
        try container.encode(holder, forKey: .holder)
        try container.encode(term, forKey: .term)
        try container.encode(token, forKey: .token)
        try container.encode(claim, forKey: .claim)
        try container.encode(since, forKey: .since)
        try container.encode(note, forKey: .note)
        try container.encode(established, forKey: .established)
        try container.encodeIfPresent(seenBy, forKey: .seenBy)
        try container.encode(missing, forKey: .missing)
        try container.encode(line, forKey: .line)
        try container.encode(reason, forKey: .reason)
        try container.encode(activity, forKey: .activity)
        try container.encode(lastActive, forKey: .lastActive)
        try container.encode(lastRevision, forKey: .lastRevision)
        try container.encodeIfPresent(opaqueContext?.text, forKey: .opaqueContext)
        try container.encodeIfPresent(changes, forKey: .changes)
        try container.encodeIfPresent(handover, forKey: .handover)
        try container.encodeIfPresent(away, forKey: .away)
        try container.encodeIfPresent(lasting, forKey: .lasting)
        try container.encodeIfPresent(untilOpened, forKey: .untilOpened)
        try container.encodeIfPresent(reserved, forKey: .reserved)
    }
}

extension Lock {
    /// Whether an ordinary claim by somebody else would be refused.
    package var keepsOthersOut: Bool { state != .orphaned || isUnsaved }

    /// The words by which a terminal warns of this lock, such as "unsaved", apart from its state.
    package var warnings: [String] {
        [reserved == true ? "reserved" : nil, changes?.warning].compactMap(\.self)
    }

    /// The ``handover``, unless it only says that the last holder's changes are unknown. That
    /// matters for a file, whose id has a slash, because not every program reports its changes.
    package var notableHandover: HandoverReport? {
        handover.flatMap { $0.isInformative || article.contains("/") ? $0 : nil }
    }

    /// Whether the lock came from a colleague, and no program has opened the article since.
    package var isUnopened: Bool { untilOpened == true }

    /// Whether the lock is reserved, and does not become an orphan because of unsaved changes.
    package var isKeptByReservation: Bool { reserved == true && !isUnsaved }

    /// Whether the holder has, or may have, unsaved changes.
    package var isUnsaved: Bool { if let changes { changes.state.isUnsaved } else { false } }
}

extension ChangeStatus {
    /// The words by which a terminal warns of these changes; nil if there is nothing to save.
    package var warning: String? {
        state == .unsaved ? "unsaved" : state == .possiblyUnsaved ? "possibly unsaved" : nil
    }
}

/// A claim's context, which is decoded only when needed. One that cannot be read is left out, and
/// its lock is not.
package struct OpaqueContext: Decodable, Hashable, Sendable {
    let text: JSONText?

    package init(_ text: JSONText?) { self.text = text }

    package init(from decoder: any Decoder) { text = try? JSONText(from: decoder) }
}
