internal import BylineClient
internal import DocumentIO
internal import Documents

/// What each tool does. None of them takes an article from its holder.
extension AgentSession {
    func perform(_ tool: Tool, _ arguments: ToolArguments) async throws(ClientError) -> ToolResult {
        switch tool {
        case .who:
            let members = try await client.presence(desk: arguments.text("desk"))
            return await list(next: "Claim an article before you edit it.") {
                $0.members = members.map(PresenceData.init)
            }
        case .locks:
            let locks = try await client.locks(desk: arguments.text("desk"))
            return await list(next: "Edit only the articles that are yours.") {
                $0.locks = locks.map { LockData($0, isYours: isOwn($0)) }
            }
        case .history:
            let query = HistoryQuery(article: arguments.article.isEmpty ? nil : arguments.article)
            let tenures = try await client.history(query).tenures
                .suffix(arguments.number("limit") ?? AgentLimits.tenures.default)
            return await list(next: "Call locks to see who holds what now.") {
                $0.tenures = tenures.map(TenureData.init)
            }
        case .why:
            let why = try await client.explain(arguments.article)
            var result = result(
                "explained", arguments, why.lock,
                next: """
                    The explanation is about this machine as a whole. You may write only if the \
                    lock is yours.
                    """)
            result.explanation = why.sentences
            return result
        case .claim: return try await claim(arguments)
        case .wait, .ask: return try await wait(arguments, isAsking: tool == .ask)
        case .release: return try await release(arguments)
        case .check: return try await check(arguments)
        case .saved: return try await saved(arguments)
        }
    }

    /// Returns a list of people or locks, with its caveat.
    private func list(next: StaticString, fill: (inout ToolResult) -> Void) async -> ToolResult {
        var result = ToolResult("listed", next: next, fill: fill)
        result.warning = try? await client.status().caveat?.text
        return result
    }

    private func result(
        _ outcome: String, _ arguments: ToolArguments, _ lock: Lock?, next: StaticString
    ) -> ToolResult {
        ToolResult(outcome, next: next) {
            $0.article = arguments.article
            $0.lock = lock.map { LockData($0, isYours: isOwn($0)) }
            $0.holder = lock.map { MemberData($0.holder) }
        }
    }

    private func notHeld(_ arguments: ToolArguments, _ lock: Lock?) -> ToolResult {
        result(
            "notHeld", arguments, lock,
            next: """
                You do not hold this article, so do not write it. To edit it, claim it and read it \
                again. If you have written it without the lock, tell your user.
                """)
    }

    private func staleCopy(_ arguments: ToolArguments, _ lock: Lock?) -> ToolResult {
        result(
            "staleCopy", arguments, lock,
            next: """
                A colleague has saved a newer version than your copy. Do not write. Get that \
                version and read it, or release the article and try again later.
                """)
    }

    private func openOutside(_ outcome: String, _ arguments: ToolArguments, _ lock: Lock?)
        -> ToolResult
    {
        var result = result(
            outcome, arguments, lock,
            next: """
                Do not write it: somebody may have it open in a program that does not use Byline. \
                Try again later, or tell your user.
                """)
        result.reason = "openOutside"
        return result
    }

    /// Returns the session in which the agent holds a lock; nil if it does not hold it.
    private func session(of lock: Lock?) async throws(ClientError) -> String? {
        guard let lock, isOwn(lock) else { return nil }
        return held.contains(lock.article) ? try await open() : lock.guardSession
    }

    // MARK: Getting an article

    private func claim(_ arguments: ToolArguments) async throws(ClientError) -> ToolResult {
        let article = arguments.article
        let session = try await open()
        let lock = try await client.lock(of: article)
        switch identity.claims.serverStep(at: lock) {
        case .share: return try await holding(arguments, lock, warning: nil)
        case .replace(let other): try await client.release(article, in: other)
        case .claim: break
        }
        let request = LockRequest {
            $0.session = session
            $0.note = arguments.text("note")
            $0.context = identity.claims.context(.mcp, session: session)
        }
        let answer = try await client.claimAndSettle(article, request)
        mark(article, isHeld: answer.outcome != .refused)
        switch answer.outcome {
        case .refused: return refusal(answer, arguments)
        case .pending:
            return result(
                "pending", arguments, answer.lock,
                next: "Too few members have acknowledged the claim. Do not edit yet: call wait.")
        default: return try await holding(arguments, answer.lock, warning: answer.warning)
        }
    }

