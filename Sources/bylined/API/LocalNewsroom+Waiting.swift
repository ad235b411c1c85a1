internal import BylineClient
internal import LocalAPI
internal import Newsroom

extension LocalNewsroom {
    /// Claims an article or gets in line, and answers at once.
    func wait(for article: String, _ request: LockRequest) async throws(APIError) -> LockAnswer {
        let deadline = try request.seconds.map(patience).map(SystemTime.now.wall.deadline)
        return try await perform(
            try entry(article, request, in: try sessionID(request.session), until: deadline),
            having: try revision(request.revision))
    }

    /// The same for as long as it takes. What is wrong with the request is said before the stream
    /// begins; the stream is a connection of the session that the waiting ends with.
    func keepWaiting(
        for article: String, _ request: LockRequest
    ) async throws(APIError) -> Feed {
        let session = try sessionID(request.session) ?? .random
        let entry = try entry(article, request, in: session)
        let (article, copy) = (try id(article), try revision(request.revision))
        let question = try request.question.map(noticeID)
        let patience = try request.seconds.map(patience)
        let isEntering = request.acksOnly != true
        if isEntering { try await open(session, agent: request.agent) { _, _ in } }
        let close = { @Sendable in if isEntering { self.close(session) } }
        let acquisition = await node.read {
            Acquisition(
                of: article, entering: isEntering ? entry : nil, awaiting: question,
                within: patience, in: $0)
        }
        let progress = Progress(newsroom: self, entry: entry, copy: copy, request: acquisition)
        do throws(APIError) {
            try await progress.begin()
            // Whoever asks again is told what went wrong later.
            return Feed(AsyncStream { try? await progress.next() }, onClose: close)
        } catch {
            close()
            throw error
        }
    }

    private func entry(
        _ article: String, _ request: LockRequest, in session: SessionID?,
        until deadline: WallTime? = nil
    ) throws(APIError) -> Command {
        var details = try details(request)
        details.session = session
        details.waitDeadline = deadline
        return .wait(try id(article), details, isLasting: request.lasting == true)
    }

    private func patience(_ seconds: Double) throws(APIError) -> Span {
        guard (0...Double(DaemonLimits.waitSeconds)).contains(seconds) else {
            throw .badRequest(
                "a wait takes 0 to \(DaemonLimits.waitSeconds) seconds, unlike \(seconds); leave "
                    + "them out to wait for as long as it takes", field: "seconds")
        }
        return .milliseconds(Int64(seconds * 1_000))
    }
}

/// How one request goes on, as its reader is told.
private actor Progress {
    private struct Look: Equatable, Sendable {
        let request: Acquisition
        let step: Acquisition.Step
        let answer: Result<LockAnswer, APIError>?
    }

    let newsroom: LocalNewsroom
    /// What the answers are answers to.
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

    /// Asks for the article, and has the first answer ready.
    func begin() async throws(APIError) { first = try await next() }

    /// The next answer; nil after the last, and when the daemon stops.
    func next() async throws(APIError) -> LockAnswer? {
        if let answer = first.take() { return answer }
        var reply: Reply?
        while !isOver, let look = await look(after: reply) {
            request = look.request
            if case .ask(let command) = look.step {
                reply = try await newsroom.ask(command) { reply, _ in reply }
                continue
            }
            var answer = try look.answer?.get()
            if request.hasTimedOut { answer = answer?.afterTimeout }
            if case .end = look.step { isOver = true } else { answer?.more = true }
            return answer
        }
        return nil
    }

    private func look(after reply: Reply?) async -> Look? {
        await newsroom.node.first { [request, entry, copy] state in
            var request = request
            guard let step = request.next(after: reply, in: state) else { return nil }
            switch step {
            case .ask: return Look(request: request, step: step, answer: nil)
            case .tell(let reply), .end(let reply):
                let answer = Result { () throws(APIError) in
                    try Views(state: state).answer(to: entry, reply, having: copy)
                }
                return Look(request: request, step: step, answer: answer)
            }
        }
    }
}
