public import Replication

/// A newsroom: the first half of its genesis fact's id. It fits into a code that people type, and
/// nobody finds another genesis with these 128 bits.
public struct NewsroomID: Hashable, Sendable, Codable, CustomStringConvertible {
    private let high: UInt64
    private let low: UInt64

    /// The number of bytes.
    public static let byteCount = 16

    /// The newsroom that this fact founded.
    public init(of genesis: FactID) { (high, low, _, _) = genesis.digest.words }

    /// The newsroom with these bytes, or nil unless there are exactly 16.
    public init?(_ bytes: some Collection<UInt8>) {
        guard bytes.count == NewsroomID.byteCount else { return nil }
        func word(_ bytes: some Sequence<UInt8>) -> UInt64 {
            bytes.reduce(0) { $0 << 8 | UInt64($1) }
        }
        high = word(bytes.prefix(8))
        low = word(bytes.suffix(8))
    }

    /// The 16 bytes, in order.
    public var bytes: [UInt8] {
        withUnsafeBytes(of: (high.bigEndian, low.bigEndian), Array.init)
    }

    /// 32 lower-case hexadecimal digits.
    public var description: String { high.hex + low.hex }

    /// The fact that founded it. Of several, which nobody has the time to make, the first counts.
    func genesis(among facts: [FactID: Fact]) -> Fact? {
        // order-free: a minimum
        facts.values.filter { fact in
            if case .genesis = fact.body { NewsroomID(of: fact.id) == self } else { false }
        }.min { $0.id < $1.id }
    }
}

/// A fact: the SHA-256 digest of its content.
public struct FactID: Hashable, Comparable, Sendable, Codable {
    /// The digest.
    public let digest: Bytes32

    /// A fact by its digest.
    public init(_ digest: Bytes32) { self.digest = digest }

    /// That of the digest.
    public func _rawHashValue(seed: Int) -> Int { digest._rawHashValue(seed: seed) }

    /// Byte-wise order.
    public static func < (left: FactID, right: FactID) -> Bool { left.digest < right.digest }

    /// Reads 64 hexadecimal digits.
    public init(from decoder: any Decoder) throws { self.init(try Bytes32(from: decoder)) }

    /// Writes 64 hexadecimal digits.
    public func encode(to encoder: any Encoder) throws { try digest.encode(to: encoder) }
}

/// Names what a member said once: a claim, an action, a question. It is the Lamport stamp at which
/// it was said, and who said it; no stamp is used twice, so no two things have one name.
public struct StampID: Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    /// When, by the member's clock.
    public let lamport: LamportStamp
    /// By whom.
    public let member: MemberID

    /// An id by its parts.
    public init(lamport: LamportStamp, member: MemberID) {
        self.lamport = lamport
        self.member = member
    }

    /// Lower stamps first; within a stamp, lower member ids first.
    public static func < (left: StampID, right: StampID) -> Bool {
        (left.lamport, left.member) < (right.lamport, right.member)
    }

    /// `stamp-member`.
    public var description: String { "\(lamport.value)-\(member)" }
}

/// Counts the tenures of one article, from 1; saturates at 2^53 - 1.
public struct Term: Hashable, Comparable, Sendable, Codable {
    /// The number, at most 2^53 - 1.
    public let number: UInt64

    /// Before the first claim.
    public static let zero = Term(clamping: 0)

    /// The term nearest to `number`: a peer may send any.
    public init(clamping number: UInt64) { self.number = min(number, LamportStamp.max.value) }

    /// The following term, or the last one.
    public var next: Term { Term(clamping: number &+ 1) }

    /// Earlier terms first.
    public static func < (left: Term, right: Term) -> Bool { left.number < right.number }

    /// Reads a number, clamping it.
    public init(from decoder: any Decoder) throws {
        self.init(clamping: try decoder.singleValueContainer().decode(UInt64.self))
    }

    /// Writes the number.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(number)
    }
}

/// The very bytes that a member signed, and its Ed25519 signature over them. They are kept and
/// relayed as they came, so fields that this version does not know survive.
public struct SignedStatement: Hashable, Sendable, Codable {
    /// What was signed.
    public let content: [UInt8]
    /// 64 bytes.
    public let signature: [UInt8]

    /// Whether a datagram has room for it, besides what it takes to seal and name it.
    var fitsDatagram: Bool {
        content.count + signature.count <= NewsroomLimits.datagramBytes - 128
    }

    /// Content and signature.
    public init(content: [UInt8], signature: [UInt8]) {
        self.content = content
        self.signature = signature
    }

    /// A word of each half of the signature: the first half is the signer's to choose, the second
    /// follows from that and from the content (RFC 8032).
    public var mark: UInt64 {
        signature.withUnsafeBytes { bytes in
            guard bytes.count == 64 else { return 0 }
            return bytes.loadUnaligned(as: UInt64.self).littleEndian
                ^ bytes.loadUnaligned(fromByteOffset: 32, as: UInt64.self).littleEndian
        }
    }

    /// Feeds the mark only: it is another for every content. Of what is not verified that can be
    /// forged, so a table of such statements would be slow to search.
    public func hash(into hasher: inout Hasher) { hasher.combine(mark) }

    /// That of the mark.
    public func _rawHashValue(seed: Int) -> Int { mark.quickHash(seed: seed) }

    /// Compares a word at a time: arrays compare each byte, and every statement is looked up.
    public static func == (left: SignedStatement, right: SignedStatement) -> Bool {
        areEqual(left.signature, right.signature) && areEqual(left.content, right.content)
    }

    private static func areEqual(_ left: [UInt8], _ right: [UInt8]) -> Bool {
        guard left.count == right.count else { return false }
        // Without an early exit the compiler vectorises this.
        var difference: UInt8 = 0
        for index in left.indices { difference |= left[index] ^ right[index] }
        return difference == 0
    }

    /// Reads two strings of hexadecimal digits.
    public init(from decoder: any Decoder) throws {
        var container = try decoder.unkeyedContainer()
        content = try SignedStatement.bytes(in: &container)
        signature = try SignedStatement.bytes(in: &container)
    }

    /// Writes two strings of hexadecimal digits: a recorded log stays readable.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.unkeyedContainer()
        try container.encode(content.hex)
        try container.encode(signature.hex)
    }

    private static func bytes(in container: inout any UnkeyedDecodingContainer) throws -> [UInt8] {
        let digits = try container.decode(String.self).compactMap { $0.hexDigitValue }
        return stride(from: 0, to: digits.count - 1, by: 2).map {
            UInt8(digits[$0] << 4 | digits[$0 + 1])
        }
    }
}
