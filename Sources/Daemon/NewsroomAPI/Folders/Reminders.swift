internal import BylineClient
internal import Newsroom

/// Decides when to tell the editor that she is not protected. Her board may be closed.
struct Reminders {
    private struct Opening {
        let time: Moment
        /// The editor's latest claim at that time. A short tenure shows only as a new claim.
        let claim: StampID?
        var isShown = false
        var wasViewed = false
    }

    private var openings: [ArticleID: Opening] = [:]
    private var outage: (code: WarningCode?, since: Moment, isShown: Bool)?
    private var hasWarnedOfFolders = false
    private var hasWarnedOfMove = false
    /// Whether a program has reported a document of hers in this run.
    var hasOpenedDocument = false

    // MARK: Files that the board has opened

    /// Begins to wait for a program's report. The board itself shows a lock that exists already.
    mutating func expectReport(of article: ArticleID, in state: NewsroomState) {
        guard state.locking.claims.lock(of: article).map({ $0.condition == .orphaned }) ?? true
        else {
            return
        }
        openings[article] = Opening(time: state.now.monotonic, claim: state.ownClaim(of: article))
    }

    mutating func cancelOpening(of article: ArticleID) { openings[article] = nil }

    mutating func markViewed(_ articles: [ArticleID]) {
        for article in articles { openings[article]?.wasViewed = true }
    }

    /// Returns the events that are due about opened files.
    mutating func checkOpenings(in state: NewsroomState) -> [Event] {
        var events: [Event] = []
        for (article, opening) in openings {
            let isViewed = state.viewedArticles.contains(article)
            let age = state.now.monotonic - opening.time
            if isViewed || opening.wasViewed || state.ownClaim(of: article) != opening.claim {
                openings[article] = nil
                let text = "Byline now knows that you have opened \(article)"
                events.append(Event(.fileReported, text, of: "\(article)"))
            } else if age > NewsroomAPILimits.openingMemory {
                openings[article] = nil
            } else if age >= NewsroomAPILimits.openingReport, !opening.isShown {
                openings[article]?.isShown = true
                events.append(Views(state: state).unreported("\(article)"))
            }
        }
        return events
    }

    // MARK: A move to a new newsroom

    /// Returns one event in a run, when she works while her colleagues may have moved.
    mutating func checkMove(in state: NewsroomState) -> Event? {
        let views = Views(state: state)
        guard !hasWarnedOfMove, let warning = views.moveWarning, warning.code == .colleaguesMoved
        else { return nil }
        let isViewing = !state.viewedArticles.isEmpty
        let isHolding = !state.locking.claims.heldArticles.isEmpty
        guard hasOpenedDocument || isViewing || isHolding else { return nil }
        hasWarnedOfMove = true
        return Event(.unprotected, warning.text) { $0.editorText = views.moveNote(in: .editor) }
    }

    // MARK: Folders

    /// Returns one event once a folder has been unprotected for a while, and one when that ends.
    mutating func checkFolders(_ protection: Protection, at now: Moment) -> Event? {
        guard protection.state == .unprotected else {
            outage = nil
            guard exchange(&hasWarnedOfFolders, with: false) else { return nil }
            return Event(.protected, "your folders are protected again")
        }
        if outage?.code != protection.code { outage = (protection.code, now, false) }
        guard let outage, !outage.isShown, now - outage.since >= NewsroomAPILimits.unprotectedFolder
        else { return nil }
        self.outage?.isShown = true
        hasWarnedOfFolders = true
        return Event(.unprotected, protection.text) {
            let words = Wording.editor
            $0.editorText = words.join([
                protection.editorText, words.t("Choose Byline in the application menu."),
            ])
        }
    }
}

extension NewsroomState {
    fileprivate func ownClaim(of article: ArticleID) -> StampID? {
        claim(of: article, by: member)?.id
    }
}

extension Views {
    fileprivate func unreported(_ article: String) -> Event {
        func text(_ words: Wording) -> String {
            words.join([
                words.t("Your program has not told Byline that {article} is open."),
                words.t("To write in it, claim it, and release it when you have finished."),
            ])
        }
        let now = timestamp(state.now.wall)
        return Event(.fileUnreported, text(Wording(terminalAbout: article, now: now)), of: article)
        {
            $0.at = now
            $0.editorText = text(wording(about: article))
        }
    }
}
