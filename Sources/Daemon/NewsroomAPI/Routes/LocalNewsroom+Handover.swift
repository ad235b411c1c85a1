internal import BylineClient
internal import LocalAPI
internal import Newsroom
internal import Node

extension LocalNewsroom {
    /// The routes for unsaved changes, batch requests, away notes and explanations.
    var handoverRoutes: [Route] {
        [
            Route(.saved) { call, request in try await saved(call.article, request) },
            Route(.changes) { call, request in
                let report = try changeReport(
                    request, allowing: [.unsaved, .possiblyUnsaved, .unchanged])
                return try await perform(.reportChanges(try id(call.article), report))
            },
            Route(.why) { call, _ in
                let article = try id(call.article)
                let state = await node.read { $0 }
                return await runOffLoop {
                    Views(state: state).explanation(of: article, caveat: await caveat(in: state))
                }
            },
            Route(.claimAll) { call, request in
                try call.refuseReservation()
                return try await claimAll(request)
            },
            Route(.releaseAll) { _, request in
                try await performBatch(
                    .releaseAll(
                        articles(request.articles), note: note(request.note),
                        agent: agent(request.agent)))
            },
            Route(.setAway) { _, request in try await setAway(request) },
        ]
    }

    func note(_ value: String?) throws(APIError) -> Text? {
        try text("note", value, NewsroomLimits.noteBytes)
    }

    private func saved(
        _ article: String, _ request: SavedRequest
    ) async throws(APIError) -> LockAnswer {
        let changes = ChangesRequest(
            changes: request.changes, session: request.session, sequence: request.sequence,
            cannotSave: request.cannotSave)
        let report = SaveReport(
            revision: try revision(request.revision),
            base: try text("base", request.base, NewsroomLimits.revisionBytes),
            claim: try claimID(request.claim, field: "claim"),
            changes: try changeReport(changes, allowing: [.saved, .unsaved, .possiblyUnsaved]))
        return try await perform(.saved(try id(article), report))
    }

    /// - Parameter states: The states that the route accepts. The first is the default.
    private func changeReport(
        _ request: ChangesRequest, allowing states: [Changes.State]
    ) throws(APIError) -> ChangeReport {
        let name = request.changes?.rawValue
        guard let state = states.first(where: { name == nil || $0.rawValue == name }) else {
            throw .badRequest(
                "\"\((name ?? "").prefix(64))\" is not a valid value of `changes` for this "
                    + "request; use one of "
                    + states.map(\.rawValue).joined(separator: ", "), field: "changes")
        }
        return ChangeReport(
            state, session: try sessionID(request.session), sequence: request.sequence,
            cannotSave: request.cannotSave)
    }

    private func claimAll(_ request: BatchRequest) async throws(APIError) -> BatchAnswer {
        let common = LockRequest(note: request.note, session: request.session, agent: request.agent)
        return try await performBatch(
            .claimAll(
                try articles(request.articles), try details(common, desk: request.desk),
                offline: request.offline))
    }

    /// Returns the request's articles in order, without duplicates.
    private func articles(_ names: [String]) throws(APIError) -> [ArticleID] {
        var seen: Set<ArticleID> = []
        let articles = try names.map(id).filter { seen.insert($0).inserted }
        guard (1...NewsroomLimits.batch).contains(articles.count) else {
            throw .badRequest(
                "\(articles.count) articles were given; specify 1 to \(NewsroomLimits.batch)",
                field: "articles")
        }
        return articles
    }

    private func performBatch(_ command: Command) async throws(APIError) -> BatchAnswer {
        try await ask(command) { reply, state in
            Result { () throws(APIError) in
                try answeringViews(of: state)
                    .batchAnswer(to: command, reply)
            }
        }.get()
    }

    private func setAway(_ request: AwayRequest) async throws(APIError) -> BylineClient.Presence {
        let command = Command.setAway(try note(request.note))
        return try await ask(command) { reply, state in
            Result { () throws(APIError) in
                let views = Views(state: state)
                guard reply == .noted, let own = state.locking.presence(of: state.member) else {
                    _ = try views.answer(to: command, reply)
                    throw .internal("the away note was not set; check the log")
                }
                return views.presence(own)
            }
        }.get()
    }
}

extension Views {
    fileprivate func batchAnswer(to command: Command, _ reply: Reply) throws(APIError)
        -> BatchAnswer
    {
        let isClaim = if case .claimAll = command { true } else { false }
        func answers(_ items: [BatchItem]) throws(APIError) -> [LockAnswer] {
            try items.map { item throws(APIError) in
                let details = ClaimDetails(metadata: ClaimMetadata(agent: command.agent))
                let single: Command =
                    isClaim
                    ? .claim(item.article, details, offline: false)
                    : .release(item.article, agent: command.agent)
                var answer = try answer(to: single, item.reply)
                answer.article = "\(item.article)"
                return answer
            }
        }
        func names(_ items: [BatchItem]) -> String {
            items.map { "\($0.article)" }.joined(separator: ", ")
        }
        switch reply {
        case .blocked(let items):
            let text = "nothing was \(isClaim ? "claimed" : "released"), because of \(names(items))"
            return BatchAnswer(.refused, text, answers: try answers(items))
        case .batch(let items):
            let answers = try answers(items)
            let delay = isWithheld ? ". \(Wording.terminal.withheld.asSentence.dropLast())" : ""
            guard !answers.contains(where: { $0.outcome == .pending }) else {
                return BatchAnswer(
                    .pending,
                    "you claimed \(names(items)), but other machines must still confirm "
                        + "that\(delay)",
                    answers: answers)
            }
            let text = "you \(isClaim ? "hold" : "released") \(names(items))\(delay)"
            return BatchAnswer(isClaim ? .held : .released, text, answers: answers)
        default:
            _ = try answer(to: command, reply)
            throw .internal(
                "the daemon produced a reply that does not match the request; check the log")
        }
    }
}
