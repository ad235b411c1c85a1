internal import ArgumentParser
internal import BylineClient
internal import FoundationEssentials
internal import Glibc
internal import UnixSignals

/// One wait for an article: one request, which is made again where the daemon restarts, and keeps
/// its place.
struct Waiting: Sendable {
    let article: String
    var request: LockRequest
    let client: DaemonClient
    /// Whether the daemon has answered this command already: then it is waited for if it goes.
    var hasAnswered = true

    /// What becomes within `limit` of a claim that waits for acks (policy `quorum`); the answer
    /// itself where it waits for none.
    static func settled(
        _ answer: LockAnswer, having revision: String?, within limit: Duration,
        through client: DaemonClient
    ) async throws -> LockAnswer {
        guard answer.outcome == .pending, let article = answer.lock?.article else { return answer }
        let request = LockRequest {
            $0.revision = revision
            $0.acksOnly = true
        }
        return try await Waiting(article: article, request: request, client: client)
            .run(within: limit)
    }

    /// Waits with a session of its own: a killed command leaves the line ten seconds later, and
    /// Ctrl-C at once.
    ///
    /// - Throws: the exit status of an interrupted command.
    func alone(within limit: Duration?) async throws -> LockAnswer {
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

    /// Waits until the article is held, or can't be had, or `limit` is over; nil waits for ever.
    /// Tells on standard error how it goes.
    ///
    /// - Returns: the last answer.
    func run(within limit: Duration?) async throws -> LockAnswer {
        let end = limit.map { ContinuousClock.now + $0 }
        var isRetry = false
        return try await Following.follow(until: end, hasBegun: hasAnswered) {
            var request = request
            // A command that reconnects after its time only reports, and must not claim.
            if isRetry, let end, end <= .now { request.acksOnly = true }
            isRetry = true
            request.seconds = end.map { max(0, ContinuousClock.now.duration(to: $0) / .seconds(1)) }
            return try await client.waiting(for: article, request)
        } each: { answer in
            guard answer.more == true else { return answer }
            // Acks take milliseconds: only an editor who waits in line wants progress messages.
            if request.acksOnly != true {
                Output.error("byline: \(answer.text.withLocalTime(of: answer.lock))")
            }
            return nil
        }
    }
}
