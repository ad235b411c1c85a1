internal import Crypto
internal import FoundationEssentials
internal import Replication
internal import SwiftASN1
internal import X509

/// The DER encodings of a member's Ed25519 key for TLS (RFC 8410).
enum KeyEnvelope {
    /// The end of the year 9999, which stands for "never" (RFC 5280, section 4.1.2.5).
    private static let never = Date(timeIntervalSince1970: 253_402_300_799)

    /// Returns a self-signed certificate for the key. It has a fixed subject and never expires,
    /// because members' clocks may be wrong and must not affect the handshake.
    static func certificate(of key: Curve25519.Signing.PrivateKey) throws -> [UInt8] {
        let name = try DistinguishedName { CommonName("byline") }
        return try Certificate(
            version: .v3, serialNumber: .init(1), publicKey: .init(key.publicKey),
            notValidBefore: Date(timeIntervalSince1970: 0), notValidAfter: never, issuer: name,
            subject: name,
            signatureAlgorithm: .ed25519, extensions: .init(), issuerPrivateKey: .init(key)
        ).serializeAsPEM().derBytes
    }

    /// Returns the private key in PKCS #8 format.
    static func privateKey(_ key: Curve25519.Signing.PrivateKey) throws -> [UInt8] {
        try Certificate.PrivateKey(key).serializeAsPEM().derBytes
    }

    /// Returns the raw key in a SubjectPublicKeyInfo, or nil if it is not an Ed25519 key.
    static func publicKey(inKeyInfo info: [UInt8]) -> Bytes32? {
        guard let parsed = try? Certificate.PublicKey(derEncoded: info),
            let key = Curve25519.Signing.PublicKey(parsed)
        else { return nil }
        return Bytes32(key.rawRepresentation)
    }
}
