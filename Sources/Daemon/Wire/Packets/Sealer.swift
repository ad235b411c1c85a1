internal import Crypto
internal import FoundationEssentials
public import NewsroomValues
public import Replication

/// Encrypts this instance's multicast datagrams with ChaCha20-Poly1305 (RFC 8439).
///
/// The nonce is a keyed hash of the payload: a synthetic IV (Rogaway and Shrimpton, 2006). A
/// counter or random nonce would repeat after a virtual machine's memory is restored, and two
/// packets with the same nonce would expose both. With a synthetic IV, only identical packets share
/// a nonce.
public struct Sealer: Sendable {
    private let newsroom: NewsroomID
    private let member: MemberID
    private let instance: Instance
    private let tag: MemberTag
    private var generation: UInt32
    private var key: SymmetricKey
    /// The keyed HMAC state before any input. Each packet uses a copy.
    private var nonces: HMAC<SHA256>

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

    /// Switches to another generation of the newsroom key.
    public mutating func use(_ key: NewsroomKey) {
        self = Sealer(newsroom: newsroom, member: member, instance: instance, key: key)
    }

    /// Encrypts the envelope `payload` and returns the datagram.
    ///
    /// - Throws: `tooLarge` if it exceeds `WireLimits.datagramPayloadBytes`.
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

/// Derives a multicast key for one instance from the newsroom's secret, with HKDF-SHA256 (RFC
/// 5869). Each `use` label gives a different key.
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
