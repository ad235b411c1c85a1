import Newsroom
import Redux
import Replication
import TestSupport
import Testing
import Wire

/// The durability of promises under `quorum`.
@Suite struct QuorumDurabilityTests {
    private let store: Store<NewsroomReducer>
    private let article: ArticleID
    private let founding = Founding.quorum
    private let instance = Instance(start: LamportStamp(clamping: 1), nonce: 1)

    init() throws {
        let identity = founding.identities[0]
        store = founding.store(of: identity, at: QuorumDurabilityTests.time(0))
        article = try ArticleID("front-page")
        start(promises: [:])
    }

    private static func time(_ milliseconds: Int64) -> Time {
        Time(monotonic: Moment(milliseconds: milliseconds), wall: .unknown)
    }

    private func start(promises: [Term: StampID]) {
        var boot = Boot(
            member: founding.identities[0].member, newsroom: founding.newsroom,
            facts: founding.facts(4))
        boot.promises = [article: promises]
        store.settle(.started(boot), at: QuorumDurabilityTests.time(0))
    }

    /// Reports the outcome of the writes among these effects.
    @discardableResult
    private func told(
        _ effects: [Effect], isWritten: Bool = true, at milliseconds: Int64
    ) throws -> [Effect] {
        dispatch(try #require(effects.outcome(isWritten: isWritten)), at: milliseconds)
    }

    @discardableResult
    private func dispatch(_ action: Action, at milliseconds: Int64) -> [Effect] {
        store.dispatch(TimedAction(at: QuorumDurabilityTests.time(milliseconds), action))
    }

    private func claim(by index: Int, term: UInt64, at stamp: UInt64) -> Claim {
        Claim(
            article: article,
            id: StampID(
                lamport: LamportStamp(clamping: stamp),
                member: founding.identities[index].member),
            term: Term(clamping: term))
    }

    /// Returns a member's first entries: its presence, then a claim.
    private func words(_ claim: Claim, by index: Int, version: UInt64 = 2) -> Message {
        let signer = Signer(identity: founding.identities[index], newsroom: founding.newsroom)
        let presence = signer.sign(
            .presence(Presence(base: Version(1))), key: .presence, instance: instance,
            version: Version(1), lamport: LamportStamp(clamping: 2))
        let entry = signer.sign(
            .claim(claim), key: .claim(article), instance: instance, version: Version(version),
            lamport: claim.id.lamport)
        return .entries([presence, entry])
    }

    private func hear(_ message: Message, at milliseconds: Int64) -> [Effect] {
        dispatch(
            .datagram(message, from: Endpoint(host: "192.0.2.1", port: 1)), at: milliseconds)
    }

    private func said(_ effects: [Effect]) -> [Message] {
        effects.compactMap { if case .multicast(let message) = $0 { message } else { nil } }
    }

    private func acks(_ effects: [Effect]) -> [StampID] {
        said(effects).flatMap { message -> [StampID] in
            if case .acks(let acks) = message { acks.map(\.claim) } else { [] }
        }
    }

    private func refusal(_ effects: [Effect]) -> AckRefusal? {
        said(effects).lazy.compactMap { message -> AckRefusal? in
            if case .ackRefusal(let refusal) = message { refusal } else { nil }
        }.first
    }

    @Test func `an ack is sent only after its promise is on disk`() throws {
        let claim = claim(by: 1, term: 1, at: 9)
        let heard = hear(words(claim, by: 1), at: 10)
        #expect(heard.records.first == .promise(article, claim.term, claim.id))
        #expect(acks(heard).isEmpty)
        // Rewriting the claim requests acks again, but the promise is not durable yet.
        #expect(acks(hear(words(claim, by: 1, version: 3), at: 20)).isEmpty)
        #expect(acks(try told(heard, at: 30)) == [claim.id])
        #expect(acks(hear(words(claim, by: 1, version: 4), at: 40)) == [claim.id])
    }

    @Test
    func `a promise whose write failed blocks rivals, and its ack waits for the retry`() throws {
        let claim = claim(by: 1, term: 1, at: 9)
        let heard = hear(words(claim, by: 1), at: 10)
        #expect(acks(try told(heard, isWritten: false, at: 20)).isEmpty)
        let rival = hear(words(self.claim(by: 2, term: 1, at: 8), by: 2), at: 30)
        #expect(rival.records.isEmpty)
        #expect(refusal(rival)?.conflicts.claims == [claim.id])
        #expect(acks(hear(words(claim, by: 1, version: 3), at: 40)).isEmpty)
        let again = dispatch(.tick, at: 1_500)
        #expect(acks(again).isEmpty)
        #expect(acks(try told(again, at: 1_510)) == [claim.id])
    }

    /// A certificate states the number of voters once, so with such an ack only the claimant would
    /// see a majority.
    @Test func `an ack with the wrong number of voters is left out of the certificate`() throws {
        let command = Newsroom.Command.claim(article, ClaimDetails(), offline: true)
        store.settle(.command(RequestID(1), command), at: Self.time(10))
        let claim = try #require(store.state.locking.claims.pending(of: article).first).claim
        let voters = try #require(store.state.facts.voters.current)
        func hearAck(of index: Int, size: Int) {
            let signer = Signer(identity: founding.identities[index], newsroom: founding.newsroom)
            let ack = signer.signAck(
                article: article, term: claim.term, claim: claim.id,
                rosterDigest: voters.id.digest, rosterSize: size)
            _ = hear(.acks([ack]), at: 20)
        }
        hearAck(of: 1, size: 1_000)
        hearAck(of: 2, size: 4)
        #expect(store.state.locking.claims.lock(of: article) == nil)
        hearAck(of: 3, size: 4)
        let acks = store.state.locking.claims.lock(of: article)?.claim.certificate?.acks
        #expect(acks?.map(\.rosterSize) == [4, 4, 4])
    }

    @Test(.long)
    func `a sync of a thousand claims causes one write and one message of acks`() throws {
        let signer = Signer(identity: founding.identities[1], newsroom: founding.newsroom)
        let count = 1_000
        var entries: [NewsroomEntry] = []
        for number in 1...count {
            let stamp = LamportStamp(clamping: UInt64(number) + 9)
            let claim = Claim(
                article: try ArticleID("article-\(number)"),
                id: StampID(lamport: stamp, member: founding.identities[1].member),
                term: Term(clamping: 1))
            entries.append(
                signer.sign(
                    .claim(claim), key: .claim(claim.article), instance: instance,
                    version: Version(UInt64(number)), lamport: stamp))
        }
        entries.append(
            signer.sign(
                .presence(Presence(base: Version(UInt64(count) + 1))), key: .presence,
                instance: instance, version: Version(UInt64(count) + 1),
                lamport: LamportStamp(clamping: 3_000)))
        let heard = hear(.entries(entries), at: 10)
        #expect(heard.records.count { if case .promise = $0 { true } else { false } } == count)
        #expect(heard.count { if case .write = $0 { true } else { false } } == 1)
        let messages = said(try told(heard, at: 20)).filter {
            if case .acks = $0 { true } else { false }
        }
        #expect(messages.count == 1)
    }

    @Test
    func `a refusal to acknowledge carries the blocking claim, its term and the clock`() throws {
        let first = claim(by: 1, term: 3, at: 90)
        try told(hear(words(first, by: 1), at: 10), at: 20)
        let late = hear(words(claim(by: 2, term: 2, at: 50), by: 2), at: 30)
        let refused = try #require(refusal(late))
        #expect(refused.conflicts == VoteConflicts(claims: [first.id], isOutranked: true))
        #expect(refused.term == first.term)
        #expect(refused.lamport >= first.id.lamport)
        #expect(refused.entries.map(\.member) == [first.member])
    }

    @Test func `a restarted member keeps a stored promise without knowing its claim`() {
        let promised = claim(by: 1, term: 3, at: 9_000_000)
        start(promises: [promised.term: promised.id])
        let rival = hear(words(claim(by: 2, term: 4, at: 9_000_001), by: 2), at: 10)
        #expect(
            refusal(rival)?.conflicts == VoteConflicts(claims: [promised.id], isOutranked: false))
        dispatch(
            .command(RequestID(1), .claim(article, ClaimDetails(), offline: true)), at: 20)
        dispatch(
            .command(RequestID(2), .take(article, ClaimDetails(), offline: true)), at: 20)
        let mine = store.state.locking.claims.pending(of: article).first {
            $0.claim.member == store.state.member
        }
        #expect(mine.map { $0.claim.id.lamport > promised.id.lamport } ?? false)
        #expect(mine.map { $0.claim.term > promised.term } ?? false)
    }

