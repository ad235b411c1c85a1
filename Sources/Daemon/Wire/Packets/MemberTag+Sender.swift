public import Replication

extension Tag<MemberID> {
    /// Reads the sender from the cleartext header of a multicast datagram, without authenticating
    /// it. Returns nil for a datagram that is not Byline's.
    public init?(senderOf datagram: [UInt8]) {
        guard let header = try? PacketHeader(datagram) else { return nil }
        self = header.sender
    }
}
