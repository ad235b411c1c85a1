internal import BylineClient
internal import Foundation
internal import LocalAPI
internal import Newsroom
internal import Node
internal import Replication

/// Converts requests about an article into the core's commands.
extension LocalNewsroom {
    /// The routes for claiming, waiting, asking and checking a save.
    var lockRoutes: [Route] {
        [
            Route(immediate: .claim) { call, request, respond in
                var details = try details(request, desk: request.desk, title: request.title)
                details.isUntilOpened = request.untilOpened
                if request.reserve { try reserve(&details) }
                perform(
                    .claim(try id(call.article), details, offline: request.offline),
                    having: try revision(request.revision), respond)
            },
            Route(.take) { call, request in
                try call.refuseReservation()
                return try await take(call.article, request)
            },
            Route(immediate: .release) { call, request, respond in
                perform(
                    .release(
                        try id(call.article), revision: try revision(request.revision),
                        note: try note(request.note),
                        session: try exclusiveSession(of: request),
                        agent: try agent(request.agent)),
                    respond)
            },
            Route(.check) { call, request in
                try call.refuseStrayCheckInput()
                return try await check(call.article, request)
            },
            waitRoute,
            Route(.unwait) { call, _ in try await perform(.unwait(try id(call.article))) },
            Route(.give) { call, request in try await give(call.article, request) },
            Route(.ask) { call, request in
                try call.refuseReservation()
                return try await ask(for: call.article, request)
            },
            Route(.answer) { call, request in try await answer(call.article, request) },
        ]
    }

    /// Marks a claim as reserved, so that its lock is kept while this machine is off. It must be
    /// called on the node's event loop.
    private func reserve(_ details: inout ClaimDetails) throws(APIError) {
        guard details.session == nil else {
            throw .badRequest(
                "a reserved lock outlasts any session; omit `session` or `reserve`",
                field: "reserve")
        }
        let isAgent = node.assumeIsolated { $0.read { $0.membership.isAgent($0.member) } }
        guard details.agent == nil, !isAgent else {
            throw .badRequest(
                "only a person can reserve an article; claim it without reserving it",
                field: "reserve")
        }
        details.reserves = true
    }

    private func give(
        _ article: String, _ request: GiveRequest
    ) async throws(APIError) -> LockAnswer {
        guard let recipient = request.to else {
            throw APIError.badRequest("`to` is missing; specify the recipient")
        }
        var answer = try await perform(
            .give(
                try id(article), try await member(called: recipient, as: .recipient),
                note: try note(request.note), agent: try agent(request.agent)))
        let others = await node.read { state in
            let people = Views(state: state).people
            let members = people.passedOver(by: recipient.normalFormC).filter { $0 != state.member }
            return Set(members.compactMap(people.editor)).sorted()
        }
        if !others.isEmpty, answer.warning == nil {
            answer.warning =
                "\"\(recipient)\" could also mean \(others.joined(separator: " or ")); to choose "
                + "such a name, type its accents"
        }
        return answer
    }

    /// Returns the session of an `exclusive` release, which applies only to that session. Returns
    /// nil for an ordinary release, which ends this member's claim whichever sessions use it.
    private func exclusiveSession(of request: ReleaseRequest) throws(APIError) -> SessionID? {
        guard request.exclusive else { return nil }
        guard let session = request.session.flatMap(SessionID.init) else {
            throw APIError(
                .noSession,
                "an exclusive release needs a `session`; use the id of the claim's session")
        }
        return session
    }

    private func take(
        _ article: String, _ request: TakeRequest
    ) async throws(APIError) -> LockAnswer {
        var details = try details(request)
        details.reason = try text("reason", request.reason, NewsroomLimits.reasonBytes)
        if let holder = request.from {
            details.from = try await member(called: holder, as: .colleague)
        }
        details.skipsYield = request.now
        details.takesBack = request.undo
        let isConfirmed = request.confirmed || request.undo
        let takeoverMode: TakeoverMode =
            request.force ? .forced : isConfirmed ? .confirmed : .asking
        return try await perform(
            .take(try id(article), details, offline: request.offline, takeoverMode),
            having: try revision(request.revision))
    }

