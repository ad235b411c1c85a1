internal import Crypto
public import NewsroomValues
public import Replication

/// An invite code: the newsroom's id and the invite's secret. Anyone who has the code can join, so
/// only the invitee should see it. The joining node fetches everything else from a member, and
/// verifies it against these two values.
public struct JoinCode: Sendable {
    public let newsroom: NewsroomID
    /// The secret from which the invite key is derived.
    public let secret: InviteSecret

    /// Creates the code for the invite whose key is derived from `secret`.
    public init(newsroom: NewsroomID, secret: InviteSecret) {
        self.newsroom = newsroom
        self.secret = secret
    }

    /// Parses a code, ignoring white space, hyphens and case.
    public init(parsing text: String) throws(CodeError) {
        let content = try CodeText.decode(text, as: .join)
        guard let newsroom = NewsroomID(content.prefix(NewsroomID.byteCount)) else {
            preconditionFailure("a decoded join code has 32 bytes")
        }
        self.newsroom = newsroom
        secret = InviteSecret(seed: Array(content.dropFirst(NewsroomID.byteCount)))
    }

    /// The code as one word of grouped letters and digits. It must be kept secret.
    public var text: String { CodeText.encode(newsroom.bytes + secret.seed, as: .join) }

    /// Returns the invite that an admin publishes to make this code valid.
    ///
    /// - Parameters:
    ///   - author: The admin. The invite is valid only if this member signs it.
    ///   - removals: The removals that precede the invite. The admin's daemon fills them in.
    public func invite(
        by author: MemberID, as role: Role = .editor, until expires: WallTime, uses: Int = 1,
        after removals: [FactID] = []
    ) -> Invite {
        let key = secret.identity(in: newsroom)
        return Invite(
            inviteKey: key.member.key, role: role, expires: expires, uses: uses,
            removals: removals,
            signature: key.signature(over: FactCodec.inviterContent(author, in: newsroom)))
    }

    /// Returns the invite state with which a joining daemon starts.
    public func invitation(of identity: Identity, names: Names) -> HeldInvite {
        HeldInvite(
            inviteKey: secret.key(in: newsroom), names: names, sealingKey: identity.sealingKey)
    }
}

/// The secret part of an invite code. Anyone who knows it can sign with the invite key.
public struct InviteSecret: Sendable {
    let seed: [UInt8]

    /// Creates a secret using the system's random number generator.
    public init() {
        var system = SystemRandomNumberGenerator()
        self.init(using: &system)
    }

    /// Creates a secret. Outside simulations, `random` must be cryptographically secure.
    public init(using random: inout some RandomNumberGenerator) {
        seed = randomBytes(WireLimits.inviteSeedBytes, using: &random)
    }

    /// Derives the secret of an invite that a door delivers. Its daemon can so recognize and
    /// withdraw it after a crash at any moment, without having stored anything.
    package init(atDoorOf admin: Identity, until expires: WallTime) {
        seed = HKDF<SHA256>.deriveKey(
            inputKeyMaterial: SymmetricKey(data: admin.seed),
            info: Array("byline door \(expires.millisecondsSinceEpoch)".utf8),
            outputByteCount: WireLimits.inviteSeedBytes
        ).withUnsafeBytes { Array($0) }
    }

    init(seed: [UInt8]) { self.seed = seed }

    /// Returns the invite's public key, for `Invite.inviteKey`.
    public func key(in newsroom: NewsroomID) -> Bytes32 { identity(in: newsroom).member.key }

    /// Derives the invite's key pair from the seed with HKDF-SHA256 (RFC 5869).
    func identity(in newsroom: NewsroomID) -> Identity {
        let derived = HKDF<SHA256>.deriveKey(
            inputKeyMaterial: SymmetricKey(data: seed),
            info: Array("byline invite".utf8) + newsroom.bytes, outputByteCount: Bytes32.count)
        return Identity(checkedSeed: derived.withUnsafeBytes { Array($0) })
    }

    /// Returns the bytes that the invite key signs for a hello with this tag.
    static func proofContent(by tag: [UInt8]) -> [UInt8] { Array("byline invite".utf8) + tag }
}
