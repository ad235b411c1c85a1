import Newsroom
import Redux
import Replication
import Testing
import Wire

/// What a node sends on incoming and outgoing links during the handshake.
@Suite struct GreetingTests {
    private let founding = Founding.shared
    private let store: Store<NewsroomReducer>
    private let link = LinkID(1)
    private let time = Time(monotonic: Moment(milliseconds: 0), wall: .unknown)

    /// The founder of a newsroom of three.
    init() {
        store = founding.store(of: founding.identities[0], at: time)
        var boot = Boot(
            member: founding.identities[0].member, newsroom: founding.newsroom,
            facts: founding.facts(3))
        boot.newsroomKey = founding.newsroomKey
        store.settle(.started(boot), at: time)
    }

    private func said(on action: Action) -> [Message] {
        store.settle(action, at: time).compactMap { effect in
            if case .send(let message, to: [link]) = effect { message } else { nil }
        }
    }

    private func linkUp(_ other: Int, isDialled: Bool) -> [Message] {
        let endpoint = Endpoint(host: "10.0.0.2", port: 7_947)
        let member = founding.identities[other].member
        return said(on: .linkUp(link, member, endpoint, isDialled: isDialled))
    }

    private func greet(as other: Int, tag: Bytes32? = nil) -> [Message] {
        let hello = Hello(
            tag: tag
                ?? founding.tag(from: founding.identities[other].member, to: store.state.member),
            instance: Instance(start: LamportStamp(clamping: 1), nonce: 1), lamport: .zero,
            factsDigest: .zero, port: 7_947, digestHint: 0)
        return said(on: .message(link, .hello(hello)))
    }

    private func isGreeting(_ messages: [Message]) -> Bool {
        if messages.count == 1, case .hello = messages[0] { true } else { false }
    }

    @Test func `a stranger that dials with the wrong newsroom tag gets only a refusal`() {
        #expect(linkUp(5, isDialled: false).isEmpty)
        #expect(greet(as: 5, tag: .zero) == [.refused(.otherNewsroom)])
    }

    @Test func `a stranger without an invite is refused and receives no member's name`() {
        #expect(linkUp(5, isDialled: false).isEmpty)
        #expect(isGreeting(greet(as: 5)))
        let genesis = founding.facts(1)
        #expect(said(on: .message(link, .facts(genesis))) == [.refused(.notAMember)])
    }

    @Test func `a newcomer with an invite is admitted and receives the newsroom key`() throws {
        #expect(linkUp(5, isDialled: false).isEmpty)
        #expect(isGreeting(greet(as: 5)))
        let brought = founding.facts(6).suffix(3).prefix(2)
        let answers = said(on: .message(link, .facts(Array(brought))))
        #expect(store.state.roster.members[founding.identities[5].member]?.isProvisional == false)
        #expect(answers.first == .facts(store.state.facts.credential(of: store.state.member)))
        #expect(answers.contains(.newsroomKey(founding.newsroomKey)))
    }

    @Test func `a dialled peer that answers with the wrong newsroom tag is refused`() {
        #expect(isGreeting(linkUp(5, isDialled: true)))
        #expect(greet(as: 5, tag: .zero) == [.refused(.otherNewsroom)])
    }

    @Test func `a dialled peer with the right newsroom tag receives proof of membership`() {
        #expect(isGreeting(linkUp(5, isDialled: true)))
        #expect(
            greet(as: 5) == [.facts(store.state.facts.credential(of: store.state.member))])
    }

    @Test func `a known member that dials receives a hello at once`() {
        #expect(isGreeting(linkUp(1, isDialled: false)))
    }
}