    private func ask(
        for article: String, _ request: AskRequest
    ) async throws(APIError) -> LockAnswer {
        var question = AskParameters(
            message: try text("message", request.message, NewsroomLimits.messageBytes),
            within: try span(request.seconds ?? NewsroomAPILimits.askSeconds),
            session: try sessionID(request.session))
        question.agent = try agent(request.agent)
        return try await perform(.ask(try id(article), question))
    }

    private func answer(
        _ article: String, _ request: AnswerRequest
    ) async throws(APIError) -> LockAnswer {
        let article = try id(article)
        let word: Answer.AnswerKind?
        switch request.answer {
        case .give?: word = nil
        case .decline?: word = .declined
        case .later?:
            guard let seconds = request.seconds else {
                throw .badRequest("the answer \"later\" needs a delay; add `seconds`")
            }
            word = .later(try span(seconds))
        default:
            throw .badRequest(
                "the answer must be give, decline or later, not "
                    + "\"\((request.answer?.rawValue ?? "").prefix(64))\"")
        }
        let message = try text("message", request.message, NewsroomLimits.messageBytes)
        var asker: MemberID?
        if let name = request.to { asker = try await member(called: name, as: .colleague) }
        return try await perform(
            .answer(article, to: asker, word, message, agent: try agent(request.agent)))
    }

    private func span(_ seconds: Double) throws(APIError) -> Span {
        let most = NewsroomLimits.maximumAskTimeout.milliseconds / 1_000
        guard let count = Int64(exactly: seconds), (1...most).contains(count) else {
            throw .badRequest(
                "the number of seconds must be a whole number from 1 to \(most), not "
                    + "\(String(format: "%g", seconds))")
        }
        return .seconds(count)
    }

    /// How a request uses a person's name, which decides how exactly the name must match.
    enum NameUse {
        /// The member that a change applies to. The whole name is required.
        case target
        /// A colleague that the request refers to, such as the holder. One word of the name is
        /// enough.
        case colleague
        /// The recipient of a hand-over. One word of the name is enough. If that person has several
        /// linked machines, the one at which they are probably working is chosen: a machine that is
        /// present, and among those the most recently active.
        case recipient
    }

    /// Returns the one member that a name in a request refers to.
    func member(called word: String, as use: NameUse = .target) async throws(APIError) -> MemberID {
        let word = word.normalFormC
        return try await node.read { state throws(APIError) in
            do throws(NameError) {
                let views = Views(state: state)
                return try views.people.member(
                    called: word, by: state.member, acceptsPart: use != .target
                ) {
                    use == .recipient ? views.likeliestMachine(among: $0) : nil
                }
            } catch {
                throw .noMember(error)
            }
        }
    }
}

extension APIError {
    /// Returns the error for a name that matches no member, or several.
    static func noMember(_ error: NameError) -> APIError {
        let (cause, known): (String, [String])
        switch error {
        case .unknown(let word, let others):
            cause = "no member is called \"\(word)\""
            known = others
        case .partial(let word, let names):
            let quoted = names.map { "\"\($0)\"" }.joined(separator: " or ")
            return APIError(
                .noEditor, "this needs a whole name, not \"\(word)\"; did you mean \(quoted)?")
        case .removed(let word, let others):
            cause = "\"\(word)\" was removed from this newsroom"
            known = others
        case .ambiguous(let word, let choices):
            return .badRequest(
                "\"\(word)\" matches more than one member; specify one of "
                    + choices.joined(separator: ", "))
        }
        let names = known.joined(separator: ", ")
        let remedy =
            known.isEmpty ? "there is no other member yet" : "choose one of these names: \(names)"
        return APIError(.noEditor, "\(cause); \(remedy)")
    }
}
