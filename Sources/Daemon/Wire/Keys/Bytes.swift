internal import Crypto
internal import Replication

extension Bytes32 {
    init(sha256 bytes: some Sequence<UInt8>) {
        guard let digest = Bytes32(Array(SHA256.hash(data: Array(bytes)))) else {
            preconditionFailure("a SHA-256 digest has 32 bytes")
        }
        self = digest
    }

    static func random(using random: inout some RandomNumberGenerator) -> Bytes32 {
        guard let bytes = Bytes32(randomBytes(Bytes32.count, using: &random)) else {
            preconditionFailure("randomBytes returns the requested number of bytes")
        }
        return bytes
    }
}

func randomBytes(_ count: Int, using random: inout some RandomNumberGenerator) -> [UInt8] {
    (0..<count).map { _ in UInt8.random(in: .min ... .max, using: &random) }
}

extension FixedWidthInteger {
    /// The bytes of this number, most significant first.
    var bigEndianBytes: [UInt8] { withUnsafeBytes(of: bigEndian, Array.init) }

    /// Creates a number from its bytes, most significant first.
    init(bigEndianBytes bytes: some Sequence<UInt8>) {
        self = bytes.reduce(0) { $0 << 8 | Self(truncatingIfNeeded: $1) }
    }
}
