internal import ArgumentParser
internal import Foundation
internal import Simulator

struct SeedsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "seeds",
        abstract: "Run seeded simulations. This is the default subcommand.",
        discussion: """
            Runs are distributed over child processes, so a crash or hang counts as one failed \
            seed and the other seeds continue.
            """)

    @Option(name: .long, help: "The seed, or the first seed with --seeds.")
    var seed: UInt64?

    @Option(name: .long, help: "The number of seeds to run.")
    var seeds: UInt64 = 1

    @OptionGroup var runs: RunOptions

    @Flag(name: .long, help: "Print every event of a single seed.")
    var trace = false

    @Flag(name: .long, help: "Reduce a single failing seed to a short script, and print it.")
    var shrink = false

    @Option(name: .long, help: "Play a script instead of a seed.")
    var script: String?

    @Option(name: .long, help: "Plant this bug in a single seed or a script.")
    var bug: PlantedBug?

    @Option(
        name: .long, defaultAsFlag: "",
        help: "Search for all planted bugs, or the named one. `fast` starts at known seeds.")
    var planted: String?

    @Option(name: .long, help: "The number of parallel processes. One per core by default.")
    var jobs: Int?

    @Option(
        name: .long, defaultAsFlag: .list,
        help: "List how many seeds took each rare branch. `require` fails if none took one.")
    var coverage: Coverage?

    @Flag(name: .long, help: "Print JSON.")
    var json = false

    @Flag(name: .long, help: "Report progress on standard error.")
    var progress = false

    func validate() throws {
        if seeds < 1 { throw ValidationError("--seeds 0: must be at least 1") }
        if first.addingReportingOverflow(seeds - 1).overflow {
            throw ValidationError(
                "--seed \(first) --seeds \(seeds): the largest seed is \(UInt64.max)")
        }
        if let jobs, !(1...1_024).contains(jobs) {
            throw ValidationError("--jobs \(jobs): must be between 1 and 1024")
        }
        if isSingleRun && (seeds != 1 || json || planted != nil) {
            throw ValidationError(
                "--trace, --shrink, --script and --bug cannot be combined with --seeds, --json or "
                    + "--planted")
        }
    }

    private var first: UInt64 { seed ?? 1 }

    private var isSingleRun: Bool { trace || shrink || script != nil || bug != nil }

    func run() throws {
        if isSingleRun {
            return try SingleRun(runs: runs, bug: bug, traces: trace, shrinks: shrink)
                .play(seed: first, script: script)
        }
        if let planted {
            guard printPlantedTable(only: planted.isEmpty ? nil : planted) else {
                throw ExitCode(1)
            }
            return
        }
        var summary = Summary(
            runs: runs, json: json, listsAll: runs.hashes || seeds == 1,
            total: progress ? seeds : nil)
        let workers = jobs ?? ProcessInfo.processInfo.activeProcessorCount
        var pool = Pool(
            runs.commandLineArguments, seeds: first...(first + (seeds - 1)), jobs: workers)
        try pool.run { summary.add($0) }
        try summary.close()
        if coverage != nil && !json { Output.lines(summary.coverage) }
        if coverage == .require, !summary.unreached.isEmpty {
            Output.error(
                "no seed took these rare branches: \(summary.unreached.joined(separator: ", ")); "
                    + "add faults or acts that reach them")
            throw ExitCode(1)
        }
        if !summary.failures.isEmpty { throw ExitCode(1) }
    }

    enum Coverage: String, CaseIterable, ExpressibleByArgument { case list, require }
}
