internal import Newsroom

/// The fault rates of the network and the disks, drawn once per seed. Rates are per thousand.
struct FaultRates {
    /// Multicast datagrams lost.
    var loss = 0
    /// Multicast datagrams delivered twice.
    var duplication = 0
    /// Multicast datagrams with one bit flipped.
    var flips = 0
    /// Multicast datagrams truncated.
    var truncation = 0
    /// The maximum delay of a datagram. Varying delays reorder datagrams.
    var jitter = Delay.microseconds(250)
    /// Datagrams delayed by up to a minute.
    var stragglers = 0
    /// TCP segments lost and retransmitted after a delay.
    var retransmission = 0
    /// The maximum duration of a transaction.
    var diskDelay = Delay.milliseconds(4)
    /// The minimum duration of a transaction, capped at `diskDelay`.
    var leastDiskDelay = Delay.microseconds(500)
    /// Transactions that fail.
    var diskRefusals = 0
    /// Transactions during which the machine crashes, before or after the commit.
    var writeCrashes = 0
    /// The maximum clock drift in either direction, in parts per million.
    var drift: Int64 = 0
    /// Whether multicast and mDNS are delivered at all.
    var isMulticastOn = true
    /// The access point through which all machines talk; nil on a cable.
    var accessPoint: AccessPoint?

    /// The rates of a healthy LAN.
    static let calm = FaultRates()

    /// Returns the words of a step that sets random rates for the given kinds of fault. It also
    /// turns multicast off in some runs.
    static func drawn(_ faults: FaultKinds, using random: inout SplitMix64) -> [Step.Word] {
        var words: [Step.Word] = []
        func pick(_ key: Step.Key, _ values: [Int64]) {
            let value = values[Int.random(in: 0..<values.count, using: &random)]
            if value > 0 { words.append(.value(key, value)) }
        }
        if faults.contains(.network) {
            pick(.loss, [0, 0, 20, 100, 300, 500])
            pick(.duplication, [0, 0, 50, 300])
            pick(.flips, [0, 0, 5, 50])
            pick(.truncation, [0, 0, 5, 50])
            pick(.jitter, [0, 1, 20, 400, 2_000])
            pick(.stragglers, [0, 0, 2, 20])
            pick(.retransmission, [0, 0, 10, 100])
            if Int.random(in: 0..<5, using: &random) == 0 { words.append(.flag(.off)) }
            pick(.dtim, [0, 0, 0, 0, 102, 307])
            if case .value(.dtim, _)? = words.last { pick(.fading, [0, 50, 200]) }
        }
        if faults.contains(.process) { pick(.drift, [0, 50, 1_000]) }
        if faults.contains(.disk) {
            pick(.diskDelay, [1, 4, 50, 600])
            pick(.diskRefusals, [0, 0, 10, 200])
            pick(.writeCrashes, [0, 0, 0, 10, 50])
        }
        return words
    }

    /// Sets the rates that a step names, and keeps the others.
    mutating func set(from step: Step) {
        let counts: [(Step.Key, WritableKeyPath<FaultRates, Int>)] = [
            (.loss, \.loss), (.duplication, \.duplication), (.flips, \.flips),
            (.truncation, \.truncation), (.stragglers, \.stragglers),
            (.retransmission, \.retransmission), (.diskRefusals, \.diskRefusals),
            (.writeCrashes, \.writeCrashes),
        ]
        for (key, rate) in counts {
            self[keyPath: rate] = step[key].map(Int.init) ?? self[keyPath: rate]
        }
        jitter = step[.jitter].map { .milliseconds($0) } ?? jitter
        diskDelay = step[.diskDelay].map { .milliseconds($0) } ?? diskDelay
        drift = step[.drift].map(abs) ?? drift
        if let period = step[.dtim] {
            let fading = Int(step[.fading] ?? 0)
            accessPoint =
                period > 0 ? AccessPoint(period: .milliseconds(period), fading: fading) : nil
        }
        if step.has(.off) { isMulticastOn = false }
    }
}

public struct FaultKinds: OptionSet, Hashable, Sendable {
    /// A bit mask with one bit per kind.
    public let rawValue: Int

    public init(rawValue: Int) { self.rawValue = rawValue }

    /// Loss, duplication, reordering, delays, replays, flipped bits, partitions of all shapes.
    public static let network = FaultKinds(rawValue: 1)
    /// Crashes, restarts, power cuts, suspends, clocks that jump and drift.
    public static let process = FaultKinds(rawValue: 2)
    /// Crashes at a write, slow and full disks.
    public static let disk = FaultKinds(rawValue: 4)
    /// Disks restored from old copies, disks duplicated with their key, and another newsroom on the
    /// same network.
    public static let identity = FaultKinds(rawValue: 8)
    /// Members that violate the protocol, and members that run a later version.
    public static let byzantine = FaultKinds(rawValue: 16)
    public static let none: FaultKinds = []
    public static let all: FaultKinds = [.network, .process, .disk, .identity, .byzantine]
}
