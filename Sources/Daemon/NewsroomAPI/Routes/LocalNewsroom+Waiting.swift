internal import BylineClient
internal import LocalAPI
internal import Newsroom
internal import Node

extension LocalNewsroom {
    /// A client that accepts server-sent events receives updates until the wait ends. Other clients
    /// receive only the initial state.
    var waitRoute: Route {
        Route(raw: .wait) { call in
            let request = try call.body(of: .wait)
            try call.refuseReservation()
            guard call.acceptsStream else {
                return try .json(await wait(for: call.article, request))
            }
            return try await call.stream { try await keepWaiting(for: call.article, request) }
        }
    }

    /// Claims an article or joins its line, and responds immediately.
    private func wait(for article: String, _ request: WaitRequest) async throws(APIError)
        -> LockAnswer
    {
        let deadline = try request.seconds.map(waitTimeout).map(node.clock.now.wall.deadline)
        return try await perform(
            try entry(article, request, in: try sessionID(request.session), until: deadline),
            having: try revision(request.revision))
    }

    /// Claims an article or joins its line, and streams the progress. An invalid request fails
    /// before the stream starts. The stream counts as a connection of the session, and the wait
    /// ends with that session.
    private func keepWaiting(
        for article: String, _ request: WaitRequest
    ) async throws(APIError) -> Feed {
        let session = try sessionID(request.session) ?? .random
        let entry = try entry(article, request, in: session)
        let article = try id(article)
        let copy = try revision(request.revision)
        let question = try request.question.map(noticeID)
        let patience = try request.seconds.map(waitTimeout)
        let isEntering = !request.acksOnly
        if isEntering { try await open(session, agent: request.agent) { _, _ in } }
        let close = { @Sendable in if isEntering { self.close(session) } }
        let (acquisition, wasAway) = await node.read {
            let acquisition = Acquisition(
                of: article, entering: isEntering ? entry : nil, awaiting: question,
                within: patience, in: $0.locking)
            return (acquisition, $0.isAway)
        }
        let progress = WaitProgress(newsroom: self, entry: entry, copy: copy, request: acquisition)
        do throws(APIError) {
            try await progress.begin(wasAway: wasAway)
            // A later error only ends the stream. The client gets the error when it retries.
            return Feed(AsyncStream { try? await progress.next() }, onClose: close)
        } catch {
            close()
            throw error
        }
    }

    private func entry(
        _ article: String, _ request: WaitRequest, in session: SessionID?,
        until deadline: WallTime? = nil
    ) throws(APIError) -> Command {
        var details = try details(request, desk: request.desk, title: request.title)
        details.session = session
        details.waitDeadline = deadline
        details.continuesAsk = request.question != nil
        return .wait(try id(article), details, isLasting: request.lasting)
    }

    private func waitTimeout(_ seconds: Double) throws(APIError) -> Span {
        guard (0...Double(NewsroomAPILimits.waitSeconds)).contains(seconds) else {
            throw .badRequest(
                "the timeout must be 0 to \(NewsroomAPILimits.waitSeconds) seconds, not "
                    + "\(seconds); omit it to wait indefinitely", field: "seconds")
        }
        return .milliseconds(Int64(seconds * 1_000))
    }
}

/// Produces the successive responses to one streaming wait request.
private actor WaitProgress {
    private struct WaitUpdate: Equatable, Sendable {
        let request: Acquisition
        let step: Acquisition.Step
        let answer: Result<LockAnswer, APIError>?
    }

    let newsroom: LocalNewsroom
    /// The command that the responses refer to.
    let entry: Command
    let copy: Text?
    private var request: Acquisition
    private var first: LockAnswer?
    private var isOver = false

    init(newsroom: LocalNewsroom, entry: Command, copy: Text?, request: Acquisition) {
        self.newsroom = newsroom
        self.entry = entry
        self.copy = copy
        self.request = request
    }

    /// Requests the article and prepares the first response.
    func begin(wasAway: Bool) async throws(APIError) { first = try await next(wasAway: wasAway) }

    /// Returns the next response, or nil after the last one or when the daemon stops.
    func next(wasAway: Bool = false) async throws(APIError) -> LockAnswer? {
        if let answer = first.take() { return answer }
        var reply: Reply?
        while !isOver, let update = await nextUpdate(after: reply, wasAway: wasAway) {
            request = update.request
            if case .ask(let command) = update.step {
                reply = try await newsroom.ask(command) { reply, _ in reply }
                continue
            }
            var answer = try update.answer?.get()
            if request.hasTimedOut { answer = answer?.afterTimeout }
            if case .end = update.step { isOver = true } else { answer?.more = true }
            return answer
        }
        return nil
    }

    private func nextUpdate(after reply: Reply?, wasAway: Bool) async -> WaitUpdate? {
        await newsroom.node.first { [request, entry, copy] state in
            var request = request
            guard let step = request.next(after: reply, in: state.locking) else { return nil }
            switch step {
            case .ask: return WaitUpdate(request: request, step: step, answer: nil)
            case .progress(let reply), .end(let reply):
                let answer = Result { () throws(APIError) in
                    try Views(state: state).answer(to: entry, reply, having: copy, wasAway: wasAway)
                }
                return WaitUpdate(request: request, step: step, answer: answer)
            }
        }
    }
}
