import Newsroom
import Redux
import Replication
import Testing
import Wire

/// The handshake between a newcomer that has only an invite code and a member.
@Suite struct JoiningTests {
    private let founding = Founding.shared
    private let link = LinkID(1)
    private let time = Time(monotonic: Moment(milliseconds: 0), wall: .milliseconds(1_000))
    private let newcomer: Identity
    private let code: JoinCode

    init() {
        var random = SplitMix64(seed: 9)
        newcomer = Identity(using: &random)
        code = JoinCode(newsroom: founding.newsroom, secret: InviteSecret(using: &random))
    }

    private func invite(
        by author: Int = 0, expires: WallTime = .milliseconds(5_000), removals: [FactID] = []
    ) -> Fact {
        let identity = founding.identities[author]
        let terms = code.invite(by: identity.member, until: expires, after: removals)
        return Signer(identity: identity, newsroom: founding.newsroom)
            .sign(.invite(terms), lamport: LamportStamp(clamping: 50))
    }

    private func removal(of index: Int) -> Fact {
        let removal = Removal(member: founding.identities[index].member, remains: [])
        return Signer(identity: founding.identities[0], newsroom: founding.newsroom)
            .sign(.removal(removal), lamport: LamportStamp(clamping: 40))
    }

    /// Dispatches an action, and returns the messages sent on the link.
    @discardableResult
    private func said(
        by store: Store<NewsroomReducer>, on action: Action, after span: Span = .seconds(0)
    ) -> [Newsroom.Message] {
        let time = Time(monotonic: self.time.monotonic + span, wall: self.time.wall)
        return store.dispatch(TimedAction(at: time, action)).compactMap { effect in
            if case .send(let message, to: [link]) = effect { message } else { nil }
        }
    }

    private func hello(from sender: Identity, to receiver: MemberID, proof: InviteProof?) -> Action
    {
        .message(
            link,
            .hello(
                Hello(
                    tag: founding.tag(from: sender.member, to: receiver),
                    instance: Instance(start: LamportStamp(clamping: 1), nonce: 1), lamport: .zero,
                    factsDigest: .zero, port: 7_947, digestHint: 0, wall: time.wall, proof: proof)))
    }

    // MARK: The member

