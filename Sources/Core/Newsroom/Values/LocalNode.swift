public import Replication

/// This run of the daemon: its identity, clocks, randomness and counters. Every layer uses it.
public struct LocalNode: Hashable, Sendable {
    /// This member.
    public internal(set) var member: MemberID
    public package(set) var instance = Instance(start: .zero, nonce: 0)
    /// The logical clock.
    public package(set) var clock = LamportClock(restartingFrom: .zero)
    /// Which members advanced the logical clock, and how far.
    public package(set) var clockPushes = ClockAdvanceBudgets()
    /// The port on which this daemon listens for TCP links.
    public internal(set) var port: UInt16 = 0
    /// This daemon's version.
    package var software: Text?
    /// When the last action happened.
    public package(set) var now: Time
    /// When this run started.
    public internal(set) var started: Moment
    /// Whether the daemon is shutting down and starts no new work.
    public package(set) var isStopping = false
    package var random = SplitMix64(seed: 0)
    /// The number of refused or dropped inputs, by reason.
    public internal(set) var drops: [Drop: UInt64] = [:]
    /// The rare branches that this run has taken.
    package private(set) var rareBranches: Set<RareBranch> = []

    package init(member: MemberID, at time: Time) {
        self.member = member
        now = time
        started = time.monotonic
    }

    package mutating func restore(_ boot: Boot) {
        port = boot.port
        software = boot.software
        clock = LamportClock(restartingFrom: boot.ceiling)
        random = SplitMix64(seed: boot.entropy)
    }

    /// How long this run has lasted.
    public var uptime: Span { moment - started }

    var moment: Moment { now.monotonic }

    package mutating func drop(_ reason: Drop) { drops[reason, default: 0] += 1 }

    package mutating func mark(_ branch: RareBranch) { rareBranches.insert(branch) }
}
