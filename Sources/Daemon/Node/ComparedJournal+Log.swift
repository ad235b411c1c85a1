internal import Logging
internal import Newsroom

extension Logger {
    /// Logs the result of comparing the history with a peer's.
    func logComparison(_ outcome: ComparedJournal) {
        log(
            level: outcome.refused > 0 ? .warning : outcome.taken > 0 ? .info : .debug,
            "compared the history",
            metadata: [
                "with": "\(outcome.member)", "new": "\(outcome.taken)",
                "refused": "\(outcome.refused)", "whole": "\(outcome.isWhole)",
            ])
    }
}
