/// One run of a member's daemon. Later runs compare greater, because `start` is a Lamport stamp
/// that the member had never used before. `nonce` distinguishes runs that have the same `start`
/// because a disk was restored.
public struct Instance: Hashable, Comparable, Sendable, Codable {
    /// The Lamport stamp at which the run started.
    public let start: LamportStamp
    /// 64 random bits.
    public let nonce: UInt64

    /// Creates an instance that started at `start`, with a 64-bit random `nonce`.
    public init(start: LamportStamp, nonce: UInt64) {
        self.start = start
        self.nonce = nonce
    }

    /// An instance that precedes all others.
    public static let lowest = Instance(start: .zero, nonce: 0)

    /// Orders by start stamp, then by nonce.
    public static func < (left: Instance, right: Instance) -> Bool {
        (left.start, left.nonce) < (right.start, right.nonce)
    }
}
