import Newsroom
import Replication
import Wire

@testable import Simulator

/// Generates random transactions with all kinds of records. It uses few articles, terms and times,
/// so that the records overlap.
final class RecordDraw {
    let founded = TestNewsroom.quorum
    private var random: SplitMix64
    private let articles: [ArticleID]
    private let facts: [Fact]
    private var versions: UInt64 = 0

    init(seed: UInt64) {
        random = SplitMix64(seed: seed)
        articles = ["a", "b", "e\u{301}", "\u{e9}"].compactMap { try? ArticleID($0) }
        facts = founded.facts(TestNewsroom.most)
    }

    func transaction() -> [Record] {
        let count = Int.random(in: 0...6, using: &random)
        return (0..<count).map { _ in record() }
    }

    private func record() -> Record {
        switch Int.random(in: 0..<43, using: &random) {
        case 0: .ceiling(stamp())
        case 1: .alive(time())
        case 2: .fact(facts[number(facts.count)])
        case 3, 4: .ownClaim(claim(by: 0), written: time())
        case 5: .forgetOwnClaim(article())
        // Most terms have a single claim. Otherwise most transactions would break a promise.
        case 6...10: promise(isFaithful: number(60) > 0)
        case 11, 12: .notice(notice(stamp: UInt64(1 + number(30)), at: day()))
        case 13, 14: .noticeSeen(id(stamp: UInt64(1 + number(30))))
        case 15 where number(4) == 0:
            .forgetPeer(Endpoint(host: "10.0.0.\(number(4))", port: UInt16(number(3))))
        case 15: .peer(member(), Endpoint(host: "10.0.0.\(number(4))", port: UInt16(number(3))))
        case 16: .newsroomKey(NewsroomKey(generation: UInt32(number(9)), secret: member().key))
        case 17: .ownAction(action(stamp: UInt64(1 + number(90))))
        case 18: number(9) == 0 ? .forgetOwnActions(through: stamp()) : .alive(time())
        case 19, 20: .claimOwners(article(), owners())
        case 21, 22: .ownWish(wait())
        case 23: .forgetOwnWish(article())
        case 24: .ownAnswer(answer())
        case 25: .forgetOwnAnswer(article(), member())
        case 26: .answerHeard(heard())
        case 27: .answerSeen(stamp())
        case 28: .factSeen(facts[number(facts.count)].id)
        case 29: .forgotten(stamp())
        case 32: .adminHeard(time())
        case 33:
            number(2) == 0
                ? .inherited
                : .away(number(3) == 0 ? nil : Away(note: article().text, since: time()))
        case 35...: .memory(memoryRecord())
        case 30: .forgetPromises(article())
        // A database does not open without the first fact.
        case 31: .forgetFact(facts[1 + number(facts.count - 1)].id)
        default: .ownDevices(Set((0..<number(4)).map { _ in member() }).sorted())
        }
    }

    private func memoryRecord() -> MemoryRecord {
        switch number(14) {
        case 0...2: .peerEntries((0..<number(3)).map { _ in entry() })
        case 3: .forgetPeerEntries(member())
        case 4: .lastSeen(LastSeen(member: member(), at: time(), hasLeft: number(2) == 0))
        case 5:
            .knownNetworks(
                (0..<number(3)).map { _ in NetworkID(subnet: name(), gateway: name()) })
        case 6:
            .departure(
                Absence(
                    colleaguesPresent: number(2) == 0,
                    unverified: Set((0..<number(3)).map { _ in article() })))
        case 7, 8: .save(save(), evidence: entry().payload.statement)
        case 9: .forgetSave(article(), id(stamp: UInt64(1 + number(2))))
        case 10: .forkSeen(article(), id(stamp: UInt64(1 + number(2))))
        case 11:
            .candidateNetworks(
                (0..<number(3)).map { _ in
                    CandidateNetwork(
                        network: NetworkID(subnet: name(), gateway: name()),
                        connected: .seconds(Int64(number(9_000))))
                })
        case 12: .fork(RevisionFork(own: save(), other: save()))
        default: .savesImported
        }
    }

    func entry() -> NewsroomEntry {
        let place = 1 + number(2)
        let claim = claim(by: place)
        versions += 1
        return Signer(identity: founded.identities[place], newsroom: founded.newsroom).sign(
            .claim(claim), key: .claim(claim.article), instance: Instance(start: .zero, nonce: 1),
            version: Version(versions), lamport: claim.id.lamport, census: Census())
    }

    private func save() -> Save {
        let position = Revision.Position(
            term: Term(clamping: UInt64(1 + number(9))),
            lamport: LamportStamp(clamping: UInt64(1 + number(2))))
        let base = Revision.Base(name: name(), lamport: number(2) == 0 ? nil : stamp())
        let revision = Revision(
            name: name(), member: founded.identities[0].member, at: time(), position: position,
            base: number(3) == 0 ? nil : base)
        return Save(article: article(), revision: revision, reporter: member(), learned: time())
    }

