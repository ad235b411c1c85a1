public import Replication

/// A newcomer's initial data, apart from the newsroom's id. It gets everything else from a member.
public struct HeldInvite: Hashable, Sendable, Codable {
    /// The invite's public key.
    public let inviteKey: Bytes32
    /// The newcomer's names.
    public let names: Names
    /// The newcomer's X25519 public key, to which newsroom keys are sealed.
    public let sealingKey: Bytes32
    /// The newcomer's host, if it joins as a seat.
    public var host: MemberID?

    public init(inviteKey: Bytes32, names: Names, sealingKey: Bytes32) {
        self.inviteKey = inviteKey
        self.names = names
        self.sealingKey = sealingKey
    }
}

/// Proof that the sender of a greeting holds an invite code.
public struct InviteProof: Hashable, Sendable, Codable {
    /// The invite's public key.
    public let inviteKey: Bytes32
    /// The invite key's signature over the greeting's tag. It is valid only from this newcomer to
    /// this member.
    public let signature: [UInt8]

    /// Creates a proof without verifying it.
    public init(inviteKey: Bytes32, signature: [UInt8]) {
        self.inviteKey = inviteKey
        self.signature = signature
    }
}
