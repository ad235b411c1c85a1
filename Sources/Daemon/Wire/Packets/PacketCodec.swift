public import NewsroomValues
public import Replication

/// Encrypts and decrypts datagrams, and decodes their envelopes into messages.
public struct PacketCodec: ~Copyable, Sendable {
    private let newsroom: NewsroomID
    private let member: MemberID
    /// The decoder of envelopes. A copy shares its cache, and can work on another thread.
    public private(set) var codec: MessageCodec
    private var opener: Opener?
    private var sealer: Sealer?
    private var lastSealed: [UInt8]?
    private var key: NewsroomKey?
    private var keyChanged: Moment?
    private var instance: Instance?
    private var rosterDigest: Bytes32?
    private var tags: [MemberTag: MemberID] = [:]

    /// Creates the codec of one member's daemon, which verifies statements with `verifier`.
    ///
    /// - Parameter memory: The cache. Share it only among daemons with the same newsroom and
    ///   verifier.
    package init(
        newsroom: NewsroomID, member: MemberID,
        verifier: any SignatureVerifier = Ed25519Verifier(),
        memory: VerifiedStatements = VerifiedStatements()
    ) {
        self.newsroom = newsroom
        self.member = member
        codec = MessageCodec(newsroom: newsroom, verifier: verifier, memory: memory)
    }

    /// Applies a new instance, a new newsroom key or a changed roster.
    ///
    /// - Parameter members: The members of the roster with this digest.
    public mutating func update(
        roster digest: Bytes32, _ members: @autoclosure () -> [MemberID],
        instance running: Instance, key newsroomKey: NewsroomKey?, at moment: Moment
    ) {
        if rosterDigest != digest {
            rosterDigest = digest
            tags = [:]
            for id in members() {
                tags[MemberTag(id, in: newsroom)] = id
            }
        }
        guard let newsroomKey else { return }
        if instance != running {
            instance = running
            lastSealed = nil
            sealer = Sealer(
                newsroom: newsroom, member: member, instance: running, key: newsroomKey)
        } else if key != newsroomKey {
            sealer?.use(newsroomKey)
        }
        if key != newsroomKey {
            key = newsroomKey
            if opener == nil {
                opener = Opener(newsroom: newsroom, key: newsroomKey)
            } else {
                opener?.use(newsroomKey)
                keyChanged = moment
            }
        }
        // Peers and packets in flight switch to the new key soon after a rotation.
        if let since = keyChanged, moment - since > NewsroomLimits.keyOverlap {
            keyChanged = nil
            opener?.forgetPrevious()
        }
    }

    /// The number of statements of a later version that were skipped.
    public var skipped: UInt64 { codec.skipped }

    /// Returns the roster member with this tag, if any.
    public func member(of tag: MemberTag) -> MemberID? { tags[tag] }

    /// Encrypts an envelope as a datagram. Returns nil until the newsroom key is known.
    public mutating func seal(_ envelope: [UInt8]) throws(WireError) -> [UInt8]? {
        lastSealed = try sealer?.seal(envelope)
        return lastSealed
    }

    /// Decrypts a datagram and returns its envelope. Returns nil for this instance's own datagrams,
    /// and until the newsroom key is known.
    public mutating func open(
        _ packet: [UInt8], ownInstance: Instance
    ) throws(WireError) -> [UInt8]? {
        // The kernel loops each sent datagram back, once per interface.
        guard packet != lastSealed else { return nil }
        let tags = tags
        guard let opened = try opener?.open(packet, sender: { tags[$0] }) else { return nil }
        return opened.member == member && opened.instance == ownInstance ? nil : opened.payload
    }

    /// Decodes an envelope, omitting known statements.
    public mutating func decode(
        _ envelope: [UInt8], from sender: Sender, _ isKnown: MessageCodec.IsKnown
    ) throws(WireError) -> Message {
        try codec.decode(envelope, from: sender, isKnown)
    }
}
