internal import BylineClient
internal import Glibc

/// Runs a command under an article's lock.
extension EditCommand {
    /// Claims the article, runs the command, and releases the article.
    ///
    /// - Returns: the exit status for `byline edit`.
    func edit(
        _ article: String, with inherited: InheritedDescriptors, through client: DaemonClient
    ) async throws -> Int32 {
        let agent = claim.agent.name
        return try await SessionKeeper(client: client, agent: agent).run {
            session, news, hearing in
            // A lock that no program has opened yet becomes this command's own, once that runs. A
            // mistyped command must not give the article away.
            let before = try? await client.lock(of: article)
            let wasHeld = before.map { $0.holder.isSelf && !$0.isUnopened } ?? false
            let isUnopened = before?.isUnopened == true
            var request = claim.request
            request.session = session
            request.confirmed = true
            request.untilOpened = isUnopened
            let answer = try await obtain(article, request, through: client, wasHeld: wasHeld)
            guard answer.outcome == .held, let lock = answer.lock else {
                return notObtained(
                    answer.localText + answer.nextSteps().inline,
                    isPending: answer.outcome == .pending)
            }
            if let loss = await loss(of: lock, through: client) { return notObtained(loss) }
            hearing.yield(.held)
            if let warning = answer.warning { Output.error("byline: warning: \(warning)") }
            setEnvironment(for: lock)
            let editor = DetachedEditor(command: target.command, id: "\(getpid())")
            if let handover = lock.handover { Output.error("byline: \(handover.text)") }
            let responder = onYield.map {
                YieldResponder(command: $0, article: article, session: session, client: client)
            }
            await responder?.markPossiblyUnsaved()
            let file = await EditedFile(
                target.article, home: try home.location(), under: lock, in: session, client: client,
                isAlone: !wasHeld)
            let isFile = file != nil
            let needsContext = isFile && !wasHeld && agent == nil
            let again = LockRequest {
                $0.session = session
                $0.resume = lock.claim
                // Without a context, colleagues would take it for a claim by hand.
                if needsContext { $0.context = .object(["program": .string("byline edit")]) }
            }
            if needsContext, !isUnopened { _ = try? await client.perform(.claim, article, again) }
            let status = await ChildProcess.run(target.command, with: inherited) {
                if isUnopened { _ = try? await client.perform(.claim, article, again) }
            } beside: { child in
                let monitor = LockMonitor(
                    lock: lock, options: self, child: child, client: client, responder: responder,
                    isFile: isFile)
                async let monitoring: Void = monitor.run(hearing: news)
                if agent == nil { await ActivityReporter(client: client).run(in: session) }
                await monitoring
            }
            let isDetached = await editor.hasLeftProcesses()
            await file?.recordSave(hasEnded: !isDetached)
            if status == 0,
                let warning = editor.warning(about: article, hasLeftProcesses: isDetached)
            {
                Output.error("byline: warning: \(warning)")
            }
            return status
        }
    }

    private func setEnvironment(for lock: Lock) {
        setenv("BYLINE_ARTICLE", lock.article, 1)
        setenv("BYLINE_TOKEN", "\(lock.token)", 1)
        setenv("BYLINE_CLAIM", lock.claim, 1)
        setenv("BYLINE_HOLDER", lock.holder.editor, 1)
        setenv(DetachedEditor.marker, "\(getpid())", 1)
    }

    private func obtain(
        _ article: String, _ request: LockRequest, through client: DaemonClient, wasHeld: Bool
    ) async throws -> LockAnswer {
        let answer = try await client.perform(.claim, article, request)
        if !wasHeld { await hints.print(after: [answer]) }
        guard answer.outcome == .pending || answer.outcome == .refused && !noWait else {
            return answer
        }
        var waiting = WaitRequest(for: request)
        waiting.acksOnly = noWait
        return try await ArticleWait(article: article, request: waiting, client: client)
            .run(within: noWait ? DurationArgument.acks.duration : wait?.duration)
    }

    /// Describes the loss of a lock that this command has just been given; nil if it still holds
    /// it. A command that was suspended while it waited reads the daemon's answer late.
    private func loss(of lock: Lock, through client: DaemonClient) async -> String? {
        let current: Lock?
        // The running command's monitor reports a daemon that is away.
        do { current = try await client.lock(of: lock.article) } catch { return nil }
        if let current, current.holder.isSelf {
            if current.claim == lock.claim || current.since == lock.since { return nil }
        }
        let holder = current.map { ". Now " + Phrases.heldBy($0, now: Clock.now()) } ?? ""
        return "you got \(lock.article) and lost it again, so \(target.command[0]) was not "
            + "started\(holder)"
    }

    private func notObtained(_ reason: String, isPending: Bool = false) -> Int32 {
        Output.error("byline: \(reason)")
        let status = isPending ? ExitStatus.pending : .notHeld
        return conflictCode.map { Int32($0) } ?? status.rawValue
    }
}
