internal import NewsroomValues

/// Limits on network input and output. A message that exceeds a limit is rejected entirely.
public enum WireLimits {
    /// The encryption overhead: the cleartext header and the ChaCha20-Poly1305 tag.
    public static let sealBytes = PacketHeader.byteCount + 16
    /// The maximum size of an envelope in a datagram.
    public static let datagramPayloadBytes = NewsroomLimits.datagramBytes - sealBytes
    /// The maximum total size of the statements in one response with journal changes, chosen so
    /// that the response fits in a frame. A single statement above this size is not sent.
    public static let historyBytes = 192 * 1_024
    /// The maximum number of statements in a message. The smallest valid one has about 140 bytes,
    /// so a frame holds fewer. The limit stops a frame of empty statements from using more memory
    /// than its size.
    public static let statementsPerMessage = 2_048
    /// The maximum number of facts in a stranger's message. Its credential is the genesis plus
    /// three facts for each step in the chain of invites from the founder. Four steps fit, and take
    /// about 2 ms to verify.
    public static let strangersFacts = 16
    /// The maximum number of signatures in a fact. A redemption has the joiner's and the invite
    /// key's.
    public static let signaturesPerFact = 2
    /// The maximum number of deltas in a message: one per member.
    public static let deltasPerMessage = NewsroomLimits.members
    /// The maximum size of a statement, excluding the acks in its certificate. It is twice the
    /// largest claim, which leaves room for fields of later versions but stops a member from
    /// filling memory with unknown fields.
    public static let plainStatementBytes = 4_096
    /// The maximum size of an ack in a format 1 certificate, where each ack repeats the article id.
    static let format1AckBytes = 512
    /// The maximum size of a statement that carries an application action.
    public static let actionStatementBytes = plainStatementBytes + NewsroomLimits.actionPayloadBytes
    /// The maximum size of a removal or a key rotation. Both the longest list of remaining facts
    /// (4,096 ids of 34 bytes) and a rotation in the largest newsroom (1,024 boxes of about 121
    /// bytes) fit with room to spare.
    public static let largeFactBytes = 144 * 1_024
    /// The maximum size of a voter configuration: 1,024 voters of 34 bytes, plus two voters'
    /// disjoint lists of open claims (`NewsroomLimits.openClaimBytes` each).
    public static let configurationBytes = 232 * 1_024
    /// The maximum size of a sealed newsroom key: 80 bytes with HPKE, plus room for another cipher
    /// suite.
    public static let keyBoxBytes = 96
    /// The overhead of a signed statement in a list: three tags, and three lengths of at most 3, 3
    /// and 1 bytes for sizes that fit in a frame.
    static let signedHeadBytes = 10
    /// The maximum size of an entry key: a kind byte and an article id, plus room for later kinds.
    public static let keyBytes = 300
    /// The size of an Ed25519 signature (RFC 8032 section 5.1.6).
    public static let signatureBytes = 64
    /// The size of the genesis nonce: 128 random bits, so that no two newsrooms have the same id.
    public static let genesisNonceBytes = 16
    /// The size of an invite's seed: 128 random bits cannot be guessed, and keep the code short.
    public static let inviteSeedBytes = 16
    /// The capacity of the cache of verified ack digests: the certificates of about 30 articles in
    /// the largest newsroom, in about 1 MiB.
    public static let verifiedAcks = 16_384
    /// The capacity of the cache of verified statements. It covers a few seconds of traffic, during
    /// which duplicates arrive over other links. It takes at most 4 MiB for ordinary statements, or
    /// 20 MiB for the largest actions.
    public static let recentStatements = 1_024
    /// The capacity of the cache of derived multicast keys: two instances per member.
    public static let senderKeys = 2 * NewsroomLimits.members
}
