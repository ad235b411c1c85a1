/// The result of a lock request.
public struct Outcome: OpenEnum {
    /// The value's string in JSON.
    public let rawValue: String

    /// Creates a value from its string in JSON.
    public init(rawValue: String) { self.rawValue = rawValue }

    /// The caller holds the article.
    public static var held: Self { named() }
    /// The caller's claim is waiting for acknowledgements from a majority (policy `quorum`).
    public static var pending: Self { named() }
    /// The request was refused, for example because another member holds the article. Nothing
    /// changed.
    public static var refused: Self { named() }
    /// The caller released the article.
    public static var released: Self { named() }
    /// The article to release was already free. Nothing changed.
    public static var free: Self { named() }

    /// The caller is in line for the article.
    public static var waiting: Self { named() }
    /// The caller handed the article over.
    public static var given: Self { named() }
    /// The holder has been asked for the article.
    public static var asked: Self { named() }
    /// The caller answered a colleague's request for the article.
    public static var answered: Self { named() }
    /// The caller is no longer in line for the article.
    public static var left: Self { named() }
    /// The save was recorded.
    public static var saved: Self { named() }
    /// The report of changes was accepted.
    public static var reported: Self { named() }

    /// Whether the request succeeded.
    public var isSuccess: Bool {
        [.held, .released, .given, .left, .answered, .saved, .reported].contains(self)
    }
    /// Whether the request is still in progress and may yet succeed.
    public var isOpen: Bool { [.pending, .waiting, .asked].contains(self) }
}

/// The reason why a lock request was refused.
public struct RefusalWord: OpenEnum {
    /// The value's string in JSON.
    public let rawValue: String

    /// Creates a value from its string in JSON.
    public init(rawValue: String) { self.rawValue = rawValue }

    /// Another member holds the article.
    public static var heldByOther: Self { named() }
    /// Another member's claim is waiting for acknowledgements.
    public static var pendingOther: Self { named() }
    /// The article goes to the next member in line.
    public static var keptForOther: Self { named() }
    /// The daemon is cut off and cannot reach the holder.
    public static var cutOff: Self { named() }
    /// The holder is active or may have unsaved changes, so a take-over must be confirmed.
    public static var needsConfirmation: Self { named() }
    /// An agent requested an article that a person holds, so it must force the take-over.
    public static var agentMustForce: Self { named() }
    /// Only the holder can do this, and the caller does not hold the article.
    public static var notHeld: Self { named() }
    /// The caller already holds the article.
    public static var heldBySelf: Self { named() }
    /// The caller is not in line for the article.
    public static var notInLine: Self { named() }
    /// The recipient is not present or is no longer a member.
    public static var absent: Self { named() }
    /// Nobody is asking for the article, or the specified member is not.
    public static var notAsked: Self { named() }
    /// Several members are asking for the article, so the answer must name one.
    public static var askedByMany: Self { named() }
    /// The holder declined to give the article.
    public static var declined: Self { named() }
    /// The request to the holder expired without an answer.
    public static var expired: Self { named() }
    /// The specified claim has ended, and the article has been claimed again since.
    public static var superseded: Self { named() }
    /// The holder has unsaved changes, so only a take-over gets the article.
    public static var unsaved: Self { named() }
    /// Another program on this machine holds or waits for the article. One of the two sessions is
    /// exclusive, or the caller is an agent and the other program is the user's.
    public static var exclusive: Self { named() }
    /// The caller has not lost the article in the last ten minutes.
    public static var nothingToUndo: Self { named() }
}

/// The response to a lock request, such as a claim or a release.
public struct LockAnswer: StatusReply {
    /// The result of the request.
    public let outcome: Outcome
    /// The result as a sentence, without initial capital or final period.
    public package(set) var text: String
    /// The article's current lock; nil if the article is free.
    public let lock: Lock?
    /// The reason for a refusal; nil if the request was not refused.
    public let refusal: RefusalWord?
    /// A warning about a successful request: the caller's copy is not the last revision, a
    /// colleague holds an article with a similar id, or no colleague knows that a reservation has
    /// begun or ended.
    public var warning: String?
    /// The similar ids that ``warning`` names; nil if it names none.
    public var similarLocks: [String]?
    /// Whether the holder is offline, and so cannot answer a request.
    @DefaultFalse public var holderGone = false
    /// The caller's position in line, starting at 1, while it waits.
    public let place: Int?
    /// The member whose turn is next: the article was given, was released or goes to this member.
    public let next: Holder?
    /// The id of the request to the holder. The notice of the answer has the same id.
    public let question: String?
    /// The number of seconds that the holder has to answer.
    public let seconds: Int?
    /// Whether the request continues, so that another response follows.
    @DefaultFalse public var more = false
    /// The article, if the request was about several articles.
    public var article: String?
    /// Where the text names a time of day; nil if it names none.
    public var textTime: TextTime?
    /// For `asked`: what happens if the holder does not answer.
    public var ifUnanswered: AskOutlook?
    /// The message for an editor, as whole sentences without a command; nil if the answer has no
    /// wording for an editor.
    public var editorText: String?

    /// Creates a response. Its texts may quote other members, so control characters are replaced.
    public init(
        _ outcome: Outcome, _ text: String, lock: Lock?, refusal: RefusalWord? = nil,
        warning: String? = nil, place: Int? = nil, next: Holder? = nil, question: String? = nil,
        seconds: Int? = nil
    ) {
        self.outcome = outcome
        self.text = text.withoutControls
        self.lock = lock
        self.refusal = refusal
        self.warning = warning?.withoutControls
        self.place = place
        self.next = next
        self.question = question
        self.seconds = seconds
    }
    /// The HTTP status: 200 on success, 202 while the request is in progress, otherwise 409.
    public var status: Int { outcome.isSuccess ? 200 : outcome.isOpen ? 202 : 409 }

    private enum EncodingKeys: String, CodingKey {
        case outcome, text, lock, refusal, warning, place, next, question, seconds, more
        case article, textTime, ifUnanswered, editorText, similarLocks, holderGone
    }

    /// Encodes the response, with `null` for a missing lock.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: EncodingKeys.self)
        try container.encode(outcome, forKey: .outcome)
        try container.encode(text, forKey: .text)
        try container.encode(lock, forKey: .lock)
        try container.encodeIfPresent(textTime, forKey: .textTime)
        try container.encodeIfPresent(refusal, forKey: .refusal)
        try container.encodeIfPresent(warning, forKey: .warning)
        try container.encodeIfPresent(similarLocks, forKey: .similarLocks)
        try container.encode(_holderGone, forKey: .holderGone)
        try container.encodeIfPresent(place, forKey: .place)
        try container.encodeIfPresent(next, forKey: .next)
        try container.encodeIfPresent(question, forKey: .question)
        try container.encodeIfPresent(seconds, forKey: .seconds)
        try container.encode(_more, forKey: .more)
        try container.encodeIfPresent(article, forKey: .article)
        try container.encodeIfPresent(ifUnanswered, forKey: .ifUnanswered)
        try container.encodeIfPresent(editorText, forKey: .editorText)
    }
}
