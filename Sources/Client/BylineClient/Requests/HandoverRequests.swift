/// The request of ``APIOperation/take``.
public struct TakeRequest: OptionalArticleRequest {
    /// The reason, which the previous holder sees.
    public var reason: String?
    /// Whether the caller confirms a take-over from a holder who is active or has unsaved changes.
    @DefaultFalse public var confirmed: Bool
    /// The key of the holder to whom ``confirmed`` applies. A take-over from any other holder needs
    /// a new confirmation. Nil applies it to any holder.
    public var from: String?
    /// Whether an agent may take the article over from a person.
    @DefaultFalse public var force: Bool
    /// Whether to take over without letting the holder save first.
    @DefaultFalse public var now: Bool
    /// Whether to take back an article that was lost in the last ten minutes.
    @DefaultFalse public var undo: Bool
    /// See ``LockRequest/note``.
    public var note: String?
    /// See ``LockRequest/session``.
    public var session: String?
    /// See ``LockRequest/agent``.
    public var agent: String?
    /// See ``LockRequest/revision``.
    public var revision: String?
    /// See ``LockRequest/offline``.
    @DefaultFalse public var offline: Bool
    /// See ``LockRequest/above``.
    public var above: UInt64?
    /// See ``LockRequest/context``.
    public var context: JSONValue?
    /// See ``LockRequest/resume``.
    public var resume: String?
    /// See ``LockRequest/lease``.
    public var lease: Int?

    /// Creates a request.
    public init(
        reason: String? = nil, confirmed: Bool = false, from: String? = nil, force: Bool = false,
        now: Bool = false, undo: Bool = false, note: String? = nil,
        session: String? = nil, agent: String? = nil, revision: String? = nil,
        offline: Bool = false, above: UInt64? = nil, context: JSONValue? = nil,
        resume: String? = nil, lease: Int? = nil
    ) {
        self.reason = reason
        self.confirmed = confirmed
        self.from = from
        self.force = force
        self.now = now
        self.undo = undo
        self.note = note
        self.session = session
        self.agent = agent
        self.revision = revision
        self.offline = offline
        self.above = above
        self.context = context
        self.resume = resume
        self.lease = lease
    }
}

/// The request of ``APIOperation/give``.
public struct GiveRequest: ArticleRequest {
    /// The recipient: an editor's name, a device's name, or a member's key.
    public var to: String?
    /// A note for the recipient.
    public var note: String?
    /// See ``ReleaseRequest/agent``.
    public var agent: String?

    /// Creates a request.
    public init(to: String, note: String? = nil, agent: String? = nil) {
        self.to = to
        self.note = note
        self.agent = agent
    }
}

/// The request of ``APIOperation/ask``.
public struct AskRequest: OptionalArticleRequest {
    /// A message for the holder.
    public var message: String?
    /// The holder's time to answer: two minutes by default, at most a day, and raised to 30 s if it
    /// is shorter.
    public var seconds: Double?
    /// The session with which the request ends; nil for none.
    public var session: String?
    /// See ``LockRequest/agent``.
    public var agent: String?

    /// Creates a request.
    public init(
        message: String? = nil, seconds: Double? = nil, session: String? = nil,
        agent: String? = nil
    ) {
        self.message = message
        self.seconds = seconds
        self.session = session
        self.agent = agent
    }
}

/// The request of ``APIOperation/answer``.
public struct AnswerRequest: ArticleRequest {
    /// The holder's answer: `give`, `decline` or `later`.
    public var answer: AnswerWord?
    /// The member who has asked. It is needed only if several are asking.
    public var to: String?
    /// A message for that member.
    public var message: String?
    /// The delay, which the answer `later` needs.
    public var seconds: Double?
    /// See ``ReleaseRequest/agent``.
    public var agent: String?

    /// Creates a request.
    public init(
        answer: AnswerWord, to: String? = nil, message: String? = nil, seconds: Double? = nil,
        agent: String? = nil
    ) {
        self.agent = agent
        self.answer = answer
        self.to = to
        self.message = message
        self.seconds = seconds
    }
}

/// The answer to a member who asks the holder for an article.
public struct AnswerWord: OpenEnum {
    /// The value's string in JSON.
    public let rawValue: String

    /// Creates a value from its string in JSON.
    public init(rawValue: String) { self.rawValue = rawValue }

    /// The holder gives the article to the member who asked.
    public static var give: Self { named() }
    /// The holder declines.
    public static var decline: Self { named() }
    /// The holder will give the article after a delay.
    public static var later: Self { named() }
    /// The holder did not answer but is active. The holder's daemon sends this answer.
    public static var busy: Self { named() }
    /// No answer arrived in time. The asking member's own daemon reports this.
    public static var expired: Self { named() }
}