    private func holding(
        _ arguments: ToolArguments, _ lock: Lock?, warning: String?
    ) async throws(ClientError) -> ToolResult {
        switch try await observe(.claimed, arguments) {
        case .lacks?: return staleCopy(arguments, lock)
        case let permission? where permission.endsClaim(of: .mcp):
            if let session = try await session(of: lock) {
                try await client.release(arguments.article, in: session)
            }
            mark(arguments.article, isHeld: false)
            return openOutside("refused", arguments, nil)
        default: break
        }
        var result = result(
            "held", arguments, lock,
            next: """
                Read the article now, because it may have changed. Call check before each write, \
                saved after it, and release when you have finished.
                """)
        result.warning = warning
        return result
    }

    private func refusal(_ answer: LockAnswer, _ arguments: ToolArguments) -> ToolResult {
        let next: StaticString =
            switch answer.refusal {
            case .exclusive?:
                """
                Do not edit it: your user or another agent on this machine is working on it. Call \
                wait, or tell your user.
                """
            case .unsaved?, .cutOff?:
                """
                Do not edit it: the holder is offline, and may have unsaved changes. Only a \
                person can take it over, so tell your user.
                """
            case _ where answer.lock?.reserved == true:
                """
                Do not edit it: the holder has reserved it, and may keep it for days, even while \
                offline. Work on something else, or tell your user.
                """
            case _ where answer.holderGone:
                """
                Do not edit it yet: the holder is offline, and cannot answer. Call wait to get it \
                when it may be claimed.
                """
            default:
                """
                Do not edit it: the holder has it. Call wait to get it when it is released, call \
                ask if it is urgent, or work on something else.
                """
            }
        var result = result("refused", arguments, answer.lock, next: next)
        result.reason = answer.refusal?.rawValue
        result.holder = result.holder ?? answer.next.map(MemberData.init)
        return result
    }

    private func wait(
        _ arguments: ToolArguments, isAsking: Bool
    ) async throws(ClientError) -> ToolResult {
        let article = arguments.article
        let end =
            ContinuousClock.now
            + .seconds(arguments.number("seconds") ?? AgentLimits.waitSeconds.default)
        var question: String?
        waitCount += 1
        let call = waitCount
        waits[call] = article
        defer { waits[call] = nil }
        while waits[call] != nil {
            let session = try await open()
            let request = WaitRequest(session: session, note: arguments.text("note"))
            // Repeating the request keeps the place in line.
            let answer = try await client.perform(.wait, article, request)
            guard waits[call] != nil else {
                // This request may have reached the daemon after the release.
                try await client.release(article, in: session)
                break
            }
            let isLate = .now >= end || Task.isCancelled
            if answer.outcome == .held || answer.outcome == .pending && isLate
                || identity.claims.holds(answer.lock, through: .guard)
            {
                return try await claim(arguments)
            }
            if answer.outcome == .refused, isLate || isAsking { return refusal(answer, arguments) }
            if isAsking, question == nil, answer.outcome == .waiting, answer.lock != nil {
                let request = AskRequest(
                    message: arguments.text("message"), seconds: AgentLimits.askSeconds,
                    session: session)
                let asked = try await client.perform(.ask, article, request)
                if [.unsaved, .cutOff, .heldByOther].contains(asked.refusal) {
                    return refusal(asked, arguments)
                }
                question = asked.question
            }
            if let question, let result = try await reply(to: question, arguments) { return result }
            guard !isLate else { return waiting(arguments, answer.lock, place: answer.place) }
            try? await Task.sleep(for: AgentLimits.poll)
        }
        return left(arguments, nil)
    }

    private func left(_ arguments: ToolArguments, _ lock: Lock?) -> ToolResult {
        result("left", arguments, lock, next: "You have left the queue. Do not edit it.")
    }

    private func waiting(_ arguments: ToolArguments, _ lock: Lock?, place: Int?) -> ToolResult {
        var result = result(
            "waiting", arguments, lock,
            next: """
                Do not edit it yet. You stay in line: call wait to continue waiting, or release to \
                leave the queue.
                """)
        result.place = place
        return result
    }

