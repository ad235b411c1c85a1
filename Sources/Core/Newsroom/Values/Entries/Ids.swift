public import Replication

/// Identifies a newsroom by the first half of its genesis fact's id. These 128 bits fit into a code
/// that people type, and finding another genesis fact with the same bits is infeasible.
public struct NewsroomID: Hashable, Sendable, Codable, CustomStringConvertible {
    private let high: UInt64
    private let low: UInt64

    public static let byteCount = 16

    /// Creates the id of the newsroom that this fact founded.
    public init(of genesis: FactID) { (high, low, _, _) = genesis.digest.words }

    /// Creates an id from its bytes. Returns nil unless there are exactly 16.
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

    /// Returns the fact that founded the newsroom. If several collide, the lowest id wins.
    package func genesis(among facts: [FactID: Fact]) -> Fact? {
        // order-free: a minimum
        facts.values.filter { fact in
            if case .genesis = fact.body { NewsroomID(of: fact.id) == self } else { false }
        }.min { $0.id < $1.id }
    }
}

/// Identifies a fact by the SHA-256 digest of its content.
public struct FactID: Hashable, Comparable, Sendable, Codable {
    public let digest: Bytes32

    public init(_ digest: Bytes32) { self.digest = digest }

    /// Byte-wise order.
    public static func < (left: FactID, right: FactID) -> Bool { left.digest < right.digest }

    /// Decodes the id from 64 hexadecimal digits.
    public init(from decoder: any Decoder) throws { self.init(try Bytes32(from: decoder)) }

    /// Encodes the id as 64 hexadecimal digits.
    public func encode(to encoder: any Encoder) throws { try digest.encode(to: encoder) }
}

/// Identifies a claim, application action or ask by its Lamport stamp and its author. A member
/// never reuses a stamp, so the id is unique.
public struct StampID: Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    /// The stamp, from the author's logical clock.
    public let lamport: LamportStamp
    public let member: MemberID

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

/// The sequence number of an article's tenures, from 1. It saturates at 2^53 - 1.
public struct Term: Hashable, Comparable, Sendable, Codable {
    /// The number, at most 2^53 - 1.
    public let number: UInt64

    /// The term before the first claim.
    public static let zero = Term(clamping: 0)

    /// Creates a term, clamping `number` because a peer may send any value.
    public init(clamping number: UInt64) { self.number = min(number, LamportStamp.max.value) }

    /// The following term, saturating at the maximum.
    public var next: Term { Term(clamping: number &+ 1) }

    /// Earlier terms first.
    public static func < (left: Term, right: Term) -> Bool { left.number < right.number }

    /// Decodes a number and clamps it.
    public init(from decoder: any Decoder) throws {
        self.init(clamping: try decoder.singleValueContainer().decode(UInt64.self))
    }

    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(number)
    }
}

/// The exact bytes that a member signed, and its Ed25519 signature over them. They are stored and
/// relayed unchanged, so fields that this version does not know are preserved.
public struct SignedStatement: Hashable, Sendable, Codable {
    /// The signed bytes.
    public let content: [UInt8]
    /// The signature, 64 bytes.
    public let signature: [UInt8]

    /// Whether the statement fits into a datagram, allowing for headers and encryption.
    package var fitsDatagram: Bool {
        content.count + signature.count <= NewsroomLimits.datagramBytes - 128
    }

    public init(content: [UInt8], signature: [UInt8]) {
        self.content = content
        self.signature = signature
    }

    /// The XOR of 8 bytes from each half of the signature. The signer chooses the first half, and
    /// the second follows from the first and from the content (RFC 8032).
    public var mark: UInt64 {
        signature.withUnsafeBytes { bytes in
            guard bytes.count == 64 else { return 0 }
            return bytes.loadUnaligned(as: UInt64.self).littleEndian
                ^ bytes.loadUnaligned(fromByteOffset: 32, as: UInt64.self).littleEndian
        }
    }

    /// Hashes only the mark, which differs for every content. The mark of an unverified statement
    /// can be forged, so a hash table of such statements could be made slow.
    public func hash(into hasher: inout Hasher) { hasher.combine(mark) }

    /// Compares many bytes at a time, because arrays compare byte by byte and every statement is
    /// looked up.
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

    /// Decodes two strings of hexadecimal digits.
    public init(from decoder: any Decoder) throws {
        var container = try decoder.unkeyedContainer()
        content = try SignedStatement.bytes(in: &container)
        signature = try SignedStatement.bytes(in: &container)
    }

    /// Encodes two strings of hexadecimal digits, which keeps a recorded log readable.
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
