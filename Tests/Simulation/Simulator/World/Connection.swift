internal import Newsroom

/// A TCP connection between two daemons whose TLS handshake is done.
final class Connection {
    enum Side: Int {
        case dialler = 0
        case acceptor = 1

        var other: Side { self == .dialler ? .acceptor : .dialler }
    }

    /// A unit of data on the connection. Segments arrive in order.
    enum Segment {
        case frame([UInt8])
        /// The other side closed the connection.
        case end
    }

    /// One end of the connection, in one run of a host's daemon.
    struct End {
        let host: Host
        let run: Int
        let link: LinkID
        var isOpen = true
        /// The arrival time of the latest segment. TCP preserves order, so no new segment arrives
        /// earlier.
        var lastArrival = Instant(microseconds: 0)
        /// The segments that the network could not deliver to this end yet.
        var stalled: [Segment] = []
        /// When the first of them was lost.
        var stalledSince = Instant(microseconds: 0)

        /// Returns when the sender next repeats the stalled segments. Its timeout begins at 200 ms,
        /// and doubles with each loss (RFC 6298), until it would give the link up.
        func nextRetransmission(after now: Instant) -> Instant {
            let times =
                [200, 600, 1_400, 3_000, 6_200].map(Delay.milliseconds) + [SimulatorLimits.silence]
            return times.map { stalledSince + $0 }.first { $0 > now } ?? now + .milliseconds(1)
        }
    }

    private var ends: [End]

    init(dialler: End, acceptor: End) { ends = [dialler, acceptor] }

    subscript(side: Side) -> End {
        get { ends[side.rawValue] }
        set { ends[side.rawValue] = newValue }
    }

    func takeStalled(_ side: Side) -> [Segment] {
        defer { self[side].stalled = [] }
        return self[side].stalled
    }
}
