import Newsroom
import Redux
import Replication
import Wire

/// A newsroom's facts for tests, signed once: keys are slow in debug builds.
struct Founding: Sendable {
    let identities: [Identity]
    let newsroom: NewsroomID
    let newsroomKey: NewsroomKey
    private let policy: LockPolicy
    private let all: [Fact]

    static let shared = founded(.advisory)
    static let quorum = founded(.quorum)

    private static func founded(_ policy: LockPolicy) -> Founding {
        do {
            return try Founding(members: 8, policy: policy)
        } catch {
            preconditionFailure("\(error)")
        }
    }

    /// Founds a newsroom whose founder is its first member; the others redeem one invite each.
    init(members: Int, policy: LockPolicy) throws {
        let identities = try (0..<members).map { index in
            try Identity(seed: Array(repeating: UInt8(index + 1), count: 32))
        }
        let founded = try Wire.Founding.found(
            name: Text("The Daily Example", limit: 128), policy: policy,
            names: Founding.names(0), identity: identities[0])
        let newsroom = founded.newsroom
        let founder = Signer(identity: identities[0], newsroom: newsroom)
        var facts = [founded.genesis]
        for index in 1..<members {
            let code = JoinCode(newsroom: newsroom, secret: InviteSecret())
            let terms = code.invite(
                by: identities[0].member,
                until: WallTime(millisecondsSinceEpoch: 4_000_000_000_000))
            let lamport = LamportStamp(clamping: UInt64(index))
            let invite = founder.sign(.invite(terms), lamport: lamport)
            let redemption = Signer(
                identity: identities[index], newsroom: newsroom, redeeming: code.secret
            ).sign(
                .member(
                    try Redemption(
                        invite: invite.id, inviteKey: terms.inviteKey,
                        names: Founding.names(index),
                        redeemed: WallTime(millisecondsSinceEpoch: 1_800_000_000_000),
                        sealingKey: identities[index].sealingKey)), lamport: lamport.advanced())
            let admission = founder.sign(
                .admission(Admission(of: redemption.id)), lamport: redemption.lamport.advanced())
            facts += [invite, redemption, admission]
        }
        newsroomKey = founded.newsroomKey
        self.identities = identities
        self.newsroom = newsroom
        self.policy = policy
        all = facts
    }

    /// Returns the facts that make the first `count` identities members, and voters under `quorum`.
    func facts(_ count: Int) -> [Fact] {
        let members = Array(all.prefix(1 + 3 * (count - 1)))
        guard policy == .quorum, count > 1 else { return members }
        return members
            + Wire.Founding.voters(
                identities.prefix(count).map(\.member),
                by: Signer(identity: identities[0], newsroom: newsroom), after: all[0].id,
                lamport: LamportStamp(clamping: 1))
    }

    /// Returns the tag of one member's hello to another.
    func tag(from sender: MemberID, to receiver: MemberID) -> Bytes32 {
        let signer = Signer(identity: identities[0], newsroom: newsroom)
        return Hello.tag(of: newsroom, from: sender, to: receiver, hash: signer.hash)
    }

    /// Returns a member's store before its daemon has started.
    func store(of identity: Identity, at time: Time) -> Store<NewsroomReducer> {
        Store(
            NewsroomState(member: identity.member, newsroom: newsroom, at: time),
            reducer: NewsroomReducer(signing: Signer(identity: identity, newsroom: newsroom)))
    }

    /// Returns the store of one of the first three members, just after its daemon has started.
    func startedStore(of identity: Identity, at time: Time) -> Store<NewsroomReducer> {
        let store = store(of: identity, at: time)
        var boot = Boot(member: identity.member, newsroom: newsroom, facts: facts(3))
        boot.newsroomKey = newsroomKey
        store.settle(.started(boot), at: time)
        return store
    }

    private static func names(_ index: Int) throws -> Names {
        try Names(
            editor: Text("Editor \(index)", limit: 128), device: Text("host-\(index)", limit: 128))
    }
}
