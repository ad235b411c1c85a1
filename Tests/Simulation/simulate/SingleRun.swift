internal import ArgumentParser
internal import Foundation
internal import Simulator

/// Plays one seed or script in this process, to trace or shrink it.
struct SingleRun {
    let runs: RunOptions
    let bug: PlantedBug?
    let traces: Bool
    let shrinks: Bool

    /// Plays the script in a file, or else the seed.
    func play(seed: UInt64, script path: String?) throws {
        // Print each line immediately, so that a crash does not lose it.
        let output: ((String) -> Void)? = traces && !shrinks ? { Output.lines([$0]) } : nil
        var options = runs.options(seed: seed)
        options.bug = bug
        let outcome =
            try path.map { Run.play(try read($0), bug: bug, reporting: output) }
            ?? Run.play(options, reporting: output)
        if shrinks { return try shrink(outcome) }
        let result = outcome.violation?.description ?? "passed"
        let name = path ?? bug.map { "seed \(seed) with \($0)" }
        Output.lines([name.map { "\($0): \(result)" } ?? SeedResult(outcome).line(runs)])
        if outcome.violation != nil { throw ExitCode(1) }
    }

    private func read(_ path: String) throws -> Script {
        guard let bytes = FileManager.default.contents(atPath: path) else {
            throw ValidationError("--script \(path): cannot read this file")
        }
        do {
            return try Script(String(decoding: bytes, as: UTF8.self))
        } catch {
            throw ValidationError("--script \(path): \(error)")
        }
    }

    private func shrink(_ outcome: Outcome) throws {
        guard outcome.violation != nil else {
            throw ValidationError("--shrink: the run passes, so there is nothing to shrink")
        }
        guard let script = outcome.script else {
            throw ValidationError("--shrink: --week and --year have no script; use --trace")
        }
        guard var shrinker = Shrinker(script, bug: bug) else {
            Output.lines([script.description])
            Output.error("the seed fails but its script, above, passes; use --trace on the seed")
            throw ExitCode(1)
        }
        shrinker.shrink { Output.error("\($0) steps") }
        Output.lines(["# \(shrinker.violation)", shrinker.script.description])
    }
}
