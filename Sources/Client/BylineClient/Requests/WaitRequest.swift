/// The request of ``APIOperation/wait``. It includes the fields of the resulting claim.
public struct WaitRequest: OptionalArticleRequest {
    /// The timeout; nil to wait indefinitely.
    public var seconds: Double?
    /// The session with which the wait ends. A streamed request opens this session, and without one
    /// it uses a session that lasts while the response is read.
    public var session: String?
    /// Whether the resulting claim stays after the session ends. It then lasts until it is released
    /// or, with a ``question``, until it is opened.
    @DefaultFalse public var lasting: Bool
    /// The id of a request to the holder (``LockAnswer/question``). A streamed wait ends if that
    /// request is declined.
    public var question: String?
    /// Whether a streamed wait only awaits the acknowledgements of an existing claim, and never
    /// joins the queue.
    @DefaultFalse public var acksOnly: Bool
    /// See ``LockRequest/desk``.
    public var desk: String?
    /// See ``LockRequest/title``.
    public var title: String?
    /// See ``LockRequest/note``.
    public var note: String?
    /// See ``LockRequest/agent``.
    public var agent: String?
    /// See ``LockRequest/revision``.
    public var revision: String?
    /// See ``LockRequest/above``.
    public var above: UInt64?
    /// See ``LockRequest/confirmed``.
    @DefaultFalse public var confirmed: Bool
    /// See ``LockRequest/context``.
    public var context: JSONValue?
    /// See ``LockRequest/resume``.
    public var resume: String?
    /// See ``LockRequest/lease``.
    public var lease: Int?

    /// Creates a request.
    public init(
        seconds: Double? = nil, session: String? = nil, lasting: Bool = false,
        question: String? = nil, acksOnly: Bool = false,
        desk: String? = nil, title: String? = nil, note: String? = nil, agent: String? = nil,
        revision: String? = nil, above: UInt64? = nil, confirmed: Bool = false,
        context: JSONValue? = nil, resume: String? = nil, lease: Int? = nil
    ) {
        self.seconds = seconds
        self.session = session
        self.lasting = lasting
        self.question = question
        self.acksOnly = acksOnly
        self.desk = desk
        self.title = title
        self.note = note
        self.agent = agent
        self.revision = revision
        self.above = above
        self.confirmed = confirmed
        self.context = context
        self.resume = resume
        self.lease = lease
    }

    /// Creates a request to wait for a claim that was refused. It is not confirmed, because a
    /// client repeats a wait by itself.
    package init(for claim: LockRequest) {
        self.init(
            session: claim.session, desk: claim.desk, title: claim.title, note: claim.note,
            agent: claim.agent, revision: claim.revision, above: claim.above,
            context: claim.context, resume: claim.resume, lease: claim.lease)
    }
}

extension DaemonClient {
    /// Performs ``APIOperation/wait`` and streams the state of the request, first immediately and
    /// then on every change. In the last answer, ``LockAnswer/more`` is false. If the daemon stops
    /// earlier, repeat the request with the same session to keep the position in the queue.
    public func waiting(
        for article: String, _ request: WaitRequest
    ) async throws(ClientError) -> EventStream<LockAnswer> {
        try await stream(.wait.decoded(as: EventStream<LockAnswer>.self), of: article, request)
    }
}
