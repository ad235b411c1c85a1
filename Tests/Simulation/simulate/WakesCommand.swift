internal import ArgumentParser
internal import Simulator

struct WakesCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "wakes", abstract: "Wake a laptop whose network is late, and time its return.")

    @Option(name: .long, help: "The number of wakes.")
    var seeds: UInt64 = 100

    func run() throws {
        let wakes = (0..<seeds).map(LateNetwork.init)
        let faults = Set(wakes.flatMap(\.faults)).sorted().map { fault in
            "\(wakes.count { $0.faults.contains(fault) }) of \(seeds): \(fault)"
        }
        Output.lines(faults + ["connected after " + Figures.spread(wakes.map(\.milliseconds))])
        if !faults.isEmpty { throw ExitCode(1) }
    }
}
