internal import ArgumentParser
internal import DocumentSimulator

struct DocumentsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "documents",
        abstract: "Simulate editor programs, agents and sync tools around the daemons.",
        discussion: """
            EXAMPLES
              simulate documents --seeds 500
              simulate documents --seed 42 --shrink --trace    reduce a failing run, and print it
              simulate documents --planted                     find one planted bug per invariant
            """)

    /// The seeds within which each planted bug must be found.
    private static let plantedSeeds: UInt64 = 500

    @Option(name: .long, help: "The seed, or the first seed with --seeds.")
    var seed: UInt64 = 1

    @Option(name: .long, help: "The number of seeds to run.")
    var seeds: UInt64 = 1

    @Flag(name: .long, help: "Reduce each failing seed to a short scenario, and print it.")
    var shrink = false

    @Flag(name: .long, help: "Print every act, file operation, request and alert.")
    var trace = false

    @Flag(name: .long, help: "Play editors who work apart, and count the merges that are offered.")
    var conflicts = false

    @Flag(name: .long, help: "Print a hash of each seed's effects, to check a refactoring.")
    var hashes = false

    @Flag(name: .long, help: "Search for the planted bugs.")
    var planted = false

    func validate() throws {
        if seeds < 1 || seed.addingReportingOverflow(seeds).overflow {
            throw ValidationError(
                "--seeds \(seeds): must be at least 1, and end below \(UInt64.max)")
        }
    }

    func run() throws {
        if planted { return try findPlantedBugs() }
        var offers: [Bool] = []
        var exemptions: [String: Int] = [:]
        var failures = 0
        for seed in seed..<seed + seeds {
            let run = play(seed)
            offers += run.offers
            for invariant in run.exemptions { exemptions[invariant.rawValue, default: 0] += 1 }
            if run.violation != nil { failures += 1 }
        }
        Output.lines([
            Figures.exemptions(exemptions, of: DocumentInvariant.allCases.map(\.rawValue)),
            "\(seeds) seeds, \(failures) failed; \(offers.count { $0 }) of \(offers.count) "
                + "texts with a kept base can be merged",
        ])
        if failures > 0 { throw ExitCode(1) }
    }

    /// Plays a seed, and prints its violation.
    private func play(_ seed: UInt64) -> DocumentRun {
        var scenario = conflicts ? Scenario(conflictSeed: seed) : Scenario(variedSeed: seed)
        if shrink { scenario = DocumentRun.shrink(scenario) }
        let run = DocumentRun(
            scenario, hashesEffects: hashes, trace: trace ? { Output.lines([$0]) } : nil)
        if let hash = run.hash { Output.lines(["seed \(seed): hash \(String(hash, radix: 16))"]) }
        guard let (invariant, text) = run.violation else { return run }
        Output.lines(
            ["seed \(seed): \(invariant.rawValue) \(text)"] + (shrink ? ["\(scenario)"] : []))
        return run
    }

    private func findPlantedBugs() throws {
        for bug in DocumentInvariant.allCases {
            let found = (bug.plantedSeed..<bug.plantedSeed + Self.plantedSeeds).first {
                let scenario =
                    bug == .trueBase ? Scenario(conflictSeed: $0) : Scenario(variedSeed: $0)
                return DocumentRun(scenario, bug: bug).violation?.invariant == bug
            }
            Output.lines([
                "\(bug.rawValue), \(bug.plantedBug): "
                    + (found.map { "found by seed \($0)" } ?? "NOT FOUND")
            ])
            if found == nil { throw ExitCode(1) }
        }
    }
}
