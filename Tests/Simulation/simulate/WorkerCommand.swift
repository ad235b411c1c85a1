internal import ArgumentParser
internal import Foundation
internal import Simulator

struct WorkerCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "worker", abstract: "Run seeds for a parent process, one JSON line each.",
        shouldDisplay: false)

    @Option var from: UInt64
    @Option var through: UInt64
    @OptionGroup var runs: RunOptions

    /// The CPU seconds after which a run counts as hung. The longest runs take a few seconds. Time
    /// spent waiting for a CPU does not count.
    static let cpuLimitSeconds = 120

    func validate() throws {
        if from > through { throw ValidationError("--from must not exceed --through") }
    }

    func run() throws {
        let encoder = JSONEncoder()
        for seed in from...through {
            var timer = itimerval()
            timer.it_value.tv_sec = WorkerCommand.cpuLimitSeconds
            setitimer(__itimer_which_t(ITIMER_PROF.rawValue), &timer, nil)
            let result = SeedResult(Run.play(runs.options(seed: seed)))
            Output.lines([String(decoding: try encoder.encode(result), as: UTF8.self)])
        }
    }
}
