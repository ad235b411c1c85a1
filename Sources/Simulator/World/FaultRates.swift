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

    /// The rates of a healthy LAN.
    static let calm = FaultRates()

    /// Returns random rates for the given kinds of fault.
    static func drawn(_ faults: FaultKinds, using random: inout SplitMix64) -> FaultRates {
        var rates = FaultRates()
        func pick<Value>(_ values: [Value], _ random: inout SplitMix64) -> Value {
            values[Int.random(in: 0..<values.count, using: &random)]
        }
        if faults.contains(.network) {
            rates.loss = pick([0, 0, 20, 100, 300, 500], &random)
            rates.duplication = pick([0, 0, 50, 300], &random)
            rates.flips = pick([0, 0, 5, 50], &random)
            rates.truncation = pick([0, 0, 5, 50], &random)
            rates.jitter = .microseconds(pick([250, 1_000, 20_000, 400_000, 2_000_000], &random))
            rates.stragglers = pick([0, 0, 2, 20], &random)
            rates.retransmission = pick([0, 0, 10, 100], &random)
            rates.isMulticastOn = Int.random(in: 0..<5, using: &random) > 0
        }
        if faults.contains(.process) { rates.drift = pick([0, 50, 1_000], &random) }
        if faults.contains(.disk) {
            rates.diskDelay = .milliseconds(pick([1, 4, 50, 600], &random))
            rates.diskRefusals = pick([0, 0, 10, 200], &random)
            rates.writeCrashes = pick([0, 0, 0, 10, 50], &random)
        }
        return rates
    }
}

/// The kinds of fault that a run can inject.
public struct FaultKinds: OptionSet, Hashable, Sendable {
    /// A bit mask with one bit per kind.
    public let rawValue: Int

    /// Creates a set from a bit mask.
    public init(rawValue: Int) { self.rawValue = rawValue }

    /// Loss, duplication, reordering, delays, replays, flipped bits, partitions of all shapes.
    public static let network = FaultKinds(rawValue: 1)
    /// Crashes, restarts, power cuts, suspends, clocks that jump and drift.
    public static let process = FaultKinds(rawValue: 2)
    /// Crashes at a write, slow and full disks.
    public static let disk = FaultKinds(rawValue: 4)
    /// Disks restored from old copies, disks cloned with their key, and another newsroom on the
    /// same network.
    public static let identity = FaultKinds(rawValue: 8)
    /// Members that violate the protocol, and members that run a later version.
    public static let byzantine = FaultKinds(rawValue: 16)
    /// No faults.
    public static let none: FaultKinds = []
    /// All kinds of fault.
    public static let all: FaultKinds = [.network, .process, .disk, .identity, .byzantine]
}
