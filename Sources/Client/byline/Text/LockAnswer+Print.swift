internal import BylineClient

extension LockAnswer {
    /// The advice to print if the command succeeded but writing to standard output failed.
    static let remedy = "the command still succeeded; `byline locks` shows the result"

    /// Prints the result of a claim, release or take-over.
    ///
    /// - Throws: ``Failure`` with status 3 if the request was refused, or 4 if it is pending.
    func print(about article: String? = nil, json: Bool) throws {
        let remedy = outcome.isSuccess ? Self.remedy : nil
        if json { try Output.json(self, orElse: remedy) }
        if let warning { Output.error("byline: warning: \(warning)") }
        guard outcome.isSuccess else {
            var failure = Failure(outcome == .pending ? .pending : .notHeld, localText, about: lock)
            failure.commands = nextSteps(on: article).lines
            throw failure
        }
        if !json { try Output.lines(lines, orElse: remedy) }
    }

    /// Prints the answer about one of several articles: a success on standard output unless
    /// `isSilent`, and anything else on standard error.
    func report(isSilent: Bool) throws {
        if let warning { Output.error("byline: warning: \(warning)") }
        if !outcome.isSuccess {
            Output.error("byline: \(localText)\(nextSteps().inline)")
        } else if !isSilent {
            try Output.lines(lines, orElse: Self.remedy)
        }
    }

    /// The result and, for a new holder, how the previous tenure ended.
    private var lines: [String] {
        guard outcome == .held, let lock else { return [localText.asSentence] }
        let isVerbose = TypedArguments.current.words.contains("--verbose")
        let details = [
            (isVerbose ? lock.handover : lock.notableHandover)?.text,
            isVerbose ? "the token of \(lock.article) is \(lock.token)" : nil,
        ]
        return ([localText] + details).compactMap { $0?.asSentence }
    }
}
