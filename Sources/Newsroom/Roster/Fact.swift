public import Replication

/// The fact that a newsroom begins with; its digest is the newsroom's id.
public struct Genesis: Hashable, Sendable, Codable {
    /// The newsroom's name.
    public let name: Text
    /// The lock policy, for good.
    public let policy: LockPolicy
    /// The public key that can grant an admin when the last one is lost.
    public let recoveryKey: Bytes32
    /// The founder's names; its key is the fact's author.
    public let founder: Names
    /// The founder's X25519 public key, to which newsroom keys are sealed.
    public let sealingKey: Bytes32

    /// A genesis by its parts.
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

/// An admin's word that whoever holds a key may join.
public struct Invite: Hashable, Sendable, Codable {
    /// The Ed25519 public key of the invite, whose private half is in the code.
    public let inviteKey: Bytes32
    /// What the joiner may do.
    public let role: Role
    /// Later redemptions, by the redeemer's and the admitting member's clock, are refused.
    public let expires: WallTime
    /// How many may join with it.
    public let uses: Int
    /// The newest removals that its author knew, by rising id. A newcomer takes no facts that lack
    /// one of them: else whoever was removed could play the newsroom to it.
    public internal(set) var removals: [FactID]
    /// By the invite's key, over its author: nobody else can show a newcomer an invite with it.
    public let signature: [UInt8]
    /// Whose place the joiner takes, if it is for an editor who goes on under a fresh key.
    public let succession: Succession?

    /// An invite by its parts.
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

/// A new member's own word, countersigned with the invite's key: an invite redeemed. Its author
/// is the joiner.
public struct Redemption: Hashable, Sendable, Codable {
    /// The invite.
    public let invite: FactID
    /// The invite's public key, so that the countersignature can be checked before the invite came.
    public let inviteKey: Bytes32
    /// The joiner's names.
    public let names: Names
    /// When, by the joiner's wall clock.
    public let redeemed: WallTime
    /// The joiner's X25519 public key, to which newsroom keys are sealed.
    public let sealingKey: Bytes32

    /// A redemption by its parts.
    public init(
        invite: FactID, inviteKey: Bytes32, names: Names, redeemed: WallTime, sealingKey: Bytes32
    ) {
        self.invite = invite
        self.inviteKey = inviteKey
        self.names = names
        self.redeemed = redeemed
        self.sealingKey = sealingKey
    }
}

/// An admin's word that a redemption stands: its author is a member for good, whoever else redeems
/// the invite.
public struct Admission: Hashable, Sendable, Codable {
    /// The newcomer's own fact.
    public let redemption: FactID

    /// The admission of whoever signed this redemption.
    public init(of redemption: FactID) { self.redemption = redemption }
}

/// What a fact says. Facts are judged again and again, so a copy is to cost little.
public indirect enum FactBody: Hashable, Sendable, Codable {
    /// The newsroom's beginning.
    case genesis(Genesis)
    /// An admin's invite.
    case invite(Invite)
    /// A newcomer redeemed an invite.
    case member(Redemption)
    /// An admin countersigned a redemption.
    case admission(Admission)
    /// An admin took an invite back: whoever was not admitted by then is not let in with it.
    case withdrawal(FactID)
    /// A member is an admin from now on.
    case grant(Grant)
    /// A key does not belong here any more.
    case removal(Removal)
    /// Its author is called so from now on.
    case rename(Names)
    /// The newsroom has a new key.
    case newsroomKey(KeyRotation)
    /// Who is to vote next (policy `quorum`).
    case configuration(Configuration)
    /// A voter acknowledges nothing until the next configuration is decided.
    case seal(Seal)
    /// A voter accepts a configuration.
    case acceptance(Acceptance)
    /// A kind that this version does not know: kept and relayed, not judged.
    case unknown
}

/// A signed fact about who belongs to the newsroom, and who votes there.
public struct Fact: Hashable, Sendable, Codable {
    /// The digest of the signed bytes.
    public let id: FactID
    /// Who signed it.
    public let author: MemberID
    /// The author's clock.
    public let lamport: LamportStamp
    /// What it says.
    public let body: FactBody
    /// The signed bytes.
    public let statement: SignedStatement
    /// The 32-byte newsroom id that a fact of format 1 signs; nil for any other.
    public var format1Newsroom: Bytes32?

    var isFormat1: Bool { format1Newsroom != nil }

    /// A fact by all its parts; `id` must be the digest of the statement's content.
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
