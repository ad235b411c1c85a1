internal import Crypto
internal import NIOCore
internal import NIOSSL
internal import Replication

/// The TLS 1.3 contexts for the member's key (RFC 8446, with Ed25519 as in RFC 8410).
///
/// The certificate only carries the key. It is self-signed, regenerated at every start, and its
/// other fields are ignored. Authentication comes from the CertificateVerify message, in which each
/// side signs the handshake with the key in its certificate.
struct TLSIdentity {
    /// The protocol that both sides must agree on (ALPN, RFC 7301).
    static let applicationProtocol = "byline/1"
    /// The protocol of a ``PairingLink``.
    static let pairingProtocol = "byline-pair/1"

    let client: NIOSSLContext
    let server: NIOSSLContext

    /// Creates the client and server contexts for the member's key.
    init(key: Curve25519.Signing.PrivateKey, protocols: [String] = [applicationProtocol])
        throws(TransportError)
    {
        do {
            let certificate = try NIOSSLCertificate(
                bytes: try KeyEnvelope.certificate(of: key), format: .der)
            let privateKey = try NIOSSLPrivateKey(
                bytes: KeyEnvelope.privateKey(key), format: .der)
            var configuration = TLSConfiguration.makeServerConfiguration(
                certificateChain: [.certificate(certificate)], privateKey: .privateKey(privateKey))
            Self.restrict(&configuration, to: protocols)
            server = try NIOSSLContext(configuration: configuration)

            configuration = .makeClientConfiguration()
            configuration.certificateChain = [.certificate(certificate)]
            configuration.privateKey = .privateKey(privateKey)
            Self.restrict(&configuration, to: protocols)
            client = try NIOSSLContext(configuration: configuration)
        } catch {
            throw .unusableIdentity(reason: "\(error)")
        }
    }

    /// Returns a certificate verification callback that accepts any Ed25519 key, and passes it to
    /// `report`.
    ///
    /// The peer has proved that it owns the key only once the handshake completes.
    static func verification(_ report: @escaping (MemberID?) -> Void)
        -> NIOSSLCustomVerificationCallback
    {
        { chain, verdict in
            let peer = chain.first.flatMap(member(in:))
            report(peer)
            verdict.succeed(peer == nil ? .failed : .certificateVerified)
        }
    }

    /// Returns the key in a peer's certificate, or nil if it is not Ed25519.
    static func member(in certificate: NIOSSLCertificate) -> MemberID? {
        guard let info = try? certificate.extractPublicKey().toSPKIBytes(),
            let key = KeyEnvelope.publicKey(inKeyInfo: info)
        else { return nil }
        return MemberID(key)
    }

    private static func restrict(_ configuration: inout TLSConfiguration, to protocols: [String]) {
        configuration.minimumTLSVersion = .tlsv13
        configuration.maximumTLSVersion = .tlsv13
        configuration.applicationProtocols = protocols
        configuration.signingSignatureAlgorithms = [.ed25519]
        configuration.verifySignatureAlgorithms = [.ed25519]
        // Makes the server request a certificate, and both sides require one. The handlers'
        // verification callback replaces the checks of trust roots, host names and dates.
        configuration.certificateVerification = .noHostnameVerification
        configuration.trustRoots = .certificates([])
        configuration.shutdownTimeout = TransportLimits.closeGrace
    }
}
