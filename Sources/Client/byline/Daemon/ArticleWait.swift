internal import ArgumentParser
internal import BylineClient
internal import FoundationEssentials
internal import Glibc
internal import UnixSignals

/// A wait for an article. The request is resent after a daemon restart, and keeps its place in
/// line.
struct ArticleWait: Sendable {
    let article: String
    var request: WaitRequest
    let client: DaemonClient
    /// Whether the daemon has already responded to this command. If so, an outage is retried.
    var hasAnswered = true
    /// Printed after the daemon's first answer.
    var hints: ArticleHints?

    /// Waits up to `limit` for a pending claim's acks (policy `quorum`) and returns the result.
    /// A nil limit means no limit. Returns `answer` unchanged if it is not pending.
    static func settled(
        _ answer: LockAnswer, having revision: String?, within limit: Duration?,
        through client: DaemonClient
    ) async throws -> LockAnswer {
        guard answer.outcome == .pending, let article = answer.lock?.article else { return answer }
        let request = WaitRequest(acksOnly: true, revision: revision)
        return try await ArticleWait(article: article, request: request, client: client)
            .run(within: limit)
    }

    /// Waits in a dedicated session, so that the command leaves the line immediately on Ctrl-C, and
    /// ten seconds after it is killed.
    ///
    /// - Throws: the exit status of an interrupted command.
    func runInOwnSession(within limit: Duration?) async throws -> LockAnswer {
        let session = UUID().uuidString.lowercased().filter { $0 != "-" }
        var wait = self
        wait.request.session = session
        wait.request.lasting = true
        let signals = await UnixSignalsSequence(trapping: .sigint, .sigterm)
        return try await withThrowingTaskGroup(of: LockAnswer?.self) { group in
            defer { group.cancelAll() }
            group.addTask { [wait] in try await wait.run(within: limit) }
            group.addTask {
                for await _ in signals { break }
                return nil
            }
            let answer = try await group.next() ?? nil
            _ = try? await client.endSession(session)
            guard let answer else { throw ExitCode(128 + SIGINT) }
            return answer
        }
    }

    /// Waits until the article is held, the request is refused, or `limit` expires; nil means no
    /// limit. Prints progress to standard error.
    ///
    /// - Returns: the daemon's last response.
    func run(within limit: Duration?) async throws -> LockAnswer {
        let end = limit.map { ContinuousClock.now + $0 }
        var isRetry = false
        return try await StreamFollower.follow(until: end, hasBegun: hasAnswered) {
            var request = request
            // A command that reconnects after its deadline only reports, and must not claim.
            if isRetry, let end, end <= .now { request.acksOnly = true }
            isRetry = true
            request.seconds = end.map { max(0, ContinuousClock.now.duration(to: $0) / .seconds(1)) }
            return try await client.waiting(for: article, request)
        } each: { answer in
            await hints?.print(after: [answer])
            guard answer.more else { return answer }
            // Acks take milliseconds: only an editor who waits in line wants progress messages.
            if !request.acksOnly {
                Output.error("byline: \(answer.localText)")
            }
            return nil
        }
    }
}
