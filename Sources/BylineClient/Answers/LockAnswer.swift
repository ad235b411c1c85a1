/// What became of a wish to have or to give up an article.
public typealias Outcome = Word<LockAnswer>

extension Outcome {
    /// The asker holds the article.
    public static var held: Self { named() }
    /// The asker's claim waits for the acks of a majority (policy `quorum`).
    public static var pending: Self { named() }
    /// Someone else holds the article; nothing changed.
    public static var refused: Self { named() }
    /// The asker held the article and holds it no more.
    public static var released: Self { named() }
    /// Nobody held the article that was to be released; nothing changed.
    public static var free: Self { named() }

    /// The asker is in line for the article.
    public static var waiting: Self { named() }
    /// The asker handed the article over.
    public static var given: Self { named() }
    /// The holder is asked for the article.
    public static var asked: Self { named() }
    /// Whoever asked the asker for the article has its answer.
    public static var answered: Self { named() }
    /// The asker is no longer in line for the article.
    public static var left: Self { named() }
    /// The save is recorded.
    public static var saved: Self { named() }
    /// The report of changes is taken.
    public static var reported: Self { named() }

    /// Whether the asker got what was asked for.
    public var isSuccess: Bool {
        [.held, .released, .given, .left, .answered, .saved, .reported].contains(self)
    }
    /// Whether the asker may get it yet.
    public var isOpen: Bool { [.pending, .waiting, .asked].contains(self) }
}

/// Why something was refused.
public typealias RefusalWord = Word<LockAnswer.Refusal>

extension LockAnswer {
    /// What a ``RefusalWord`` is said of.
    public enum Refusal {}
}

extension RefusalWord {
    /// Someone else holds the article.
    public static var heldByOther: Self { named() }
    /// Someone else's claim waits for acks.
    public static var pendingOther: Self { named() }
    /// The article is kept for whoever is next in line.
    public static var keptForOther: Self { named() }
    /// The daemon hears nobody, and cannot ask the holder.
    public static var cutOff: Self { named() }
    /// The holder is at work: a take-over must be confirmed.
    public static var needsConfirmation: Self { named() }
    /// A program asks for what a person holds: it must force the take-over.
    public static var agentMustForce: Self { named() }
    /// Only its holder can do that, and the asker does not hold the article.
    public static var notHeld: Self { named() }
    /// The asker holds the article itself.
    public static var heldBySelf: Self { named() }
    /// The asker is not in line for the article.
    public static var notInLine: Self { named() }
    /// Whoever is to have the article is not here, or no member any more.
    public static var absent: Self { named() }
    /// Nobody asks the holder for the article, or not the one who was named.
    public static var notAsked: Self { named() }
    /// Several ask for the article: the answer must name one.
    public static var askedByMany: Self { named() }
    /// The holder declined to give the article.
    public static var declined: Self { named() }
    /// The request to the holder expired without an answer.
    public static var expired: Self { named() }
    /// The named claim is over, and the article was claimed again since.
    public static var superseded: Self { named() }
    /// The holder has unsaved changes, so only a take-over gets the article.
    public static var unsaved: Self { named() }
    /// The asker has not lost the article in the last ten minutes.
    public static var nothingToUndo: Self { named() }
}

/// The answer to a wish to have or to give up an article.
public struct LockAnswer: StatusReply {
    /// What became of it.
    public let outcome: Outcome
    /// What became of it, as a sentence without capital and period.
    public let text: String
    /// The article's lock now; nil when the article is free.
    public let lock: Lock?
    /// Why it was refused, as a word; nil unless it was.
    public let refusal: RefusalWord?
    /// What the asker should know although it got the article: its copy is not the last revision,
    /// or a colleague holds a similar id.
    public let warning: String?
    /// The asker's place in line, from 1, while it waits.
    public let place: Int?
    /// Who has the next turn: to whom it was given or released, or for whom it is kept.
    public let next: Holder?
    /// The id of what was asked; the notice of its answer has the same.
    public let question: String?
    /// How long the holder has to answer.
    public let seconds: Int?
    /// Whether the request goes on, and another answer follows; nil where this is the last.
    public var more: Bool?
    /// The article, where one request is about several.
    public var article: String?

    /// An answer; its sentences may quote other members' words.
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
    /// 200 when the asker got what was asked for, 202 when it may get it yet, else 409.
    public var status: Int { outcome.isSuccess ? 200 : outcome.isOpen ? 202 : 409 }

    /// The same as ``text``, unless the request succeeded; then nil.
    public var message: String? { outcome.isSuccess || text.isEmpty ? nil : text }

    private enum EncodingKeys: String, CodingKey {
        case outcome, text, message, lock, refusal, warning, place, next, question, seconds, more
        case article
    }

    /// Also writes ``message``, and `null` for a missing lock.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: EncodingKeys.self)
        try container.encode(outcome, forKey: .outcome)
        try container.encode(text, forKey: .text)
        try container.encodeIfPresent(message, forKey: .message)
        try container.encode(lock, forKey: .lock)
        try container.encodeIfPresent(refusal, forKey: .refusal)
        try container.encodeIfPresent(warning, forKey: .warning)
        try container.encodeIfPresent(place, forKey: .place)
        try container.encodeIfPresent(next, forKey: .next)
        try container.encodeIfPresent(question, forKey: .question)
        try container.encodeIfPresent(seconds, forKey: .seconds)
        try container.encodeIfPresent(more, forKey: .more)
        try container.encodeIfPresent(article, forKey: .article)
    }
}
