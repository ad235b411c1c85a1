public import Replication

/// A beacon's report of another daemon that uses the same key.
public struct DuplicateIdentityReport: Hashable, Sendable, Codable {
    /// The other daemon's newest instance that the sender knows of.
    public let run: Instance
    /// The sender's rank. Of two daemons, the one with the lower rank acts for the member.
    public let rank: Instance
    /// Whether the other daemon has proved that it runs concurrently with the sender. If not, its
    /// instance may have ended long ago.
    public let isAlive: Bool
    /// The other daemon's host; nil if its beacons arrive only through relays.
    public let host: Text?

    public init(run: Instance, rank: Instance, isAlive: Bool, host: Text?) {
        self.run = run
        self.rank = rank
        self.isAlive = isAlive
        self.host = host
    }
}

/// A notice that a member's key is in use on two machines.
public struct DuplicateNotice: Hashable, Sendable {
    /// The notice's id. Its member is the duplicated key.
    public let id: StampID
    /// When the duplicate was detected, by this machine's clock.
    public let at: WallTime
    package var isSeen = false

    package init(id: StampID, at: WallTime) {
        self.id = id
        self.at = at
    }
}
