internal import Crypto
internal import FoundationEssentials
public import NewsroomValues
public import Replication

/// Encrypts a newsroom key for one member. The simulator substitutes its own implementation,
/// because HPKE uses the system's random number generator.
public protocol KeySealing: Sendable {
    /// Returns the encrypted secret, or nil if the X25519 public key is unusable.
    ///
    /// - Parameter context: The data to which the ciphertext is bound. Decryption requires the same
    ///   context.
    func seal(_ secret: Bytes32, context: [UInt8], to sealingKey: Bytes32) -> [UInt8]?
}

/// HPKE (RFC 9180) in base mode, with X25519, HKDF-SHA256 and ChaCha20-Poly1305. The signature of
/// the enclosing fact authenticates the sender.
public struct HPKESealing: KeySealing {
    private static let suite = HPKE.Ciphersuite.Curve25519_SHA256_ChachaPoly
    private static let encapsulatedBytes = 32

    /// Creates the implementation that daemons use.
    public init() {}

    /// Returns the encapsulated key followed by the ciphertext, 80 bytes in total.
    public func seal(_ secret: Bytes32, context: [UInt8], to sealingKey: Bytes32) -> [UInt8]? {
        guard
            let key = try? Curve25519.KeyAgreement.PublicKey(rawRepresentation: sealingKey.bytes),
            var sender = try? HPKE.Sender(
                recipientKey: key, ciphersuite: HPKESealing.suite, info: Data(context)),
            let sealed = try? sender.seal(secret.bytes)
        else { return nil }
        return Array(sender.encapsulatedKey) + Array(sealed)
    }

    /// Decodes an X25519 public key. Rejects a key of small order, as RFC 9180 section 7.1.4
    /// requires, because anyone could decrypt a message sealed to it. Such a key gives an all-zero
    /// shared secret with every private key, so a fixed one detects it.
    static func key(field: Data) throws(WireError) -> Bytes32 {
        let value = try Bytes32(field: field)
        guard let probe = try? Curve25519.KeyAgreement.PrivateKey(rawRepresentation: probeScalar),
            let key = try? Curve25519.KeyAgreement.PublicKey(rawRepresentation: value.bytes),
            let shared = try? probe.sharedSecretFromKeyAgreement(with: key),
            shared.withUnsafeBytes({ $0.contains { $0 != 0 } })
        else { throw .badKey }
        return value
    }

    private static let probeScalar = [UInt8](repeating: 0x42, count: Bytes32.count)

    static func open(_ sealed: [UInt8], context: [UInt8], by identity: Identity) -> Bytes32? {
        guard sealed.count > encapsulatedBytes,
            var recipient = try? HPKE.Recipient(
                privateKey: identity.agreementKey, ciphersuite: suite, info: Data(context),
                encapsulatedKey: Data(sealed.prefix(encapsulatedBytes))),
            let secret = try? recipient.open(Data(sealed.dropFirst(encapsulatedBytes)))
        else { return nil }
        return Bytes32(Array(secret))
    }
}

/// Generates newsroom keys when the core requests a rotation (`Effect.rotateKey`).
public struct KeyMaker: Sendable {
    private let member: MemberID
    private let newsroom: NewsroomID
    private let signing: any Signing
    private let sealing: any KeySealing

    public init(identity: Identity, newsroom: NewsroomID) {
        self.init(
            member: identity.member, newsroom: newsroom,
            signing: Signer(identity: identity, newsroom: newsroom), sealing: HPKESealing())
    }

    /// Creates a key maker for `member` that signs with `signing` and encrypts with `sealing`.
    public init(
        member: MemberID, newsroom: NewsroomID, signing: any Signing, sealing: any KeySealing
    ) {
        self.member = member
        self.newsroom = newsroom
        self.signing = signing
        self.sealing = sealing
    }

    /// Returns the fact that distributes a new key from the system's random number generator. Pass
    /// it to the core with `Command.adopt`.
    public func rotation(_ order: KeyRotationRequest) -> Fact {
        var system = SystemRandomNumberGenerator()
        return rotation(order, using: &system)
    }

    /// Returns the fact that distributes a new key. Outside simulations, `random` must be
    /// cryptographically secure. A recipient with an unusable public key is skipped, so it cannot
    /// block the rotation.
    public func rotation(
        _ order: KeyRotationRequest, using random: inout some RandomNumberGenerator
    ) -> Fact {
        let secret = Bytes32.random(using: &random)
        let boxes = order.recipients.compactMap { recipient -> KeyBox? in
            let context = keyContext(
                newsroom: newsroom, author: member, generation: order.generation,
                recipient: recipient.member)
            return sealing.seal(secret, context: context, to: recipient.sealingKey).map {
                KeyBox(member: recipient.member, sealed: $0)
            }
        }
        let rotation = KeyRotation(
            generation: order.generation, commitment: Bytes32(sha256: secret.bytes),
            removed: order.removed, boxes: boxes)
        return signing.sign(.newsroomKey(rotation), lamport: order.lamport)
    }
}

extension NewsroomKey {
    /// Creates a key from its secret, and computes the commitment.
    public init(generation: UInt32, secret: Bytes32) {
        self.init(
            generation: generation, commitment: Bytes32(sha256: secret.bytes), secret: secret)
    }
}

/// Returns the context to which a sealed newsroom key is bound, so that the box is not valid
/// anywhere else.
func keyContext(
    newsroom: NewsroomID, author: MemberID, generation: UInt32, recipient: MemberID
) -> [UInt8] {
    Array("byline newsroom key".utf8) + newsroom.bytes + author.key.bytes
        + generation.bigEndianBytes + recipient.key.bytes
}