    private func name() -> Text { (try? Text("name \(number(9))", limit: 9)) ?? articles[0].text }

    private func promise(isFaithful: Bool) -> Record {
        let term = UInt64(1 + number(60))
        let place = isFaithful ? Int(term % 7) % 4 : number(4)
        return .promise(
            article(), Term(clamping: term),
            StampID(
                lamport: LamportStamp(clamping: term), member: founded.identities[place].member))
    }

    func notice(stamp: UInt64, at milliseconds: Int64) -> Notice {
        Notice(
            claim: id(stamp: stamp), article: articles[Int(stamp) % articles.count],
            winner: number(5) == 0 ? nil : claim(by: 1),
            reason: [
                .tie, .takenOver, .away, .outvoted, .expired, .unanswered, .continued, .unwritten,
                .undone, .removed, .ended,
            ][number(10)],
            at: WallTime(millisecondsSinceEpoch: milliseconds))
    }

    func action(stamp: UInt64) -> ApplicationAction {
        let type = try? Text("type \(number(5))", limit: NewsroomLimits.actionTypeBytes)
        return ApplicationAction(
            id: StampID(
                lamport: LamportStamp(clamping: stamp), member: founded.identities[0].member),
            type: type ?? articles[0].text, payload: Array(repeating: 7, count: number(9)),
            emitted: time())
    }

    private func claim(by place: Int) -> Claim {
        let claimant = founded.identities[place].member
        let lamport = LamportStamp(clamping: UInt64(1 + number(1_000)))
        var claim = Claim(
            article: article(), id: StampID(lamport: lamport, member: claimant),
            term: Term(clamping: UInt64(1 + number(9))),
            supersedes: (0..<number(3)).map { _ in id(stamp: UInt64(1 + number(30))) },
            status: number(2) == 0 ? .held : .released,
            metadata: ClaimMetadata(
                note: try? Text("note \(number(9))", limit: NewsroomLimits.noteBytes)),
            since: time())
        if !claim.isHeld && number(2) == 0 {
            claim.offer = Offer(to: member(), waitID: number(2) == 0 ? nil : stamp())
        }
        claim.isEstablished = number(2) == 0
        guard number(2) == 0 else { return claim }
        var certified = claim
        certified.certificate = Certificate(
            [ack(of: claim, by: 0), ack(of: claim, by: 1)].sorted { $0.member < $1.member })
        return certified
    }

    private func wait() -> Wait {
        let waitRequest = WaitEntry(
            article: article(), lamport: stamp(), member: founded.identities[0].member,
            metadata: ClaimMetadata(
                note: try? Text("note \(number(9))", limit: NewsroomLimits.noteBytes)))
        return Wait(
            entry: waitRequest, session: number(3) == 0 ? nil : session(),
            isLasting: number(2) == 0,
            deadline: number(2) == 0 ? nil : time(), askDeadline: number(2) == 0 ? nil : time())
    }

    private func heard() -> ReceivedAnswer {
        let answer = answer()
        let own = Answer(
            article: answer.article, asker: founded.identities[0].member, ask: answer.ask,
            word: answer.word, message: answer.message)
        return ReceivedAnswer(answer: own, by: member(), at: time())
    }

    private func answer() -> Answer {
        Answer(
            article: article(), asker: member(), ask: stamp(),
            word: [.declined, .busy, .later(.seconds(60))][number(3)],
            message: try? Text("word \(number(9))", limit: NewsroomLimits.messageBytes))
    }

    private func ack(of claim: Claim, by place: Int) -> Ack {
        let voter = founded.identities[place]
        return Signer(
            identity: voter, newsroom: founded.newsroom,
            signature: { KeyedHash().signature(over: $0, by: voter.member) },
            opening: { KeyedHash().open($0, context: $1) }
        ).signAck(
            article: claim.article, term: claim.term, claim: claim.id, rosterDigest: .zero,
            rosterSize: 3)
    }

    private func id(stamp: UInt64) -> StampID {
        StampID(lamport: LamportStamp(clamping: stamp), member: founded.identities[0].member)
    }

    private func session() -> SessionID {
        SessionID(high: UInt64(number(3)), low: .max - UInt64(number(3)))
    }

    private func owners() -> ClaimOwners {
        let sessions = Set((0..<number(4)).map { _ in session() }).sorted()
        return ClaimOwners(isLasting: number(2) == 0, sessions: sessions)
    }

    private func article() -> ArticleID { articles[number(articles.count)] }
    private func member() -> MemberID { founded.identities[number(5)].member }
    private func stamp() -> LamportStamp { LamportStamp(clamping: UInt64(1 + number(60))) }

    /// Returns a time that may cause older notices to be deleted.
    private func time() -> WallTime { WallTime(millisecondsSinceEpoch: day()) }
    private func day() -> Int64 { Int64(number(100)) * 86_400_000 }

    private func number(_ count: Int) -> Int { Int.random(in: 0..<count, using: &random) }
}
