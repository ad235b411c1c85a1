internal import BylineClient

extension BatchAnswer {
    /// Prints the result for each article.
    ///
    /// - Throws: ``Failure`` with status 3 after a refusal, or 4 while a claim is pending.
    func print(json: Bool) throws {
        if json { try Output.json(self, orElse: outcome.isSuccess ? LockAnswer.remedy : nil) }
        for answer in answers { try answer.report(isSilent: json) }
        guard outcome.isSuccess else {
            throw Failure(outcome == .pending ? .pending : .notHeld, text)
        }
    }

    /// Returns the result once the claims are acknowledged (policy `quorum`) or `limit` expires.
    func settled(within limit: Duration, through client: DaemonClient) async throws -> BatchAnswer {
        guard outcome == .pending else { return self }
        let end = ContinuousClock.now + limit
        var results: [LockAnswer] = []
        for answer in answers {
            var result = try await ArticleWait.settled(
                answer, having: nil, within: max(.zero, end - .now), through: client)
            result.article = answer.article
            results.append(result)
        }
        let lost = results.filter { $0.outcome != .held && $0.outcome != .pending }
        guard lost.isEmpty else {
            let names = Phrases.list(lost.compactMap(\.article))
            return BatchAnswer(
                .refused, "you did not get \(names), but you keep the rest", answers: results)
        }
        guard results.allSatisfy({ $0.outcome == .held }) else {
            return BatchAnswer(.pending, text, answers: results)
        }
        let names = results.compactMap(\.article).joined(separator: ", ")
        return BatchAnswer(.held, "you hold \(names)", answers: results)
    }
}
