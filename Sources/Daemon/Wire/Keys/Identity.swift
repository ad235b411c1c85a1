internal import Crypto
internal import FoundationEssentials
public import Replication

/// The Ed25519 key pair (RFC 8032) that identifies a machine in its newsroom. The private key is
/// exposed only as `seed`, for the key file and for TLS.
public struct Identity: Sendable {
    private let key: Curve25519.Signing.PrivateKey
    /// The public key, which is the machine's member id.
    public let member: MemberID

    /// Generates a key using the system's random number generator.
    public init() {
        var system = SystemRandomNumberGenerator()
        self.init(using: &system)
    }

    /// Generates a key from 32 bytes of `random`, which must be cryptographically secure outside
    /// simulations.
    public init(using random: inout some RandomNumberGenerator) {
        self.init(checkedSeed: Bytes32.random(using: &random).bytes)
    }

    /// Creates the key pair for the private key `seed`.
    ///
    /// - Throws: `WireError.badKey` unless `seed` has exactly 32 bytes.
    public init(seed: [UInt8]) throws(WireError) {
        guard seed.count == Bytes32.count else { throw .badKey }
        self.init(checkedSeed: seed)
    }

    /// Creates the key pair for the private key `seed`, which must have 32 bytes.
    init(checkedSeed seed: [UInt8]) {
        guard let key = try? Curve25519.Signing.PrivateKey(rawRepresentation: seed),
            let publicKey = Bytes32(Array(key.publicKey.rawRepresentation))
        else { preconditionFailure("any 32 bytes are an Ed25519 private key") }
        self.key = key
        member = MemberID(publicKey)
    }

    /// The 32-byte private key.
    public var seed: [UInt8] { Array(key.rawRepresentation) }

    /// The X25519 public key (RFC 7748) to which newsroom keys are sealed for this member.
    public var sealingKey: Bytes32 {
        guard let key = Bytes32(Array(agreementKey.publicKey.rawRepresentation)) else {
            preconditionFailure("an X25519 public key has 32 bytes")
        }
        return key
    }

    /// The private key for `sealingKey`. It is derived from the seed with HKDF-SHA256 (RFC 5869)
    /// and a separate label, so that no key is used for two purposes.
    var agreementKey: Curve25519.KeyAgreement.PrivateKey {
        let derived = HKDF<SHA256>.deriveKey(
            inputKeyMaterial: SymmetricKey(data: seed), info: Array("byline sealing key".utf8),
            outputByteCount: Bytes32.count)
        guard
            let key = try? Curve25519.KeyAgreement.PrivateKey(
                rawRepresentation: derived.withUnsafeBytes { Array($0) })
        else { preconditionFailure("any 32 bytes are an X25519 private key") }
        return key
    }

    /// Returns the 64-byte Ed25519 signature of `bytes`. Signing is deterministic.
    func signature(over bytes: [UInt8]) -> [UInt8] {
        // Fails only if memory runs out. Peers then reject the statement, which is equivalent to
        // losing it.
        (try? key.signature(for: bytes)).map { Array($0) } ?? Identity.noSignature
    }

    /// A placeholder signature that is never valid.
    static let noSignature = [UInt8](repeating: 0, count: WireLimits.signatureBytes)
}
