internal import NewsroomValues
internal import Replication

/// A fast path for envelopes that hold a single entry, beacon or ack, as nine in ten messages do.
///
/// With SwiftProtobuf, wrapping and unwrapping the three nested levels takes a third of a message's
/// processing time. Those bytes depend only on the statement's length, so this type compares them
/// instead of parsing them. An envelope that differs in any byte falls back to SwiftProtobuf.
struct SingleStatementEnvelope {
    /// The envelope's field number (byline.proto).
    enum Kind: UInt8 { case entry = 1, beacon, ack }

    let kind: Kind
    let statement: SignedStatement

    /// The content sizes for which every length prefix fits in two bytes.
    private static let sizes = 1...16_000
    /// The size of the signature field: tag, length and signature.
    private static let tail = 2 + WireLimits.signatureBytes

    init?(_ message: Message) {
        switch message {
        case .entries(let all) where all.count == 1:
            kind = .entry
            statement = all[0].payload.statement
        case .beacons(let all) where all.count == 1:
            kind = .beacon
            statement = all[0].statement
        case .acks(let all) where all.count == 1:
            kind = .ack
            statement = all[0].statement
        default: return nil
        }
        guard Self.sizes.contains(statement.content.count),
            statement.signature.count == WireLimits.signatureBytes
        else { return nil }
    }

    init?(envelope bytes: [UInt8]) {
        let end = bytes.count - Self.tail
        guard end > 0, let kind = Kind(rawValue: bytes[0] >> 3), bytes[end] == Self.tag(2),
            bytes[end + 1] == WireLimits.signatureBytes
        else { return nil }
        var start = 0
        for _ in 0..<3 { start += bytes[start + 1] < 0x80 ? 2 : 3 }
        guard Self.sizes.contains(end - start) else { return nil }
        var place = 0
        var isAlike = true
        Self.writeHead(kind, size: end - start) { byte in
            isAlike = isAlike && bytes[place] == byte
            place += 1
        }
        guard isAlike, place == start else { return nil }
        self.kind = kind
        statement = SignedStatement(
            content: Array(bytes[start..<end]), signature: Array(bytes[(end + 2)...]))
    }

    var envelope: [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(9 + statement.content.count + Self.tail)
        Self.writeHead(kind, size: statement.content.count) { bytes.append($0) }
        bytes += statement.content
        bytes.append(Self.tag(2))
        bytes.append(UInt8(WireLimits.signatureBytes))
        bytes += statement.signature
        return bytes
    }

    /// Writes the tag and length of the list, of its single statement, and of the statement's
    /// content.
    private static func writeHead(_ kind: Kind, size: Int, _ write: (UInt8) -> Void) {
        func wrapped(_ length: Int) -> Int { length + (length < 0x80 ? 2 : 3) }
        func field(_ number: UInt8, _ length: Int) {
            write(tag(number))
            if length >= 0x80 { write(UInt8(length & 0x7f | 0x80)) }
            write(UInt8(length < 0x80 ? length : length >> 7))
        }
        field(kind.rawValue, wrapped(wrapped(size) + tail))
        field(1, wrapped(size) + tail)
        field(1, size)
    }

    /// Returns the tag of a length-delimited field (Protocol Buffers, "Encoding").
    private static func tag(_ number: UInt8) -> UInt8 { number << 3 | 2 }
}
