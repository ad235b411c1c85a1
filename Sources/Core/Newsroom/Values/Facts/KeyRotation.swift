public import Replication

/// A newsroom key, sealed to one member.
public struct KeyBox: Hashable, Sendable, Codable {
    /// The member who can open the box.
    public let member: MemberID
    public let sealed: [UInt8]

    public init(member: MemberID, sealed: [UInt8]) {
        self.member = member
        self.sealed = sealed
    }
}

/// An admin's statement that the newsroom has a new key. It includes the key, sealed to each
/// remaining member.
public struct KeyRotation: Hashable, Sendable, Codable {
    /// The sequence number of the newsroom key. The first key is created at founding and has no
    /// fact.
    public let generation: UInt32
    /// The SHA-256 digest of the secret, with which a recipient verifies the key.
    public let commitment: Bytes32
    /// The digest of the removed keys that the admin knew (`FactSet.removedDigest`). A further
    /// removal means that a non-member knows this key.
    public let removed: Bytes32
    /// The sealed key for each member, sorted by member.
    public let boxes: [KeyBox]

    /// Creates a rotation. `boxes` must be sorted by member, with at most one box for each.
    public init(generation: UInt32, commitment: Bytes32, removed: Bytes32, boxes: [KeyBox]) {
        self.generation = generation
        self.commitment = commitment
        self.removed = removed
        self.boxes = boxes
    }

    /// Returns the box for a member, if there is one.
    public func box(for member: MemberID) -> KeyBox? { boxes.first { $0.member == member } }
}

/// The parameters of a new newsroom key. Sealing needs random secrets, which the core does not
/// generate, so the effect handler creates the fact and passes it back.
public struct KeyRotationRequest: Hashable, Sendable {
    /// A member to whom the key is sealed.
    public struct Recipient: Hashable, Sendable {
        public let member: MemberID
        /// The member's X25519 public key.
        public let sealingKey: Bytes32

        package init(member: MemberID, sealingKey: Bytes32) {
            self.member = member
            self.sealingKey = sealingKey
        }
    }

    /// The sequence number of the new key.
    public let generation: UInt32
    public let lamport: LamportStamp
    /// The digest of the removed keys.
    public let removed: Bytes32
    /// All members, sorted by id.
    public let recipients: [Recipient]

    package init(
        generation: UInt32, lamport: LamportStamp, removed: Bytes32, recipients: [Recipient]
    ) {
        self.generation = generation
        self.lamport = lamport
        self.removed = removed
        self.recipients = recipients
    }
}
