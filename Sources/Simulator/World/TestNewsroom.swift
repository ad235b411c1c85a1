internal import Newsroom
internal import Replication
internal import Wire

/// A founded newsroom: the keys and facts that simulated machines begin with. Facts bear real
/// signatures, so they are made once a process and shared by all runs.
final class TestNewsroom: Sendable {
    let identities: [Wire.Identity]
    let newsroom: NewsroomID
    let newsroomKey: NewsroomKey
    let genesis: Fact
    /// The code of the recovery key.
    let recovery: String
    let policy: LockPolicy
    /// What each member but the founder joined with, or still can.
    let codes: [JoinCode]
    /// The genesis; then for each member but the founder its invite, its redemption and its
    /// admission.
    private let facts: [Fact]

    /// Founds a newsroom; everyone after the founder redeemed an invite of one use, and was
    /// admitted.
    ///
    /// - Parameter admins: who is invited as an admin.
    init(members: Int, policy: LockPolicy, admins: Set<Int> = [], seed: UInt64 = 0) {
        var random = SplitMix64(seed: seed ^ 0x6e65_7773)
        let identities = (0..<members).map { _ in Wire.Identity(using: &random) }
        let founded = Founding.found(
            name: TestNewsroom.text("The Daily Example"), policy: policy,
            names: TestNewsroom.names(0), identity: identities[0], using: &random)
        let codes = (1..<max(members, 1)).map { _ in
            JoinCode(newsroom: founded.newsroom, secret: InviteSecret(using: &random))
        }
        var facts = [founded.genesis]
        for (place, code) in codes.enumerated() {
            facts += TestNewsroom.admission(
                of: identities[place + 1], index: place + 1, with: code, by: identities[0],
                role: admins.contains(place + 1) ? .admin : .editor,
                lamport: LamportStamp(clamping: UInt64(place + 1)))
        }
        self.codes = codes
        self.identities = identities
        self.facts = facts
        newsroom = founded.newsroom
        newsroomKey = founded.newsroomKey
        genesis = founded.genesis
        recovery = founded.recovery
        self.policy = policy
    }

    /// The facts by which the first `count` identities are members, and vote if anybody does, and
    /// by which those that follow, up to `invited` in all, can join.
    func facts(_ count: Int, inviting invited: Int = 0) -> [Fact] {
        let members =
            facts.prefix(1 + 3 * (count - 1))
            + (count..<max(count, invited)).map { facts[3 * $0 - 2] }
        guard policy == .quorum, count > 1 else { return Array(members) }
        let signer = Signer(identity: identities[0], newsroom: newsroom)
        return members
            + Founding.voters(
                identities.prefix(count).map(\.member), by: signer, after: genesis.id,
                lamport: LamportStamp(clamping: UInt64(count)))
    }

    /// The same for a newsroom that was upgraded from format 1: the first `count` identities have
    /// invites and redemptions of that format, and neither admissions nor a configuration.
    func format1Facts(_ count: Int, inviting invited: Int) -> [Fact] {
        var old = [genesis]
        for index in 1..<count {
            let (invite, redemption) = (facts[3 * index - 2], facts[3 * index - 1])
            guard case .member(let joined) = redemption.body else { continue }
            let oldInvite = Signer(identity: identities[0], newsroom: newsroom)
                .sign(invite.body, lamport: invite.lamport, format1ID: genesis.id.digest)
            let body = Redemption(
                invite: oldInvite.id, inviteKey: joined.inviteKey, names: joined.names,
                redeemed: joined.redeemed, sealingKey: joined.sealingKey)
            let joiner = Signer(
                identity: identities[index], newsroom: newsroom, redeeming: codes[index - 1].secret)
            old += [
                oldInvite,
                joiner.sign(
                    .member(body), lamport: redemption.lamport, format1ID: genesis.id.digest),
            ]
        }
        return old + (count..<max(count, invited)).map { facts[3 * $0 - 2] }
    }

    /// An invite for ever, its redemption, and the admission.
    private static func admission(
        of joiner: Wire.Identity, index: Int, with code: JoinCode, by admin: Wire.Identity,
        role: Role, lamport: LamportStamp
    ) -> [Fact] {
        let signer = Signer(identity: admin, newsroom: code.newsroom)
        let terms = code.invite(
            by: admin.member, as: role, until: WallTime(millisecondsSinceEpoch: .max / 2))
        let invite = signer.sign(.invite(terms), lamport: lamport)
        let redemption = Signer(
            identity: joiner, newsroom: code.newsroom, redeeming: code.secret
        ).sign(
            .member(
                Redemption(
                    invite: invite.id, inviteKey: terms.inviteKey, names: names(index),
                    redeemed: WallTime(millisecondsSinceEpoch: HostClock.epoch),
                    sealingKey: joiner.sealingKey)), lamport: lamport.advanced())
        let admission = signer.sign(
            .admission(Admission(of: redemption.id)), lamport: redemption.lamport.advanced())
        return [invite, redemption, admission]
    }

    static func names(_ index: Int) -> Names {
        Names(editor: text("Editor \(index)"), device: text("host-\(index)"))
    }

    private static func text(_ string: String) -> Text {
        guard let text = try? Text(string, limit: VocabularyLimits.nameBytes) else {
            preconditionFailure("a short name without control characters")
        }
        return text
    }

    static let advisory = TestNewsroom(members: most, policy: .advisory)
    static let quorum = TestNewsroom(members: most, policy: .quorum)
    /// Another newsroom on the same network.
    static let foreign = TestNewsroom(members: 2, policy: .advisory, seed: 1)

    /// The most members that seeded runs have.
    static let most = 12
}
