internal import Crypto
package import Replication

/// Verifies that a member signed a statement. Daemons use Ed25519. Most simulations use a
/// substitute, because Ed25519 verification would take 90% of their time.
package protocol SignatureVerifier: Sendable {
    /// Throws unless `signature` is a valid signature of `content` by `member`.
    func verify(
        _ signature: [UInt8], over content: [UInt8], by member: MemberID
    ) throws(WireError)
}

/// Verifies Ed25519 signatures (RFC 8032), with the key checks that BoringSSL omits.
package struct Ed25519Verifier: SignatureVerifier {
    package init() {}

    package func verify(
        _ signature: [UInt8], over content: [UInt8], by member: MemberID
    ) throws(WireError) {
        guard signature.count == WireLimits.signatureBytes else { throw .malformed }
        guard CanonicalKey.accepts(member.key),
            let key = try? Curve25519.Signing.PublicKey(rawRepresentation: member.key.bytes)
        else { throw .badKey }
        guard key.isValidSignature(signature, for: content) else { throw .badSignature }
    }
}
