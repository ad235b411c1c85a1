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

    @Flag(name: .long, help: "List every seed with its trace hash (a hash of all node output).")
    var hashes = false

    @Flag(name: .long, help: "Print every event of a single seed.")
    var trace = false

    @Option(
        name: .long, defaultAsFlag: "",
        help: "Search for all planted bugs, or the named one. `fast` starts at known seeds.")
    var planted: String?

    @Option(name: .long, help: "The number of parallel processes. One per core by default.")
    var jobs: Int?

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
        if trace && (seeds != 1 || json || planted != nil) {
            throw ValidationError("--trace needs a single seed, without --json or --planted")
        }
    }

    private var first: UInt64 { seed ?? 1 }

    func run() throws {
        if let planted {
            guard printPlantedTable(only: planted.isEmpty ? nil : planted) else {
                throw ExitCode(1)
            }
            return
        }
        var summary = Summary(
            runs: runs, json: json, listsAll: hashes || seeds == 1, total: progress ? seeds : nil)
        if trace {
            // Print each line immediately, so that a crash does not lose it.
            let outcome = Run.play(runs.options(seed: first), reporting: { Output.lines([$0]) })
            summary.add(SeedResult(outcome))
        } else {
            let workers = jobs ?? ProcessInfo.processInfo.activeProcessorCount
            var pool = Pool(
                runs.commandLineArguments, seeds: first...(first + (seeds - 1)), jobs: workers)
            try pool.run { summary.add($0) }
        }
        try summary.close()
        if !summary.failures.isEmpty { throw ExitCode(1) }
    }
}
