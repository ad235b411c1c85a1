internal import BylineClient

extension LockAnswer {
    /// What is said when standard output does not take the answer of a command that did its work.
    static let remedy = "what you asked for is done all the same, and `byline locks` shows it"

    /// Prints what became of a claim, release or take-over.
    ///
    /// - Throws: ``Failure`` with status 3 unless the asker got what was asked for, or 4 if it may
    ///   get it yet.
    func print(json: Bool) throws {
        let remedy = outcome.isSuccess ? Self.remedy : nil
        if json { try Output.json(self, orElse: remedy) }
        if let warning { Output.error("byline: warning: \(warning)") }
        guard outcome.isSuccess else {
            throw Failure(outcome == .pending ? .pending : .notHeld, Hints.text(self))
        }
        if !json { try Output.lines(lines, orElse: remedy) }
    }

    /// Prints the answer about one of several articles: a success on standard output unless
    /// `isSilent`, and anything else on standard error.
    func report(isSilent: Bool) throws {
        if let warning { Output.error("byline: warning: \(warning)") }
        if !outcome.isSuccess {
            Output.error("byline: \(Hints.text(self))")
        } else if !isSilent {
            try Output.lines(lines, orElse: Self.remedy)
        }
    }

    /// The result, and for a new holder how the last tenure ended.
    private var lines: [String] {
        let handover = outcome == .held ? lock?.handover?.text : nil
        return [localText, handover].compactMap { $0?.asSentence }
    }
}
