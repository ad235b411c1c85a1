import Crypto
import NIOCore
import NIOSSL
import Replication
import Testing

@testable import Transport

/// TLS credentials for a non-member. They are valid unless a test alters them.
struct Credentials {
    var key = Curve25519.Signing.PrivateKey()
    /// The key that the certificate presents; nil for the signing key.
    var shown: Curve25519.Signing.PrivateKey?
    var showsCertificate = true
    var version = TLSVersion.tlsv13
    var protocols = ["byline/1"]

    var member: MemberID {
        get throws { MemberID(try #require(Bytes32(key.publicKey.rawRepresentation))) }
    }

    func client() throws -> NIOSSLContext {
        var configuration = TLSConfiguration.makeClientConfiguration()
        if showsCertificate {
            configuration.certificateChain = [.certificate(try certificate())]
            configuration.privateKey = .privateKey(try privateKey())
        }
        return try context(&configuration)
    }

    func server() throws -> NIOSSLContext {
        var configuration = TLSConfiguration.makeServerConfiguration(
            certificateChain: [.certificate(try certificate())],
            privateKey: .privateKey(try privateKey()))
        return try context(&configuration)
    }

    private func context(_ configuration: inout TLSConfiguration) throws -> NIOSSLContext {
        configuration.minimumTLSVersion = version
        configuration.maximumTLSVersion = version
        configuration.applicationProtocols = protocols
        configuration.certificateVerification = .noHostnameVerification
        configuration.trustRoots = .certificates([])
        configuration.signingSignatureAlgorithms = [.ed25519]
        configuration.verifySignatureAlgorithms = [.ed25519]
        return try NIOSSLContext(configuration: configuration)
    }

    private func certificate() throws -> NIOSSLCertificate {
        try NIOSSLCertificate(bytes: KeyEnvelope.certificate(of: shown ?? key), format: .der)
    }

    private func privateKey() throws -> NIOSSLPrivateKey {
        guard shown != nil else {
            return try NIOSSLPrivateKey(bytes: KeyEnvelope.privateKey(key), format: .der)
        }
        // BoringSSL rejects a mismatched pair, but cannot check a custom private key.
        return NIOSSLPrivateKey(customPrivateKey: ForeignSigner(key: key))
    }
}

/// Signs with a key that is not the certificate's.
private struct ForeignSigner: NIOSSLCustomPrivateKey, Hashable {
    let key: Curve25519.Signing.PrivateKey

    var signatureAlgorithms: [SignatureAlgorithm] { [.ed25519] }

    func sign(
        channel: any Channel, algorithm: SignatureAlgorithm, data: ByteBuffer
    ) -> EventLoopFuture<ByteBuffer> {
        channel.eventLoop.makeCompletedFuture {
            ByteBuffer(bytes: try key.signature(for: Array(data.readableBytesView)))
        }
    }

    func decrypt(channel: any Channel, data: ByteBuffer) -> EventLoopFuture<ByteBuffer> {
        channel.eventLoop.makeFailedFuture(ChannelError.operationUnsupported)
    }

    static func == (left: Self, right: Self) -> Bool {
        left.key.rawRepresentation == right.key.rawRepresentation
    }

    func hash(into hasher: inout Hasher) {
        hasher.combine(key.rawRepresentation)
    }
}
