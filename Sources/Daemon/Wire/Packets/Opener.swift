internal import Crypto
internal import FoundationEssentials
public import NewsroomValues
public import Replication

/// A decrypted datagram. It proves only that some member of the newsroom sealed it, because every
/// member can derive the sender's key. The signatures inside identify the author.
public struct OpenedPacket: Hashable, Sendable {
    /// The member whose derived key sealed the datagram.
    public let member: MemberID
    public let instance: Instance
    /// The envelope.
    public let payload: [UInt8]
}

/// Decrypts a newsroom's multicast datagrams, and keeps derived keys in a bounded cache.
public struct Opener: Sendable {
    private struct Sender: Hashable {
        let member: MemberID
        let instance: Instance
    }

    /// One generation of the newsroom key, and the sender keys derived from it.
    private struct GenerationKeys {
        let key: NewsroomKey
        var derived = BoundedCache<Sender, SymmetricKey>(capacity: WireLimits.senderKeys)

        mutating func open(
            _ packet: [UInt8], _ header: PacketHeader, from sender: Sender, _ newsroom: NewsroomID
        ) throws(WireError) -> [UInt8] {
            let known = derived.value(for: sender)
            let key =
                known
                ?? multicastKey(
                    self.key, newsroom: newsroom, member: sender.member, instance: sender.instance)
            // The header ends with the nonce.
            let sealed = packet.dropFirst(PacketHeader.byteCount - PacketHeader.nonceBytes)
            guard let box = try? ChaChaPoly.SealedBox(combined: sealed),
                let payload = try? ChaChaPoly.open(
                    box, using: key, authenticating: packet.prefix(PacketHeader.byteCount))
            else { throw .unsealable }
            // Cache only after authentication, so that a host without the key cannot evict members'
            // keys.
            if known == nil { derived.insert(key, for: sender) }
            return Array(payload)
        }
    }

    private let newsroom: NewsroomID
    private var current: GenerationKeys
    private var previous: GenerationKeys?

    /// Creates an opener for datagrams sealed under `key`.
    public init(newsroom: NewsroomID, key: NewsroomKey) {
        self.newsroom = newsroom
        current = GenerationKeys(key: key)
    }

    /// Switches to another generation of the newsroom key. Datagrams still in flight under the
    /// previous generation are accepted until `forgetPrevious()`.
    public mutating func use(_ key: NewsroomKey) {
        guard key != current.key else { return }
        previous = current
        current = GenerationKeys(key: key)
    }

    /// Stops accepting datagrams sealed under the previous key.
    public mutating func forgetPrevious() {
        previous = nil
    }

    /// Decrypts and authenticates a datagram.
    ///
    /// - Parameter sender: Returns the roster member with the given tag, if any.
    /// - Throws: `tooLarge`, `malformed`, `unknownVersion`, `otherKey`, `unknownSender`,
    ///   `unsealable`.
    public mutating func open(
        _ packet: [UInt8], sender: (MemberTag) -> MemberID?
    ) throws(WireError) -> OpenedPacket {
        guard packet.count <= NewsroomLimits.datagramBytes else { throw .tooLarge }
        let header = try PacketHeader(packet)
        guard packet.count >= WireLimits.sealBytes else { throw .malformed }
        guard let member = sender(header.sender) else { throw .unknownSender }
        let run = Sender(member: member, instance: header.instance)
        let payload: [UInt8]
        if header.generation == current.key.generation {
            payload = try current.open(packet, header, from: run, newsroom)
        } else if header.generation == previous?.key.generation,
            let opened = try previous?.open(packet, header, from: run, newsroom)
        {
            payload = opened
        } else {
            throw .otherKey
        }
        return OpenedPacket(member: member, instance: header.instance, payload: payload)
    }
}
