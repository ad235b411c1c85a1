internal import Replication

/// The authenticated cleartext header of a sealed datagram, which identifies the decryption key. It
/// has 41 bytes, with big-endian numbers: version (1), generation (4), member tag (8), instance
/// start (8), instance nonce (8) and packet nonce (12).
struct PacketHeader: Hashable {
    let generation: UInt32
    let sender: MemberTag
    let instance: Instance
    /// The ChaCha20-Poly1305 nonce (RFC 8439, section 2.8). See ``Sealer``.
    let nonce: [UInt8]

    static let version: UInt8 = 1
    static let nonceBytes = 12
    static let byteCount = 29 + nonceBytes

    var bytes: [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(PacketHeader.byteCount)
        bytes.append(PacketHeader.version)
        withUnsafeBytes(of: generation.bigEndian) { bytes += $0 }
        for number in [sender.number, instance.start.value, instance.nonce] {
            withUnsafeBytes(of: number.bigEndian) { bytes += $0 }
        }
        bytes += nonce
        return bytes
    }
}

extension PacketHeader {
    init(_ packet: [UInt8]) throws(WireError) {
        guard let version = packet.first else { throw .malformed }
        guard version == PacketHeader.version else { throw .unknownVersion }
        guard packet.count >= PacketHeader.byteCount else { throw .malformed }
        self.init(
            generation: UInt32(bigEndianBytes: packet[1..<5]),
            sender: MemberTag(number: UInt64(bigEndianBytes: packet[5..<13])),
            instance: Instance(
                start: try LamportStamp(field: UInt64(bigEndianBytes: packet[13..<21])),
                nonce: UInt64(bigEndianBytes: packet[21..<29])),
            nonce: Array(packet[29..<PacketHeader.byteCount]))
    }
}
