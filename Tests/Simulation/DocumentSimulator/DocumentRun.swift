package import Documents
internal import Simulator

/// The properties that the simulator of documents checks. See Architecture.md, Documents.
package enum DocumentInvariant: String, CaseIterable, Sendable {
    /// Byline never makes a document change, vanish or fail to save, except by a hand-over's save,
    /// in an accepted merge or under a lost lock.
    case harmless = "D1"
    /// "Saved" is reported only if the file holds the program's text.
    case savedIsTrue = "D2"
    /// At rest, the current file descends from every text that an editor has saved. Otherwise she
    /// has been notified, and her text is kept.
    case noTextIsLost = "D3"
    /// Every alert has a cause, and names no innocent person.
    case noFalseAlarm = "D4"
    /// At rest, every changed buffer is locked or warned of. No lock outlives its document, except
    /// claims by hand, reservations, leases and unsaved orphans.
    case noGhostLock = "D5"
    /// Once the daemons know each other's claims, two writers are never both told to go ahead, and
    /// a stale one is warned.
    case oneWriter = "D6"
    /// Unsaved text that a program has reported is kept when it dies, quits or loses the lock.
    case unsavedIsKept = "D7"
    /// A text leaves a conflict only if it, or one that was made from it, was merged, discarded or
    /// deleted.
    case conflictStays = "D8"
    /// A merge that is offered uses the text of the true last common save.
    case trueBase = "D9"
    /// At rest, a save without a marker, of a document that is free or claimed by hand, is kept,
    /// and so is the text that it replaced, if the watcher had read that. Its overwrite was
    /// reported, unless a limit of FolderWatcher.md applies. For example, Ada's text reaches
    /// Grace's machine, nothing there opens it, and Grace saves her old window. Both have been
    /// told, and both texts are kept.
    case freeSaveIsKept = "D10"
    /// Such a save takes no lock, and notifies nobody if its program had loaded the replaced text.
    /// A save that undoes that text's changes may still raise an alert in three cases: the program
    /// loaded the text within three seconds of its arrival, it loaded it within two seconds of the
    /// save, or the article has an open conflict.
    case freeSaveIsQuiet = "D11"

    /// A seed that has found this invariant's planted bug. The search begins there.
    package var plantedSeed: UInt64 {
        switch self {
        case .harmless: 3
        case .savedIsTrue: 274
        case .noTextIsLost: 232
        case .noFalseAlarm: 38
        case .noGhostLock: 4
        case .oneWriter: 241
        case .unsavedIsKept: 18
        case .conflictStays, .trueBase: 1
        case .freeSaveIsKept, .freeSaveIsQuiet: 5
        }
    }

    /// The bug that is planted in the shells to show that this invariant is checked.
    package var plantedBug: String {
        switch self {
        case .harmless: "files on SMB count as safe to read"
        case .savedIsTrue: "the language server believes every report of a save"
        case .noTextIsLost: "conflict files and saves without the lock go unnoticed"
        case .noFalseAlarm: "git is never asked who has changed a file"
        case .noGhostLock: "a session is not ended with its document"
        case .oneWriter: "an agent's copy is not compared with the file"
        case .unsavedIsKept: "the language server asks again whether a text is unsaved"
        case .conflictStays: "each notice of a conflict ends the earlier texts"
        case .trueBase: "saves are told apart by their hashes alone"
        case .freeSaveIsKept: "saves without a marker are not followed"
        case .freeSaveIsQuiet: "only the first read of a document counts"
        }
    }
}

package struct DocumentRun: Sendable {
    /// What the editors see at the end of the steps.
    package struct Result: Sendable {
        /// The alerts of each machine.
        package var alerts: [[Alert]] = []
        /// The machine that holds the article, as the first running daemon knows it.
        package var holder: Int?
        package var isUnsaved = false
        package var forks = 0
        /// The texts that each editor must resolve, in order.
        package var rivals: [[Rival]] = []
        /// The answers to the agents.
        package var permissions: [Permission] = []
        /// Whether each machine's program would refuse to save.
        package var isBlocked: [Bool] = []
        /// The text in each machine's program, and whether that is read-only.
        package var windows: [(text: Int, isReadOnly: Bool)?] = []
        /// The texts that each machine has kept.
        package var versions: [Set<Int>] = []
        /// The operations in the first machine's directory, as inotify would report them.
        package var fileEvents: [String] = []
    }

    /// A text of a conflict, and the text from which it can be merged with the file.
    package struct Rival: Hashable, Sendable {
        package let text: Int?
        package let base: Int?
        package let label: String
    }

    package let result: Result
    /// For each rival at rest whose true base that machine has kept: whether it can be merged.
    package let offers: [Bool]
    /// The invariants that were not checked to the end.
    package let exemptions: [DocumentInvariant]
    package let violation: (invariant: DocumentInvariant, text: String)?
    /// The hash of every document's effects, with their times and machines; nil unless requested.
    package let hash: UInt64?

    /// Plays the steps, lets the office come to rest, and checks the invariants.
    package init(
        _ scenario: Scenario, bug: DocumentInvariant? = nil, hashesEffects: Bool = false,
        trace: ((String) -> Void)? = nil
    ) {
        let office = Office(scenario, bug: bug, trace: trace)
        defer { office.end() }
        if hashesEffects { office.effects = Mixer() }
        for step in scenario.steps where office.violation == nil {
            office.run(.milliseconds(step.milliseconds))
            office.machines[step.machine].perform(step.act)
        }
        office.run(.seconds(25))
        result = office.result
        office.comeToRest()
        violation = office.violation
        offers = office.record.offers
        exemptions = office.exemptions
        hash = office.effects?.value
    }

    /// Removes steps for as long as the scenario violates the same invariant.
    package static func shrink(_ scenario: Scenario, bug: DocumentInvariant? = nil) -> Scenario {
        guard let invariant = DocumentRun(scenario, bug: bug).violation?.invariant else {
            return scenario
        }
        var shortest = scenario
        var before = Scenario?.none
        while exchange(&before, with: shortest) != shortest {
            Shrinker.removeRuns(within: shortest.steps.indices) { run in
                // The later steps first keep their times.
                let pause = shortest.steps[run].reduce(0) { $0 + $1.milliseconds }
                for kept in [0, pause] {
                    var candidate = shortest
                    candidate.steps.removeSubrange(run)
                    if run.lowerBound < candidate.steps.count {
                        candidate.steps[run.lowerBound].milliseconds += kept
                    }
                    guard DocumentRun(candidate, bug: bug).violation?.invariant == invariant else {
                        continue
                    }
                    shortest = candidate
                    break
                }
                return shortest.steps.count
            }
        }
        return shortest
    }
}
