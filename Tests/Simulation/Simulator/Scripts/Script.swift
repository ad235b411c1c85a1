internal import Newsroom

/// A run as a list of timed acts and faults. See Simulation.md, Scripts.
///
/// Every seeded run produces its script, and a script needs no seed to be played again. Its first
/// step holds the options.
public struct Script: Hashable, Sendable, CustomStringConvertible {
    var steps: [Step]

    init(steps: [Step]) { self.steps = steps }

    /// Reads a script. Empty lines and lines that begin with `#` are ignored.
    public init(_ text: String) throws(ScriptError) {
        let lines = text.split(separator: "\n").filter { $0.first != "#" }
        steps = try lines.map(Step.init(line:))
        guard steps.first?.verb == .setup(.options), steps.last?.verb == .setup(.recover) else {
            throw ScriptError("the first step must be \"options\", and the last \"recover\"")
        }
        if let (_, early) = zip(steps, steps.dropFirst()).first(where: { $0.at > $1.at }) {
            throw ScriptError("\"\(early)\" is earlier than the step before it")
        }
    }

    /// The script's text, one step per line.
    public var description: String { steps.map(\.description).joined(separator: "\n") }

    /// Selects the delays of packets and disks, and which packets and writes the rates affect.
    var timing: Int64 {
        get { steps[0][.timing] ?? 1 }
        set {
            steps[0].words.removeAll { if case .value(.timing, _) = $0 { true } else { false } }
            if newValue != 1 { steps[0].words.append(.value(.timing, newValue)) }
        }
    }

    var options: Options {
        let step = steps[0]
        var options = Options(
            seed: UInt64(bitPattern: timing), policy: step.has(.quorum) ? .quorum : .advisory,
            faults: step[.faults].map { FaultKinds(rawValue: Int($0)) } ?? .all)
        options.signatures = step.has(.ed25519) ? .ed25519 : .keyedHash
        for (flag, option) in Script.switches { options[keyPath: option] = step.has(flag) }
        return options
    }

    /// Returns the words of the step that selects these options.
    static func words(for options: Options) -> [Step.Word?] {
        switches.map { .flag($0, if: options[keyPath: $1]) } + [
            .flag(.quorum, if: options.policy == .quorum),
            .flag(.ed25519, if: options.signatures == .ed25519),
            options.faults == .all ? nil : .value(.faults, Int64(options.faults.rawValue)),
            .value(.timing, Int64(bitPattern: options.seed)),
        ]
    }

    private static var switches: [(Step.Flag, WritableKeyPath<Options, Bool>)] {
        [
            (.sessions, \.hasSessions), (.lines, \.hasLines), (.writers, \.hasWriters),
            (.agents, \.hasAgents), (.history, \.hasHistory), (.upgraded, \.isUpgraded),
            (.addresses, \.knowsAddresses), (.sites, \.hasSites),
        ]
    }
}

public struct ScriptError: Error, CustomStringConvertible {
    /// The cause, with the offending line.
    public let description: String

    init(_ description: String) { self.description = description }
}