    /// Returns the founder's messages to the newcomer. The founder has a newsroom of three, and
    /// these additional facts.
    private func welcome(knowing facts: [Fact]) -> [Newsroom.Message] {
        let founder = founding.identities[0]
        let store = founding.store(of: founder, at: time)
        var boot = Boot(
            member: founder.member, newsroom: founding.newsroom, facts: founding.facts(3) + facts)
        boot.newsroomKey = founding.newsroomKey
        store.settle(.started(boot), at: time)
        let endpoint = Endpoint(host: "10.0.0.2", port: 7_947)
        #expect(
            said(by: store, on: .linkUp(link, newcomer.member, endpoint, isDialled: false)).isEmpty)
        let signer = Signer(
            identity: newcomer, newsroom: founding.newsroom, redeeming: code.secret)
        let proof = signer.proveInvite(over: .zero)
        let answer = said(by: store, on: hello(from: newcomer, to: founder.member, proof: proof))
        guard case .hello? = answer.first else { return [] }
        return Array(answer.dropFirst())
    }

    @Test func `a newcomer with a code receives the invite and proof of its author's role`() {
        #expect(welcome(knowing: [invite()]) == [.facts([founding.facts(1)[0], invite()])])
    }

    @Test func `a newcomer with an unknown code is refused and receives no member's name`() {
        #expect(welcome(knowing: []) == [.refused(.inviteUnknown)])
    }

    @Test func `a newcomer with a withdrawn or expired invite gets only a refusal`() {
        let withdrawal = Signer(identity: founding.identities[0], newsroom: founding.newsroom)
            .sign(.withdrawal(invite().id), lamport: LamportStamp(clamping: 60))
        #expect(welcome(knowing: [invite(), withdrawal]) == [.refused(.inviteWithdrawn)])
        let late = invite(expires: .milliseconds(999))
        #expect(welcome(knowing: [late]) == [.refused(.inviteExpired)])
    }

    // MARK: The newcomer

    /// Returns the newcomer's store after it has received the founder's hello.
    private func greeted() throws -> Store<NewsroomReducer> {
        let founder = founding.identities[0]
        let signer = Signer(
            identity: newcomer, newsroom: founding.newsroom, redeeming: code.secret)
        let store = Store(
            NewsroomState(member: newcomer.member, newsroom: founding.newsroom, at: time),
            reducer: NewsroomReducer(signing: signer))
        var boot = Boot(member: newcomer.member, newsroom: founding.newsroom, facts: [])
        boot.invitation = code.invitation(
            of: newcomer,
            names: Names(
                editor: try Text("Grace", limit: 128), device: try Text("host", limit: 128)))
        store.settle(.started(boot), at: time)
        #expect(store.state.peers.joinProgress == .searching)
        let endpoint = Endpoint(host: "10.0.0.1", port: 7_947)
        let first = said(by: store, on: .linkUp(link, founder.member, endpoint, isDialled: true))
        guard case .hello(let hello)? = first.first else { throw CancellationError() }
        #expect(hello.proof?.inviteKey == code.secret.key(in: code.newsroom))
        #expect(said(by: store, on: greeting(to: store)).isEmpty, "it has nothing to show yet")
        return store
    }

    private func greeting(to store: Store<NewsroomReducer>) -> Action {
        hello(from: founding.identities[0], to: store.state.member, proof: nil)
    }

    private func show(_ facts: [Fact], to store: Store<NewsroomReducer>) -> [Newsroom.Message] {
        said(by: store, on: .message(link, .facts(facts)))
    }

    @Test func `a newcomer redeems its invite, and has joined once it receives the key`() throws {
        let store = try greeted()
        let answer = show([founding.facts(1)[0], invite()], to: store)
        guard case .facts(let credential)? = answer.first else { throw CancellationError() }
        #expect(credential.map(\.author).last == newcomer.member)
        #expect(credential.count == 3)
        #expect(store.state.peers.joinProgress == .met(nil))
        said(by: store, on: .message(link, .newsroomKey(founding.newsroomKey)))
        #expect(store.state.peers.joinProgress == .joined)
    }

    @Test func `a newcomer does not redeem an invite whose author is not an admin`() throws {
        let store = try greeted()
        #expect(show(founding.facts(2) + [invite(by: 1)], to: store).isEmpty)
        #expect(store.state.peers.joinProgress == .searching)
    }

    @Test func `a newcomer does not redeem an invite that has expired by its own clock`() throws {
        let store = try greeted()
        let late = invite(expires: .milliseconds(999))
        #expect(show([founding.facts(1)[0], late], to: store) == [.refused(.inviteExpired)])
        guard case .met(let rejection?) = store.state.peers.joinProgress else {
            throw CancellationError()
        }
        #expect(rejection.refusal == .inviteExpired && rejection.clockLead == .seconds(0))
        said(by: store, on: .tick, after: .seconds(3))
        #expect(store.state.peers.joinProgress == .refused(.inviteExpired, rejection))
    }

    @Test
    func `a newcomer refuses the newsroom key until it has the removals named in its invite`()
        throws
    {
        let store = try greeted()
        let removal = removal(of: 1)
        let invite = invite(removals: [removal.id])
        #expect(!show([founding.facts(1)[0], invite], to: store).isEmpty)
        let key = Action.message(link, .newsroomKey(founding.newsroomKey))
        #expect(said(by: store, on: key) == [.refused(.factsMissing)])
        #expect(store.state.membership.keyring.newsroomKey == nil)
        // Another member delivers the removal.
        let other = founding.identities[2].member
        let second = LinkID(2)
        store.dispatch(
            TimedAction(
                at: time,
                .linkUp(second, other, Endpoint(host: "10.0.0.3", port: 7_947), isDialled: true)))
        let tag = founding.tag(from: other, to: newcomer.member)
        let hello = Hello(
            tag: tag, instance: Instance(start: LamportStamp(clamping: 1), nonce: 1),
            lamport: .zero, factsDigest: .zero, port: 7_947, digestHint: 0)
        for message: Newsroom.Message in [
            .hello(hello), .facts(founding.facts(3) + [removal]),
            .newsroomKey(founding.newsroomKey),
        ] {
            store.dispatch(TimedAction(at: time, .message(second, message)))
        }
        #expect(store.state.peers.joinProgress == .joined)
        #expect(store.state.roster.removed.keys.contains(founding.identities[1].member))
    }
}

extension WallTime {
    fileprivate static func milliseconds(_ count: Int64) -> WallTime {
        WallTime(millisecondsSinceEpoch: count)
    }
}
