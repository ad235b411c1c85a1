internal import BylineClient

/// The document as this editor's programs have it open.
struct OwnDocument: Sendable {
    enum State {
        case open
        /// Her program's last write may still be reported.
        case closing
        case closed
        /// Another program on this machine has written the file since she closed it.
        case rewritten
    }

    /// What the daemon knows of her work, each with the time of the last report.
    private enum Work { case reported(Duration?), unreported(Duration?) }

    var programs: [MarkedProgram] = []
    private(set) var state = State.open
    private var work = Work.reported(nil)
    /// Whether the language server knows when their document is closed.
    private(set) var wasReportedOn = false
    /// Whether a blocked save may be allowed again, once the editor holds the article.
    var mayResume = false
    /// The article whose lock this one mirrors, because another program holds the old name.
    var formerArticle: String?

    func hasUnsavedChanges(at now: Duration) -> Bool {
        programs.contains { $0.changes(at: now).isUnsaved }
    }

    mutating func note(_ look: Look, quietTime: Duration, at now: ClockReading) {
        wasReportedOn = look.newsroom.hasReporter || wasReportedOn && !programs.isEmpty
        if !look.holdsFormerArticle { formerArticle = nil }
        for signs in look.programs {
            guard let index = programs.firstIndex(where: { $0.id == signs.id }) else {
                programs.append(MarkedProgram(signs, at: now.monotonic))
                continue
            }
            if look.file == nil {
                programs[index].updateWithoutFolder(isRunning: signs.isRunning, at: now.monotonic)
            } else {
                programs[index].update(signs, at: now, quietTime: wasReportedOn ? .zero : quietTime)
            }
        }
        if look.file?.activity.wasDownloaded != nil, state == .closed { state = .rewritten }
    }

    /// Moves on by one look.
    mutating func advance() {
        // LibreOffice shows no typing, so any report would soon call its editor idle.
        for index in programs.indices
        where exchange(&programs[index].wasUsed, with: false)
            && programs[index].program != .libreOffice
        {
            if case .reported(let last) = work { work = .unreported(last) }
        }
        guard !programs.isEmpty else { return }
        guard programs.allSatisfy({ $0.closed != nil }) else { return state = .open }
        switch state {
        case .open: state = .closing
        case .closing: state = .closed
        case .closed, .rewritten: break
        }
    }

    /// Returns whether to tell the daemon now that she is at work.
    mutating func reportsWork(at now: Duration) -> Bool {
        guard case .unreported(let last) = work,
            last.map({ now - $0 > DocumentLimits.activity }) ?? true
        else { return false }
        work = .reported(now)
        return true
    }
}
