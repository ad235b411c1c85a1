internal import Newsroom
internal import Replication
internal import Wire

/// A founded newsroom, with the keys and facts from which simulated machines start. The facts have
/// real signatures, so they are created once per process and shared by all runs.
final class TestNewsroom: Sendable {
    let identities: [Wire.Identity]
    let newsroom: NewsroomID
    let newsroomKey: NewsroomKey
    let genesis: Fact
    let recovery: String
    let policy: LockPolicy
    /// The invite code of each member except the founder.
    let codes: [JoinCode]
    /// The genesis, followed by the invite, redemption and admission of each member except the
    /// founder.
    private let facts: [Fact]

    /// Founds a newsroom in which every member after the founder has redeemed a single-use invite
    /// and been admitted.
    ///
    /// - Parameters:
    ///   - admins: The indices of the members that are invited as admins.
    ///   - hosts: The index of each seat's host.
    ///   - hub: The index of an always-on member.
    ///   - namesakes: The index of the editor whose name each of these members has.
    init(
        members: Int, policy: LockPolicy, admins: Set<Int> = [], hosts: [Int: Int] = [:],
        hub: Int? = nil, namesakes: [Int: Int] = [:], seed: UInt64 = 0
    ) {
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
                of: identities[place + 1],
                as: TestNewsroom.names(
                    place + 1, editor: namesakes[place + 1], isAgent: place + 1 == hub),
                with: code, by: identities[0],
                role: admins.contains(place + 1) ? .admin : .editor,
                host: hosts[place + 1].map { identities[$0].member },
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

    /// Returns the facts that make the first `count` identities members, and voters under `quorum`.
    /// Includes invites for the following identities, up to `invited` in total.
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

    /// Returns the equivalent facts for a newsroom upgraded from format 1. The first `count`
    /// identities have format 1 invites and redemptions, with no admissions and no voter
    /// configuration.
    func format1Facts(_ count: Int, inviting invited: Int) -> [Fact] {
        var old = [genesis]
        for index in 1..<count {
            let invite = facts[3 * index - 2]
            let redemption = facts[3 * index - 1]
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

    /// Returns an invite that never expires, its redemption and the admission.
    private static func admission(
        of joiner: Wire.Identity, as names: Names, with code: JoinCode, by admin: Wire.Identity,
        role: Role, host: MemberID?, lamport: LamportStamp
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
                    invite: invite.id, inviteKey: terms.inviteKey, names: names,
                    redeemed: WallTime(millisecondsSinceEpoch: HostClock.epoch),
                    sealingKey: joiner.sealingKey, host: host)), lamport: lamport.advanced())
        let admission = signer.sign(
            .admission(Admission(of: redemption.id)), lamport: redemption.lamport.advanced())
        return [invite, redemption, admission]
    }

    static func names(_ index: Int, editor: Int? = nil, isAgent: Bool = false) -> Names {
        Names(
            editor: text("Editor \(editor ?? index)"), device: text("host-\(index)"),
            isAgent: isAgent)
    }

    static func text(_ string: String) -> Text {
        guard let text = try? Text(string, limit: VocabularyLimits.nameBytes) else {
            preconditionFailure("a name must be short and have no control characters")
        }
        return text
    }

    static let advisory = TestNewsroom(members: most, policy: .advisory)
    static let quorum = TestNewsroom(members: most, policy: .quorum)
    static let sites = TestNewsroom(
        members: most, policy: .advisory, hub: Sites.hub, namesakes: [Sites.laptop: Sites.ada])
    /// A second newsroom on the same network.
    static let foreign = TestNewsroom(members: 2, policy: .advisory, seed: 1)

    /// The maximum number of members in a seeded run.
    static let most = 12
}
