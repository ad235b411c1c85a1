/// What is asked about one article: the body of `POST /v1/locks/{article}/VERB`. Each verb heeds
/// its own fields; what is left out is nil, which is no where the answer is yes or no.
public struct LockRequest: Codable, Hashable, Sendable {
    /// The last part of the path.
    public enum Verb: String, Sendable {
        /// To have an article that is free or orphaned. What I hold already stays mine.
        case claim
        /// To give up what I hold.
        case release
        /// To have an article in place of whoever holds it.
        case take
        /// To claim the article, else to have a place in the line for it, or keep the one there is.
        /// Whose turn it is gets the article without asking again.
        case wait
        /// To leave the line.
        case unwait
        /// To hand the article over; nobody else can get it in between.
        case give
        /// To ask the holder for the article, and get in line for it.
        case ask
        /// To answer whoever asks for an article that I hold.
        case answer
        /// To know whether the article may be saved.
        case check
    }

    /// The section, for a claim now or later.
    public var desk: String?
    /// The headline, for a claim now or later.
    public var title: String?
    /// A note on the claim; for a release or a gift, a note for the next holder.
    public var note: String?
    /// The session that the claim, the waiting or the question ends with. Nil for none, or for as
    /// long as a streamed answer is read, which opens the session that it names.
    public var session: String?
    /// The program that asks by itself; nil for a person, or for whoever the session is of.
    public var agent: String?
    /// The revision that the asker has, who is warned if another was saved last; for a release,
    /// or a save, what was saved; for a check, what the text to be saved was made from.
    public var revision: String?
    /// Claim or take over although this daemon is cut off and cannot ask anyone.
    public var offline: Bool?
    /// A token that the claim must exceed, because the CMS has seen it.
    public var above: UInt64?
    /// Why, for whom the article is taken from.
    public var reason: String?
    /// Take over although the holder is at work: the asker has been told so. For a claim in a
    /// session: a person has just asked for it, so it verifies a lock while the daemon is alone.
    public var confirmed: Bool?
    /// The key of whom that was said of: of any other holder the asker wants to be told anew. Nil
    /// for whoever holds it.
    public var from: String?
    /// Take over although a program asks and a person holds the article.
    public var force: Bool?
    /// Who is to have the article or the answer: an editor's name, a device's, or a member's key.
    /// An answer needs it only if several ask.
    public var to: String?
    /// What is answered: `give`, `decline` or `later`.
    public var answer: AnswerWord?
    /// A word of whoever asks or answers to the other.
    public var message: String?
    /// How long the holder has to answer, at most a day (nil for two minutes; less than 30 s is
    /// raised to that); with `later`, in how many; or how long a wait lasts.
    public var seconds: Double?
    /// Whether the claim that was waited for stays when the session ends.
    public var lasting: Bool?
    /// What the holder was asked (``LockAnswer/question``): a streamed wait ends with its no.
    public var question: String?
    /// Whether a streamed answer only waits for the acks of a claim that was made already, and
    /// never gets in line.
    public var acksOnly: Bool?
    /// The token to check. Without `claim` it is refused if the daemon knows two claims with this
    /// token, which a partition can cause.
    public var token: UInt64?
    /// The claim to check, or under which a revision was saved, as ``Lock/claim`` names it; nil for
    /// whatever the asked daemon's member holds.
    public var claim: String?
    /// For a save, the revision that the text was made from.
    public var base: String?
    /// Application data that colleagues see as ``Lock/context``; at most 1,024 bytes of JSON.
    public var context: JSONValue?
    /// The session's earlier claim. The new claim is refused if anyone has held the article since.
    public var resume: String?
    /// The state of the program's text, in a report of changes or after a save.
    public var changes: ChangeState?
    /// Answers a yield: the changes cannot be saved now.
    public var cannotSave: Bool?
    /// Rises with each report of a session, so that the daemon ignores a late one.
    public var sequence: UInt64?
    /// Take over without letting the holder save first.
    public var now: Bool?
    /// Take back an article that was lost in the last ten minutes.
    public var undo: Bool?

    /// A request.
    public init(fill: (inout LockRequest) -> Void = { _ in }) { fill(&self) }
}

/// What a holder says to whoever asks.
public typealias AnswerWord = Word<LockRequest>

extension AnswerWord {
    /// The asker gets the article.
    public static var give: Self { named() }
    /// No.
    public static var decline: Self { named() }
    /// In some time.
    public static var later: Self { named() }
    /// Nobody answered, but the holder is at work; its daemon says so.
    public static var busy: Self { named() }
    /// No answer arrived in time; the asker's own daemon reports it.
    public static var expired: Self { named() }
}

extension DaemonClient {
    /// `POST /v1/locks/{article}/VERB`. A refusal is an answer, not an error: look at its outcome.
    public func perform(
        _ verb: LockRequest.Verb, _ article: String, _ request: LockRequest = LockRequest()
    ) async throws(ClientError) -> LockAnswer {
        try await ask(path(article, verb), request)
    }

    /// `POST /v1/locks/{article}/check`: whether the article may be saved under the request's token
    /// or claim, or, without them, under whatever token the daemon's member holds it with.
    ///
    /// Anything but ``CheckOutcome/current`` is a no; look at the answer.
    public func check(
        _ article: String, _ request: LockRequest = LockRequest()
    ) async throws(ClientError) -> CheckAnswer {
        try await ask(path(article, .check), request)
    }

    /// `POST /v1/locks/{article}/saved`: records a save without releasing.
    public func saved(
        _ article: String, _ request: LockRequest
    ) async throws(ClientError) -> LockAnswer {
        try await ask("/v1/locks/\(PathSegment.encode(article))/saved", request)
    }

    /// `POST /v1/locks/{article}/changes`: reports whether a program has unsaved changes.
    public func reportChanges(
        _ article: String, _ request: LockRequest
    ) async throws(ClientError) -> LockAnswer {
        try await ask("/v1/locks/\(PathSegment.encode(article))/changes", request)
    }

    /// To ``LockRequest/Verb/wait`` for as long as it takes: how the request stands, and again
    /// whenever that changes. The last answer has no ``LockAnswer/more``. Should the daemon stop
    /// before, whoever asks again with the same session keeps its place.
    public func waiting(
        for article: String, _ request: LockRequest
    ) async throws(ClientError) -> EventStream<LockAnswer> {
        try await stream(path(article, .wait), request)
    }
    func path(_ article: String, _ verb: LockRequest.Verb) -> String {
        "/v1/locks/\(PathSegment.encode(article))/\(verb.rawValue)"
    }
}
