internal import Newsroom
internal import Replication
internal import Wire

/// A substitute for Ed25519 in runs that do not test signatures: a keyed hash of the content. It is
/// sixty times as fast, and no simulated attacker forges it.
struct KeyedHash: SignatureVerifier {
    /// Returns `member`'s 64-byte signature over `content`.
    func signature(over content: [UInt8], by member: MemberID) -> [UInt8] {
        let words = hash(content, member)
        var bytes = [UInt8](repeating: 0, count: WireLimits.signatureBytes)
        for index in 0..<8 {
            bytes[index] = UInt8(truncatingIfNeeded: words.0 >> UInt64(8 * index))
            bytes[8 + index] = UInt8(truncatingIfNeeded: words.1 >> UInt64(8 * index))
        }
        return bytes
    }

    func verify(
        _ signature: [UInt8], over content: [UInt8], by member: MemberID
    ) throws(WireError) {
        guard signature == self.signature(over: content, by: member) else { throw .badSignature }
    }

    private func hash(_ content: [UInt8], _ member: MemberID) -> (UInt64, UInt64) {
        var mixer = Mixer(seed: 0x6279_6c69_6e65)
        mixer.mix(member.key)
        let first = mixer.mixing(content)
        mixer.mix(first)
        return (first, mixer.mixing(content))
    }
}

extension KeyedHash: KeySealing {
    /// A deterministic substitute for HPKE, which uses system randomness. It XORs the secret with a
    /// pad derived from the context, which names the recipient. No simulated attacker tries to
    /// break it.
    func seal(_ secret: Bytes32, context: [UInt8], to sealingKey: Bytes32) -> [UInt8]? {
        let pad = signature(over: context, by: MemberID(.zero))
        return zip(secret.bytes, pad).map { $0 ^ $1 }
    }

    /// Returns the secret if `context` is the one used to seal it. Otherwise returns bytes that
    /// match no commitment.
    func open(_ sealed: [UInt8], context: [UInt8]) -> Bytes32? {
        Bytes32(sealed).flatMap { seal($0, context: context, to: .zero) }.flatMap { Bytes32($0) }
    }
}
