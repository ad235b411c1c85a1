public import Replication

/// The operations that need this member's private key: signing the node's messages, and opening
/// newsroom keys sealed to it.
///
/// Each is a pure function of the key and its input (Ed25519 is deterministic, RFC 8032), so
/// reducers may call it, and the core needs no encoding. A recording stores the results, and
/// replays without the key.
public protocol Signing: FactSigning {
    /// Signs one of this member's entries.
    ///
    /// - Parameter census: the summary of the run's live entries after this write.
    func sign(
        _ body: EntryBody, key: EntryKey, instance: Instance, version: Version,
        lamport: LamportStamp, census: Census
    ) -> NewsroomEntry

    /// Signs a beacon of this member.
    func signBeacon(
        instance: Instance, counter: UInt64, lamport: LamportStamp, version: Version,
        digestHint: UInt64, port: UInt16, isGoodbye: Bool, echoes: [BeaconMark],
        duplicate: DuplicateIdentityReport?, wall: WallTime, activity: Activity?, paths: PathReport?
    ) -> Beacon

    /// Signs this member's ack of a claim.
    func signAck(
        article: ArticleID, term: Term, claim: StampID, rosterDigest: Bytes32, rosterSize: Int
    ) -> Ack

    /// Returns a proof, bound to a greeting's tag, that this newcomer has an invite; nil if it has
    /// none.
    func proveInvite(over tag: Bytes32) -> InviteProof?

    /// Decrypts a newsroom key that was sealed to this member; nil if decryption fails.
    ///
    /// - Parameter author: the member whose rotation contains the key.
    func openKey(_ box: KeyBox, generation: UInt32, by author: MemberID) -> NewsroomKey?

}

/// The part of ``Signing`` that a change of the roster needs.
public protocol FactSigning: Sendable {
    /// Signs a fact of this member, such as a grant, a removal or a rotation of the newsroom key.
    func sign(_ body: FactBody, lamport: LamportStamp) -> Fact

    /// Returns the SHA-256 digest of `bytes`.
    func hash(_ bytes: [UInt8]) -> Bytes32
}