    @Test func `a promise to a claim that has not ended is kept despite many later terms`() throws {
        let first = claim(by: 1, term: 1, at: 5)
        _ = hear(words(first, by: 1), at: 10)
        for number in 2...60 as ClosedRange<UInt64> {
            let later = Claim(
                article: article,
                id: StampID(
                    lamport: LamportStamp(clamping: 10 + number),
                    member: founding.identities[2].member),
                term: Term(clamping: number), supersedes: [first.id])
            _ = hear(words(later, by: 2, version: number), at: 10)
            #expect(store.state.locking.claims.promises[article]?[later.term] == later.id)
        }
        #expect(store.state.locking.claims.promises[article]?[first.term] == first.id)
        #expect(
            store.state.locking.claims.promises[article]?.count
                == NewsroomLimits.promisedTerms)
        let unnamed = claim(by: 3, term: 99, at: 99)
        let conflicts = try #require(refusal(hear(words(unnamed, by: 3), at: 20))).conflicts
        #expect(conflicts.claims.contains(first.id))
    }

    @Test func `a member sends its claim only after it is on disk`() throws {
        greet()
        let staked = dispatch(
            .command(RequestID(1), .claim(article, ClaimDetails(), offline: false)), at: 10)
        #expect(entries(said(staked)).isEmpty)
        #expect(ownVersions(askedAt: 20) == [])
        let written = try told(staked, at: 30)
        #expect(entries(said(written)).map(\.version) == [Version(2)])
        #expect(ownVersions(askedAt: 40) == [Version(2)])
    }

    @Test func `a claim whose write failed is withheld from peers until a retry succeeds`() throws {
        greet()
        let staked = dispatch(
            .command(RequestID(1), .claim(article, ClaimDetails(), offline: false)), at: 10)
        #expect(entries(said(try told(staked, isWritten: false, at: 20))).isEmpty)
        #expect(ownVersions(askedAt: 30) == [])
        try told(dispatch(.tick, at: 1_100), at: 1_110)
        #expect(!ownVersions(askedAt: 1_200).isEmpty)
    }

    @Test func `a voter sends no ack until its own claims are on disk`() throws {
        let staked = dispatch(
            .command(RequestID(1), .claim(try ArticleID("sport"), ClaimDetails(), offline: false)),
            at: 10)
        try told(staked, isWritten: false, at: 20)
        let claim = claim(by: 1, term: 1, at: 9)
        #expect(acks(hear(words(claim, by: 1), at: 30)).isEmpty)
        let again = dispatch(.tick, at: 1_500)
        #expect(acks(try told(again, at: 1_510)).contains(claim.id))
    }

    private func greet() {
        let other = founding.identities[1].member
        _ = dispatch(
            .linkUp(LinkID(1), other, Endpoint(host: "192.0.2.1", port: 1), isDialled: true), at: 1)
        _ = dispatch(
            .message(
                LinkID(1),
                .hello(
                    Hello(
                        tag: founding.tag(from: other, to: store.state.member),
                        instance: instance, lamport: .zero,
                        factsDigest: store.state.facts.digest, port: 1, digestHint: 0))), at: 2)
    }

    private func entries(_ messages: [Message]) -> [NewsroomEntry] {
        messages.flatMap { message -> [NewsroomEntry] in
            if case .entries(let entries) = message { entries } else { [] }
        }
    }

    /// Returns the versions of this member's entries, after the first batch, that a peer with no
    /// entries receives.
    private func ownVersions(askedAt milliseconds: Int64) -> [Version] {
        (ownDelta(askedAt: milliseconds)?.entries ?? []).map(\.version).filter { $0 > Version(1) }
    }

    private func ownDelta(askedAt milliseconds: Int64) -> NewsroomDelta? {
        dispatch(
            .message(LinkID(1), .digest(Digest(), factsDigest: store.state.facts.digest)),
            at: milliseconds
        ).flatMap { effect -> [NewsroomDelta] in
            guard case .send(.deltas(let deltas), _) = effect else { return [] }
            return deltas.filter { $0.member == store.state.member }
        }.first
    }
}
