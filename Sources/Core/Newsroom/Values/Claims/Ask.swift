public import Replication

/// The parameters of a local request to ask a holder for an article.
public struct AskParameters: Hashable, Sendable, Codable {
    /// A message for the holder.
    public let message: Text?
    /// The holder's time to answer, from `NewsroomLimits.minimumAskTimeout` to `maximumAskTimeout`.
    public let within: Span
    /// The session with which the ask ends; nil if it lasts until it is answered.
    public let session: SessionID?
    /// The agent that asks; nil for a person, or to use the session's agent.
    public var agent: Text?

    /// The program that asks.
    package var requester: ClaimDetails {
        ClaimDetails(metadata: ClaimMetadata(agent: agent), session: session)
    }

    /// Creates the parameters, clamping `within` to its limits.
    public init(message: Text?, within: Span, session: SessionID?) {
        self.message = message
        self.within = min(
            max(within, NewsroomLimits.minimumAskTimeout), NewsroomLimits.maximumAskTimeout)
        self.session = session
    }
}

/// A waiting member's request that the holder hand over the article or answer within a time limit.
public struct Ask: Hashable, Sendable, Codable {
    /// The stamp of the ask, by the asker's clock. It distinguishes successive asks.
    public let lamport: LamportStamp
    /// A message for the holder.
    public let message: Text?
    /// The holder's time to answer; at most `NewsroomLimits.maximumAskTimeout`.
    public let within: Span

    public init(lamport: LamportStamp, message: Text?, within: Span) {
        self.lamport = lamport
        self.message = message
        self.within = within
    }

    /// The holder's effective time to answer. It is always long enough to read the ask, regardless
    /// of the value that the asker's daemon sent.
    package var answerTimeout: Span { max(within, NewsroomLimits.minimumAskTimeout) }

    /// How long the ask is valid: the holder's time to answer plus the asker's turn to claim.
    package var lifetime: Span {
        .milliseconds(answerTimeout.milliseconds + NewsroomLimits.offerTurn.milliseconds)
    }
}

/// A holder's response to an ask, other than handing over the article.
public struct Answer: Hashable, Sendable, Codable {
    public enum AnswerKind: Hashable, Sendable, Codable {
        case declined
        /// The holder did not answer, but is active.
        case busy
        /// The holder expects to finish after this time. The estimate is not binding.
        case later(Span)
    }

    public let article: ArticleID
    public let asker: MemberID
    public let ask: LamportStamp
    public let word: AnswerKind
    /// A message for the asker.
    public let message: Text?

    package var isRefusal: Bool {
        if case .later = word { false } else { true }
    }

    public init(
        article: ArticleID, asker: MemberID, ask: LamportStamp, word: AnswerKind, message: Text?
    ) {
        self.article = article
        self.asker = asker
        self.ask = ask
        self.word = word
        self.message = message
    }
}

/// An answer to this member's ask. It is announced once, and kept until the editor has seen it.
public struct ReceivedAnswer: Hashable, Sendable, Codable {
    public let answer: Answer
    /// The holder who answered; the asker itself if the request expired.
    public let by: MemberID
    /// When this node received the answer.
    public let at: WallTime

    /// The notice's id: the ask's stamp and the asker. Stamps are never reused, so it differs from
    /// every claim id.
    public var id: StampID { StampID(lamport: answer.ask, member: answer.asker) }

    /// Whether the request expired unanswered. The asker's own daemon then declines it.
    public var isExpiry: Bool { by == answer.asker }

    public init(answer: Answer, by: MemberID, at: WallTime) {
        self.answer = answer
        self.by = by
        self.at = at
    }
}
