internal import Crypto
internal import FoundationEssentials
public import Newsroom
public import Replication

/// Seals this run's multicast with ChaCha20-Poly1305 (RFC 8439).
///
/// A packet's nonce is a keyed hash of what is in it: a synthetic IV (Rogaway and Shrimpton, 2006).
/// A counter or a random number would come again where a virtual machine's memory is restored, and
/// then two packets under one nonce would give both away. So, one nonce is one packet.
public struct Sealer: Sendable {
    private let newsroom: NewsroomID
    private let member: MemberID
    private let instance: Instance
    private let tag: MemberTag
    private var generation: UInt32
    private var key: SymmetricKey
    /// Keyed, and given nothing yet.
    private var nonces: HMAC<SHA256>

    /// Seals for one run of a member.
    public init(newsroom: NewsroomID, member: MemberID, instance: Instance, key: NewsroomKey) {
        self.newsroom = newsroom
        self.member = member
        self.instance = instance
        tag = MemberTag(member, in: newsroom)
        generation = key.generation
        self.key = multicastKey(key, newsroom: newsroom, member: member, instance: instance)
        nonces = HMAC(
            key: multicastKey(
                key, newsroom: newsroom, member: member, instance: instance, use: "byline nonce"))
    }

    /// Seals under another generation of the newsroom's key from now on.
    public mutating func use(_ key: NewsroomKey) {
        self = Sealer(newsroom: newsroom, member: member, instance: instance, key: key)
    }

    /// The datagram that carries `payload`, an envelope.
    ///
    /// - Throws: `tooLarge` beyond `WireLimits.datagramPayloadBytes`.
    public func seal(_ payload: [UInt8]) throws(WireError) -> [UInt8] {
        guard payload.count <= WireLimits.datagramPayloadBytes else { throw .tooLarge }
        var mac = nonces
        mac.update(data: payload)
        let header = PacketHeader(
            generation: generation, sender: tag, instance: instance,
            nonce: mac.finalize().withUnsafeBytes { Array($0.prefix(PacketHeader.nonceBytes)) })
        let clear = header.bytes
        do {
            let box = try ChaChaPoly.seal(
                payload, using: key, nonce: ChaChaPoly.Nonce(data: header.nonce),
                authenticating: clear)
            return box.combined.withUnsafeBytes { clear + $0.dropFirst(PacketHeader.nonceBytes) }
        } catch {
            throw .unsealable
        }
    }
}

/// A key of one run's multicast: HKDF-SHA256 (RFC 5869) of the newsroom's secret, another for each
/// use.
func multicastKey(
    _ key: NewsroomKey, newsroom: NewsroomID, member: MemberID, instance: Instance,
    use: String = "byline multicast"
) -> SymmetricKey {
    HKDF<SHA256>.deriveKey(
        inputKeyMaterial: SymmetricKey(data: key.secret.bytes),
        info: Array(use.utf8) + newsroom.bytes + member.key.bytes
            + instance.start.value.bigEndianBytes + instance.nonce.bigEndianBytes,
        outputByteCount: 32)
}
