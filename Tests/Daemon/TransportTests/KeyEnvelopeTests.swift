import Crypto
import NIOSSL
import Replication
import TestSupport
import Testing

@testable import Transport

/// The member's key in its DER forms.
struct KeyEnvelopeTests {
    @Test func `a certificate contains its key, and identifies no editor`() throws {
        let key = Curve25519.Signing.PrivateKey()
        let der = try KeyEnvelope.certificate(of: key)
        let certificate = try NIOSSLCertificate(bytes: der, format: .der)
        let member = MemberID(try #require(Bytes32(key.publicKey.rawRepresentation)))
        #expect(TLSIdentity.member(in: certificate) == member)
        #expect(certificate._subjectAlternativeNames().isEmpty)
        #expect("\(certificate)".contains("common_name=byline"))
    }

    @Test func `another library parses the certificate and verifies its signature`() throws {
        let key = Curve25519.Signing.PrivateKey()
        let secret = try KeyEnvelope.privateKey(key)
        let script = """
            from cryptography import x509
            from cryptography.hazmat.primitives.serialization import load_der_private_key
            shown = x509.load_der_x509_certificate(bytes(\(try KeyEnvelope.certificate(of: key))))
            for owner in shown, load_der_private_key(bytes(\(secret)), None):
                owner.public_key().verify(shown.signature, shown.tbs_certificate_bytes)
            print(shown.not_valid_before.year, shown.not_valid_after.year)
            """
        #expect(try Command.run("/usr/bin/python3", "-c", script).hasPrefix("1970 9999"))
    }

    @Test func `key info that is truncated, extended or of another type yields no key`() {
        let key = Curve25519.Signing.PrivateKey().publicKey.rawRepresentation
        let info: [UInt8] =
            [0x30, 0x2a, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x70, 0x03, 0x21, 0x00] + key
        #expect(KeyEnvelope.publicKey(inKeyInfo: info) == Bytes32(key))
        for length in 0..<info.count {
            #expect(KeyEnvelope.publicKey(inKeyInfo: Array(info.prefix(length))) == nil)
        }
        #expect(KeyEnvelope.publicKey(inKeyInfo: info + [0]) == nil)
        var other = info
        other[8] = 0x6e  // X25519, which signs nothing
        #expect(KeyEnvelope.publicKey(inKeyInfo: other) == nil)
    }
}
