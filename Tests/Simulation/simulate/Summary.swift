internal import Newsroom
internal import Simulator

struct Summary {
    private struct Report: Encodable {
        struct Run: Encodable {
            let seed: UInt64
            let traceHash: String?
            let invariant: String?
            let what: String?
            let replay: String
        }

        let seeds: Int
        let failures: [Run]
        /// All runs, if requested.
        let runs: [Run]?
        let simulatedSeconds: Double
        let wallSeconds: Double
        let simulatedSecondsPerSecond: Double
        /// The CPU time used by all processes.
        let cpuSeconds: Double
        let actions: UInt64
        /// The number of seeds that took each rare branch.
        let branches: [String: Int]
        /// The number of seeds in which each invariant was exempt.
        let exemptions: [String: Int]
    }

    let runs: RunOptions
    let json: Bool
    /// Whether passing seeds are listed too.
    let listsAll: Bool
    /// The total number of seeds, or nil to disable progress reports.
    var total: UInt64?
    private let began = ContinuousClock.now
    private(set) var lastProgressReport = ContinuousClock.now
    private(set) var count = 0
    private(set) var failures: [SeedResult] = []
    private(set) var all: [SeedResult] = []
    private(set) var milliseconds: Int64 = 0
    private(set) var actions: UInt64 = 0
    /// The number of seeds that took each rare branch.
    private(set) var branches: [String: Int] = [:]
    private(set) var exemptions: [String: Int] = [:]

    /// The rare branches that no seed took.
    var unreached: [String] { RareBranch.allCases.map(\.rawValue).filter { branches[$0] == nil } }

    /// One line for each rare branch, with the number of seeds that took it.
    var coverage: [String] {
        RareBranch.allCases.map { branch in
            let count = "\(branches[branch.rawValue] ?? 0)"
            return String(repeating: " ", count: max(0, 7 - count.count)) + "\(count) \(branch)"
        }
    }

    /// Records a result. A failure is printed immediately, unless the output is JSON or lists all
    /// seeds.
    mutating func add(_ result: SeedResult) {
        count += 1
        milliseconds += result.milliseconds
        actions += result.actions
        for name in result.branches { branches[name, default: 0] += 1 }
        for name in result.exemptions { exemptions[name, default: 0] += 1 }
        if result.failure != nil {
            failures.append(result)
            if !json && !listsAll { Output.lines([result.line(runs)]) }
        }
        if listsAll { all.append(result) }
        if let total, ContinuousClock.now - lastProgressReport >= .seconds(10) {
            lastProgressReport = .now
            Output.error("\(count) of \(total) seeds, \(failures.count) failed")
        }
    }

    /// Prints the remaining results in seed order, and the totals.
    func close() throws {
        let seconds = Double(milliseconds) / 1_000
        let wall = (ContinuousClock.now - began) / .seconds(1)
        let speed = wall > 0 ? seconds / wall : 0
        let ordered = all.sorted { $0.seed < $1.seed }
        guard !json else {
            return try Output.json(
                Report(
                    seeds: count,
                    failures: failures.sorted { $0.seed < $1.seed }.map(reportRun),
                    runs: listsAll ? ordered.map(reportRun) : nil, simulatedSeconds: seconds,
                    wallSeconds: wall, simulatedSecondsPerSecond: speed,
                    cpuSeconds: Figures.cpuSeconds, actions: actions, branches: branches,
                    exemptions: exemptions))
        }
        Output.lines(
            ordered.map { $0.line(runs) } + [
                Figures.exemptions(exemptions, of: Invariant.allCases.map(\.rawValue)),
                "\(count) seeds, \(failures.count) failed, \(Figures.short(seconds)) s simulated "
                    + "in \(Figures.short(wall)) s, \(Figures.short(speed)) simulated seconds per "
                    + "second, \(actions) actions",
            ])
    }

    private func reportRun(_ result: SeedResult) -> Report.Run {
        Report.Run(
            seed: result.seed, traceHash: result.traceHash, invariant: result.failure?.invariant,
            what: result.failure?.what, replay: runs.replay(seed: result.seed))
    }
}
