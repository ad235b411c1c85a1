internal import ArgumentParser
internal import Foundation
internal import Newsroom
internal import Simulator

struct ScaleCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "scale",
        abstract: "Measure newsrooms of several sizes.",
        discussion: """
            Each size runs in a separate process. The daemons start within ten seconds and \
            converge. After an idle period, one member claims an article. Finally, a partition \
            splits the newsroom into two halves and heals after 30 seconds.

            EXAMPLES
              simulate scale 8,64,256
              simulate scale 64 --policy quorum --json
            """)

    @Argument(help: "Comma-separated newsroom sizes, each 2 to 1024 members.")
    var sizes: SizeList

    @Option(name: .long, help: "The seed.")
    var seed: UInt64 = 1

    @Option(name: .long, help: "The lock policy: advisory or quorum.")
    var policy = LockPolicy.advisory

    @Flag(name: .long, help: "Print JSON, with one object per size.")
    var json = false

    @Flag(name: .long, help: .hidden)
    var inThisProcess = false

    func run() throws {
        if inThisProcess { return try measure(sizes.sizes[0]) }
        var results: [ScaleResult] = []
        for size in sizes.sizes {
            let words = ["--seed", "\(seed)", "--policy", policy.rawValue]
            let child = try Child(["scale", "\(size)", "--in-this-process"] + words)
            var lines: [String] = []
            while let more = child.read() { lines += more }
            guard case .exited(0) = child.wait(), let line = lines.last else {
                Output.error("the run with \(size) members did not finish")
                throw ExitCode(1)
            }
            let result = try JSONDecoder().decode(ScaleResult.self, from: Data(line.utf8))
            results.append(result)
            if !json { Output.lines(result.text) }
        }
        if json { try Output.json(results) }
    }

    private func measure(_ size: Int) throws {
        let began = ContinuousClock.now
        let before = peakMemoryKiB
        let run = ScaleRun(nodes: size, policy: policy, seed: seed)
        let figures = run.play { Output.error("\(size) members: \($0)") }
        let result = ScaleResult(
            figures: figures, wallSeconds: (ContinuousClock.now - began) / .seconds(1),
            memoryKiBPerNode: Double(peakMemoryKiB - before) / Double(size))
        Output.lines([String(decoding: try JSONEncoder().encode(result), as: UTF8.self)])
    }
}

/// The measurements for one size, with the time and memory that the run used.
struct ScaleResult: Codable {
    let figures: ScaleFigures
    let wallSeconds: Double
    let memoryKiBPerNode: Double

    var text: [String] {
        [
            "\(figures.nodes) members",
            "  convergence after startup     \(Figures.short(figures.convergeSeconds)) s",
            "  a claim reaches all nodes in  \(claim(figures.claimSeconds))",
            "  recovery from a partition     \(Figures.short(figures.healSeconds)) s",
            "  idle traffic per node per s   \(rate(figures.multicast)) by multicast",
            "                                \(rate(figures.streams)) over "
                + "\(Figures.short(figures.links)) links",
            "  peak memory per node          \(Figures.short(memoryKiBPerNode)) KiB",
            "  \(Figures.short(figures.simulatedSeconds)) s simulated in "
                + "\(Figures.short(wallSeconds)) s, \(figures.actions) actions",
        ]
    }

    private func claim(_ seconds: Double?) -> String {
        seconds.map { "\(Figures.short($0 * 1_000)) ms" } ?? "-"
    }

    private func rate(_ rate: ScaleFigures.Rate) -> String {
        "\(Figures.short(rate.packets)) packets, \(Figures.short(rate.bytes)) bytes"
    }
}

/// A comma-separated list of newsroom sizes.
struct SizeList: ExpressibleByArgument {
    let sizes: [Int]

    init?(argument: String) {
        let words = argument.split(separator: ",", omittingEmptySubsequences: false)
        sizes = words.compactMap { Int($0) }
        guard sizes.count == words.count, sizes.allSatisfy({ (2...1_024).contains($0) }) else {
            return nil
        }
    }
}

private var peakMemoryKiB: Int {
    var usage = rusage()
    getrusage(RUSAGE_SELF.rawValue, &usage)
    return usage.ru_maxrss
}
