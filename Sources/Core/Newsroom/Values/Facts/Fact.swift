public import Replication

/// The first fact of a newsroom. Its digest is the newsroom's id.
public struct Genesis: Hashable, Sendable, Codable {
    public let name: Text
    /// The lock policy, which never changes.
    public let policy: LockPolicy
    /// The public key that can grant an admin when the last one is lost.
    public let recoveryKey: Bytes32
    /// The founder's names. The founder's key is the fact's author.
    public let founder: Names
    /// The founder's X25519 public key, to which newsroom keys are sealed.
    public let sealingKey: Bytes32

    public init(
        name: Text, policy: LockPolicy, recoveryKey: Bytes32, founder: Names, sealingKey: Bytes32
    ) {
        self.name = name
        self.policy = policy
        self.recoveryKey = recoveryKey
        self.founder = founder
        self.sealingKey = sealingKey
    }
}

/// An admin's statement that the holder of an invite key may join.
public struct Invite: Hashable, Sendable, Codable {
    /// The Ed25519 public key of the invite, whose private half is in the code.
    public let inviteKey: Bytes32
    /// The joiner's role.
    public let role: Role
    /// The expiry time. A redemption is refused if it is later by the redeemer's or the admitting
    /// member's clock.
    public let expires: WallTime
    /// The number of members who may join with the invite.
    public let uses: Int
    /// The newest removals that the author knew, in ascending id order. A newcomer rejects a set of
    /// facts that lacks any of them, so that a removed member cannot pose as the newsroom.
    public package(set) var removals: [FactID]
    /// The invite key's signature over the author, so that nobody else can show a newcomer an
    /// invite with this key.
    public let signature: [UInt8]
    /// The member that the joiner replaces, if the invite is for an editor who continues under a
    /// new key.
    public let succession: Succession?

    public init(
        inviteKey: Bytes32, role: Role, expires: WallTime, uses: Int, removals: [FactID] = [],
        signature: [UInt8], succession: Succession? = nil
    ) {
        self.inviteKey = inviteKey
        self.role = role
        self.expires = expires
        self.uses = uses
        self.removals = removals
        self.signature = signature
        self.succession = succession
    }
}

/// A joiner's statement that it redeems an invite, countersigned with the invite's key. The joiner
/// is the fact's author.
public struct Redemption: Hashable, Sendable, Codable {
    public let invite: FactID
    /// The invite's public key, so that the countersignature can be verified before the invite
    /// arrives.
    public let inviteKey: Bytes32
    /// The joiner's names.
    public let names: Names
    /// The time of the redemption, by the joiner's wall clock.
    public let redeemed: WallTime
    /// The joiner's X25519 public key, to which newsroom keys are sealed.
    public let sealingKey: Bytes32
    /// For a seat: the member on whose machine its key and its daemon are.
    public let host: MemberID?

    public init(
        invite: FactID, inviteKey: Bytes32, names: Names, redeemed: WallTime, sealingKey: Bytes32,
        host: MemberID? = nil
    ) {
        self.host = host
        self.invite = invite
        self.inviteKey = inviteKey
        self.names = names
        self.redeemed = redeemed
        self.sealingKey = sealingKey
    }
}

/// An admin's confirmation of a redemption. The redemption's author becomes a permanent member,
/// even if other keys redeem the same invite.
public struct Admission: Hashable, Sendable, Codable {
    public let redemption: FactID

    public init(of redemption: FactID) { self.redemption = redemption }
}

/// The content of a fact. It is indirect to keep copies cheap, because facts are evaluated
/// repeatedly.
public indirect enum FactBody: Hashable, Sendable, Codable {
    /// The newsroom was founded.
    case genesis(Genesis)
    case invite(Invite)
    /// A newcomer redeemed an invite.
    case member(Redemption)
    /// An admin countersigned a redemption.
    case admission(Admission)
    /// An admin withdrew an invite. It admits nobody who was not already admitted.
    case withdrawal(FactID)
    /// A member became an admin.
    case grant(Grant)
    /// A key was removed from the newsroom.
    case removal(Removal)
    /// The author changed its names.
    case rename(Names)
    case newsroomKey(KeyRotation)
    /// The proposed next set of voters (policy `quorum`).
    case configuration(Configuration)
    /// A voter stops acknowledging claims until the next configuration is decided.
    case seal(Seal)
    /// A voter accepts a configuration.
    case acceptance(Acceptance)
    /// A kind that this version does not know. It is stored and relayed, but not evaluated.
    case unknown
}

/// A signed statement about the newsroom's members or voters.
public struct Fact: Hashable, Sendable, Codable {
    /// The digest of the signed bytes.
    public let id: FactID
    public let author: MemberID
    /// The author's Lamport stamp.
    public let lamport: LamportStamp
    public let body: FactBody
    /// The signed bytes.
    public let statement: SignedStatement
    /// The 32-byte newsroom id that a format 1 fact signs, or nil for any other fact.
    public var format1Newsroom: Bytes32?

    package var isFormat1: Bool { format1Newsroom != nil }

    /// Creates a fact. `id` must be the digest of the statement's content.
    public init(
        id: FactID, author: MemberID, lamport: LamportStamp, body: FactBody,
        statement: SignedStatement
    ) {
        self.id = id
        self.author = author
        self.lamport = lamport
        self.body = body
        self.statement = statement
    }
}
