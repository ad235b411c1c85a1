package import Documents
internal import Simulator

/// The properties that the simulator of documents checks. See Architecture.md, Documents.
package enum DocumentInvariant: String, CaseIterable, Sendable {
    case harmless = "D1"
    case savedIsTrue = "D2"
    case noTextIsLost = "D3"
    case noFalseAlarm = "D4"
    case noGhostLock = "D5"
    case oneWriter = "D6"
    case unsavedIsKept = "D7"
    case conflictStays = "D8"
    case trueBase = "D9"
    case freeSaveIsKept = "D10"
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
