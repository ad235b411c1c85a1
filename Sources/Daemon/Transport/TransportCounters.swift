/// The counts of sent, received and dropped traffic since the transport started.
public struct TransportCounters: Equatable, Sendable {
    /// A count of packets and their bytes.
    public struct Traffic: Equatable, Sendable {
        public private(set) var packets: UInt64 = 0
        /// The number of bytes, excluding the headers of lower layers.
        public private(set) var bytes: UInt64 = 0

        mutating func count(bytes size: Int) {
            packets &+= 1
            bytes &+= UInt64(size)
        }
    }

    /// Datagrams sent, counted once for each interface that sends them.
    public internal(set) var multicastSent = Traffic()
    /// Datagrams received, including this node's own looped-back datagrams.
    public internal(set) var multicastReceived = Traffic()
    /// Frames sent over links, their length prefixes included, before encryption.
    public internal(set) var tcpSent = Traffic()
    /// Frames received over links, counted like `tcpSent`.
    public internal(set) var tcpReceived = Traffic()
    /// The number of drops by reason. A reason that has not occurred is absent.
    public internal(set) var drops: [TransportDrop: UInt64] = [:]
}
