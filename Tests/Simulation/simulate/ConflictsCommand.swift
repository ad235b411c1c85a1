internal import ArgumentParser
internal import Simulator

struct ConflictsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "conflicts",
        abstract: "Force conflicts across cuts of 0.2 to 40 s, and time the loser's notice.")

    @Option(name: .long, help: "The number of conflicts.")
    var seeds: UInt64 = 1_000

    func run() throws {
        let conflicts = (0..<seeds).map(ForcedConflict.init)
        let faults = conflicts.enumerated().compactMap { seed, conflict in
            conflict.fault.map { "seed \(seed): \($0)" }
        }
        let byCut = Dictionary(grouping: conflicts, by: \.cutMilliseconds)
        let rows = byCut.sorted { $0.key < $1.key }.map { cut, conflicts in
            "cut of \(cut) ms: told after " + Figures.spread(conflicts.map(\.noticeMilliseconds))
        }
        Output.lines(faults + rows + ["\(seeds) conflicts, \(faults.count) failed"])
        if !faults.isEmpty { throw ExitCode(1) }
    }
}
