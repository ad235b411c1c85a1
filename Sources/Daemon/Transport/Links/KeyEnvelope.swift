internal import Crypto
internal import FoundationEssentials
internal import Replication

/// The DER encodings of a member's Ed25519 key for TLS (RFC 8410).
///
/// Only the key and the signature differ between members, so fixed templates are enough. BoringSSL
/// parses the certificates of peers.
enum KeyEnvelope {
    /// Returns a self-signed certificate for the key (RFC 5280, section 4.1). It has a fixed
    /// subject and never expires, because members' clocks may be wrong and must not affect the
    /// handshake.
    static func certificate(of key: Curve25519.Signing.PrivateKey) throws -> [UInt8] {
        let commonName = der(.identifier, [0x55, 0x04, 0x03])
        let name = der(.sequence, der(.set, der(.sequence, commonName, der(.text, "byline"))))
        let validity = der(
            .sequence, der(.shortTime, "700101000000Z"), der(.time, "99991231235959Z"))
        let signed = der(
            .sequence, der(.version, der(.integer, [2])), der(.integer, [1]), ed25519, name,
            validity, name, keyInfo(Array(key.publicKey.rawRepresentation)))
        let signature = Array(try key.signature(for: signed))
        return der(.sequence, signed, ed25519, der(.bits, [0], signature))
    }

    /// Returns the private key in PKCS #8 format (RFC 8410, section 7).
    static func privateKey(_ key: Curve25519.Signing.PrivateKey) -> [UInt8] {
        let secret = der(.octets, Array(key.rawRepresentation))
        return der(.sequence, der(.integer, [0]), ed25519, der(.octets, secret))
    }

    /// Returns the raw key in a SubjectPublicKeyInfo, or nil if it is not an Ed25519 key.
    static func publicKey(inKeyInfo info: [UInt8]) -> Bytes32? {
        let key = Array(info.suffix(Bytes32.count))
        return info == keyInfo(key) ? Bytes32(key) : nil
    }

    private static let ed25519 = der(.sequence, der(.identifier, [0x2b, 0x65, 0x70]))

    private static func keyInfo(_ key: [UInt8]) -> [UInt8] {
        der(.sequence, ed25519, der(.bits, [0], key))
    }

    private enum Tag: UInt8 {
        case integer = 0x02, bits = 0x03, octets = 0x04, identifier = 0x06, text = 0x0c
        case shortTime = 0x17, time = 0x18, sequence = 0x30, set = 0x31, version = 0xa0
    }

    private static func der(_ tag: Tag, _ text: String) -> [UInt8] { der(tag, Array(text.utf8)) }

    /// Encodes one value of up to 255 bytes (X.690, section 8.1). The longest value here has 210.
    private static func der(_ tag: Tag, _ parts: [UInt8]...) -> [UInt8] {
        let body = Array(parts.joined())
        let head: [UInt8] = body.count < 0x80 ? [tag.rawValue] : [tag.rawValue, 0x81]
        return head + [UInt8(body.count)] + body
    }
}
