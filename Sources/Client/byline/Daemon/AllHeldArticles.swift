internal import ArgumentParser
internal import BylineClient

/// Implements `--all`: one request for each article that this member holds or has claimed.
enum AllHeldArticles {
    static let help: ArgumentHelp = "Apply to every article that you hold on this machine."

    /// Sends the request for each article in turn, and prints each result.
    ///
    /// - Throws: ``Failure`` with status 3 if any request is refused. The others still take effect.
    static func perform(
        _ verb: LockRequest.Verb, _ request: LockRequest = LockRequest(),
        through daemon: DaemonOptions
    ) async throws {
        let answers = try await daemon.home.ask { client in
            var answers: [LockAnswer] = []
            for article in try await client.locks().filter(\.holder.isSelf).map(\.article) {
                var answer = try await client.perform(verb, article, request)
                answer.article = article
                answers.append(answer)
            }
            return answers
        }
        if daemon.json {
            try Output.json(answers, orElse: LockAnswer.remedy)
        } else if answers.isEmpty {
            try Output.lines(["You hold no articles."])
        }
        for answer in answers { try answer.report(isSilent: daemon.json) }
        guard answers.allSatisfy(\.outcome.isSuccess) else { throw Failure(.notHeld, nil) }
    }
}
