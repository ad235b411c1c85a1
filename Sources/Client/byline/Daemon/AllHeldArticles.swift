internal import ArgumentParser
internal import BylineClient

/// Implements `--all`: a request applies to each article that this member holds or has claimed.
/// An agent's request leaves out the user's articles.
enum AllHeldArticles {
    static let help: ArgumentHelp = "Apply to every article that you hold on this machine."
    /// The most articles of one `BatchRequest`.
    private static let batchSize = 16

    /// Performs the request, and prints the result for each article.
    ///
    /// - Throws: ``Failure`` with status 3 if any request is refused. The others still take effect.
    static func perform<Request: ArticleRequest>(
        _ operation: APIOperation<Request, LockAnswer>, _ request: Request,
        by agent: AgentOption, through daemon: DaemonOptions
    ) async throws {
        let answers = try await daemon.home.ask { client in
            let articles = try await client.locks().filter {
                let isAgents = $0.holder.agent != nil || $0.holder.kind == .agent
                return $0.holder.isSelf && (agent.name == nil || isAgents)
            }.map(\.article)
            var answers: [LockAnswer] = []
            for start in stride(from: 0, to: articles.count, by: batchSize) {
                let batch = Array(articles[start...].prefix(batchSize))
                answers += try await send(operation, request, for: batch, to: client)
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

    /// The releases of a batch share their datagrams. One lost article refuses the whole batch, so
    /// the articles then go one at a time.
    private static func send<Request: ArticleRequest>(
        _ operation: APIOperation<Request, LockAnswer>, _ request: Request, for articles: [String],
        to client: DaemonClient
    ) async throws(ClientError) -> [LockAnswer] {
        if let release = request as? ReleaseRequest {
            let batch = try await client.releaseAll(
                BatchReleaseRequest(articles, note: release.note, agent: release.agent))
            if batch.outcome.isSuccess { return batch.answers }
        }
        var answers: [LockAnswer] = []
        for article in articles {
            var answer = try await client.perform(operation, article, request)
            answer.article = article
            answers.append(answer)
        }
        return answers
    }
}