    /// Returns the holder's answer, unless it has not arrived or is a gift.
    private func reply(
        to question: String, _ arguments: ToolArguments
    ) async throws(ClientError) -> ToolResult? {
        guard let reply = try await client.notices().first(where: { $0.notice == question }) else {
            return nil
        }
        // The answer is for the agent, not for its user.
        _ = try await client.see([question])
        var result = waiting(arguments, reply.lock, place: nil)
        if reply.answer != .later {
            try await client.release(arguments.article, in: open())
            result = self.result(
                "declined", arguments, reply.lock,
                next: "The holder keeps it. Do not edit it, and do not ask again: call wait.")
        }
        result.message = reply.message
        return result
    }

    // MARK: Using an article

    private func release(_ arguments: ToolArguments) async throws(ClientError) -> ToolResult {
        let article = arguments.article
        let wasWaiting = waits.values.contains(article)
        waits = waits.filter { $0.value != article }
        let own = try await open()
        let session = try await session(of: client.lock(of: article)) ?? own
        let answer = try await client.release(article, in: session, note: arguments.text("note"))
        mark(article, isHeld: false)
        guard answer.outcome.isSuccess else {
            // The waiting call may have left the line first.
            return wasWaiting ? left(arguments, answer.lock) : notHeld(arguments, answer.lock)
        }
        return result(
            answer.outcome.rawValue, arguments, answer.lock,
            next: "Claim it again before you make further changes.")
    }

    private func check(_ arguments: ToolArguments) async throws(ClientError) -> ToolResult {
        let lock = try await client.lock(of: arguments.article)
        guard let lock, isOwn(lock) else { return notHeld(arguments, lock) }
        let revision = arguments.text("revision")
        if identity.claims.holds(lock, through: .guard), let base = file(of: arguments)?.storedBase
        {
            try await observe(.inherits(base), arguments)
        }
        var permission = try await observe(
            .asksToWrite(claim: lock.claim, revision: revision), arguments)
        if permission == nil {
            let request = CheckRequest(claim: lock.claim, revision: revision)
            let outcome = try await client.check(arguments.article, request).outcome
            permission = outcome == .current ? .granted : .unconfirmed(outcome)
        }
        switch permission {
        case .granted?:
            return result("current", arguments, lock, next: "Write it now, and then call saved.")
        case .changed?:
            return result(
                "staleCopy", arguments, lock,
                next: """
                    The file may have changed since you read it. Do not write. Call claim, \
                    and read the file again.
                    """)
        case .lacks?, .unconfirmed(.staleCopy)?: return staleCopy(arguments, lock)
        case .openOutside?: return openOutside("unverified", arguments, lock)
        case .unconfirmed(let outcome)? where outcome == .pending || outcome == .unverified:
            return result(
                outcome.rawValue, arguments, lock,
                next: """
                    The daemon cannot confirm your lock. Do not write: check again in a few \
                    seconds, or call why and tell your user.
                    """)
        default: return notHeld(arguments, try await client.lock(of: arguments.article))
        }
    }

    private func saved(_ arguments: ToolArguments) async throws(ClientError) -> ToolResult {
        let lock = try await client.lock(of: arguments.article)
        guard let session = try await session(of: lock) else { return notHeld(arguments, lock) }
        // A file's revision is its hash, as for every other program. The agent waits for this call.
        let base = file(of: arguments)?.document.writersBase
        try await observe(.saved(isIdle: lock?.state == .held), arguments)
        let hash = file(of: arguments)?.document.revision
        let named = arguments.text("revision")
        let revision =
            arguments.text("article") == arguments.article ? named ?? hash : hash ?? named
        let request = SavedRequest(
            revision: revision, base: revision == hash ? base : nil, claim: lock?.claim,
            session: held.contains(arguments.article) ? session : nil)
        let answer = try await client.saved(arguments.article, request)
        guard answer.outcome == .saved else { return notHeld(arguments, answer.lock) }
        var result = result(
            "saved", arguments, answer.lock, next: "Release the article if you have finished.")
        result.revision = revision
        return result
    }
}
