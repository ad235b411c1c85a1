/// What the daemon knows about an answer, besides the answer's fields.
package struct AnswerFacts {
    /// A request that needs the caller to hold the article, or that found it free.
    package enum Request { case release, save, report, answer, give }

    /// The cause of a refusal whose code is shared by several causes.
    package enum Refusal {
        case awaitedHere, leftLine, notWaiting
        /// The recipient of a gift is absent or, if nil, no member.
        case recipient(Holder?)
        case enoughGifts(to: Holder, limit: Int)
    }

    package var request: Request?
    package var refusal: Refusal?
    /// Why this machine cannot confirm the lock, or reach its holder.
    package var doubt: String?
    /// The acknowledgements that a pending claim lacks.
    package var missingAcks = ""
    /// The colleague who loses her lock to a pending take-over when a split ends, or whose
    /// orphaned lock has left the article free.
    package var rival: Holder?
    package var absence: GoneHolder?
    /// The holder's answer to a request, as its event words it for a terminal.
    package var heard: String?
    package var askers: [Holder] = []
    /// The time that the user has named in an answer to a request; nil for a refusal.
    package var secondsNeeded: Int?
    package var leavesUnsavedChanges = false
    /// Whether the disk refuses writes, which keeps this machine's changes from colleagues.
    package var isWithheld = false
    /// Whether the holder has the caller's name, and so may be her other machine.
    package var isNamesake = false
    package var isByAgent = false
    package var isUndo = false
    package var hasEndedAwayNote = false
    package var unheardReservation: Wording.UnheardReservation?

    package init() {}
}

/// What becomes of a lock whose holder is gone.
package struct GoneHolder {
    let holder: Holder
    /// The time until the lock is orphaned.
    let seconds: Int
    let next: Holder?

    package init(of holder: Holder, seconds: Int, next: Holder?) {
        self.holder = holder
        self.seconds = seconds
        self.next = next
    }
}

/// What the daemon knows about a personal event, besides the event's fields.
package struct EventFacts {
    package var isInLine = false
    /// Whether this machine is in sync, and so knows who has the article.
    package var isCurrent = false
    /// The revision that a colleague has saved since a loss, unless it is a file's hash.
    package var laterRevision: String?
    /// Whether the colleague is one of the editor's linked machines.
    package var isOwnMachine = false

    package init() {}
}
