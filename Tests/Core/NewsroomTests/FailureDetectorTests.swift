import Replication
import Testing
import Wire

@testable import Newsroom
@testable import NewsroomMembership
@testable import NewsroomPeers
@testable import NewsroomValues

@Suite("The failure detector") struct FailureDetectorTests {
    private let members = Founding.shared.identities.prefix(3).map(\.member)
    private let roster = Roster(
        newsroom: Founding.shared.newsroom,
        facts: Dictionary(uniqueKeysWithValues: Founding.shared.facts(3).map { ($0.id, $0) }))
    private let start = Moment(milliseconds: 0)
    private typealias Changes = FailureDetector.Changes

    private func time(_ milliseconds: Int64) -> Time {
        Time(monotonic: start + .milliseconds(milliseconds), wall: .unknown)
    }

    /// Receives the members' beacons at a time given in milliseconds.
    private func hear(
        _ others: MemberID..., at milliseconds: Int64, in detector: inout FailureDetector
    ) -> Changes {
        let now = time(milliseconds)
        return others.reduce(into: Changes()) { changes, other in
            let more = detector.hear(
                other, at: now.monotonic, roster, isAtStake: true, now: now)
            changes.members.formUnion(more.members)
            changes.lapsed.formUnion(more.lapsed)
            changes.affectsAllLocks = changes.affectsAllLocks || more.affectsAllLocks
        }
    }

    private func judge(
        at milliseconds: Int64, in detector: inout FailureDetector
    ) -> Changes {
        detector.updateStatuses(roster, at: time(milliseconds).monotonic)
    }

    @Test("A silent member becomes quiet, then gone, then its locks lapse, until it is heard")
    func silenceIsJudged() {
        var detector = FailureDetector(of: members[0], at: start)
        let silent = Changes(members: [members[1]])
        let first = hear(members[1], members[2], at: 0, in: &detector)
        #expect(first == Changes(members: [members[1], members[2]]))
        var changes: [Int64: Changes] = [:]
        for second in Int64(1)...25 {
            _ = hear(members[2], at: second * 1_000, in: &detector)
            let more = judge(at: second * 1_000, in: &detector)
            if more != Changes() { changes[second] = more }
        }
        // Three beacons are missing after 3 s; 5 s of silence and 15 s of grace make 20.
        #expect(changes == [4: silent, 6: silent, 20: Changes(lapsed: [members[1]])])
        #expect(detector.lapsed == [members[1]])
        let back = hear(members[1], at: 26_000, in: &detector)
        #expect(back == Changes(members: [members[1]], lapsed: [members[1]]))
    }

    @Test("A node that hears nobody is cut off, and marks nobody gone until it hears a peer")
    func whoeverHearsNobodyJudgesNobody() {
        var detector = FailureDetector(of: members[0], at: start)
        _ = hear(members[1], members[2], at: 0, in: &detector)
        detector.recordSync()
        #expect(judge(at: 6_000, in: &detector) == Changes(affectsAllLocks: true))
        #expect(judge(at: 60_000, in: &detector) == Changes())
        #expect(detector.hearsNobody && detector.lapsed.isEmpty)
        let back = hear(members[1], at: 61_000, in: &detector)
        #expect(back == Changes(members: [members[1]], affectsAllLocks: true))
        #expect(!detector.hearsNobody)
        #expect(!detector.isVerified, "somebody may have claimed what is at stake")
    }

    @Test("The last member in the office keeps working, unless its network changes")
    func theLastOneWorksOn() {
        var detector = FailureDetector(of: members[0], at: start)
        _ = hear(members[1], members[2], at: 0, in: &detector)
        for other in members.dropFirst() {
            let changes = detector.markDown(of: other, roster, saysGoodbye: true, at: start)
            #expect(changes == Changes(members: [other]))
        }
        #expect(judge(at: 10_000, in: &detector) == Changes())
        #expect(detector.isVerified && !detector.hearsNobody)
        let moved = detector.changeNetwork(roster, at: time(11_000).monotonic)
        #expect(moved == Changes(affectsAllLocks: true))
        #expect(detector.hearsNobody)
    }

    @Test("A late beacon is requested over its member's own link, then over any link")
    func lateBeaconsAreAskedFor() {
        var detector = FailureDetector(of: members[0], at: start)
        var random = SplitMix64(seed: 1)
        var links = LinkTable()
        let endpoint = Endpoint(host: "10.0.0.1", port: 7_947)
        let link = LinkID(1)
        links.open(
            link, Link(member: members[1], endpoint: endpoint, isDialled: false, since: start))
        links.hear(
            Hello(
                tag: .zero, instance: .lowest, lamport: .zero,
                factsDigest: .zero, port: endpoint.port, digestHint: 0), on: link)
        _ = links.greet(link, at: start)
        _ = hear(members[1], members[2], at: 0, in: &detector)
        func requests(at milliseconds: Int64) -> [Effect] {
            detector.requests(
                over: links, roster, at: time(milliseconds).monotonic, using: &random)
        }
        #expect(requests(at: 1_500) == [])
        let late = members.dropFirst().sorted()
        #expect(
            requests(at: 1_501) == [.send(.beaconRequest(late, follows: true), to: [link])])
        #expect(requests(at: 1_502) == [], "they were asked for just now")
    }

    @Test("A duplicate's older instances are relayed once for each counter, and only up to a limit")
    func olderInstancesAreRelayedOnce() {
        var detector = FailureDetector(of: members[0], at: start)
        var newest = Instance(start: .zero, nonce: 100)
        var signatures: UInt8 = 0
        func isRelayed(run: UInt64, counter: UInt64) -> Bool {
            signatures += 1
            let beacon = Beacon(
                member: members[1], instance: Instance(start: .zero, nonce: run), counter: counter,
                lamport: .zero, version: .zero, digestHint: 0, port: 0, isGoodbye: false,
                echoes: [],
                duplicate: DuplicateIdentityReport(
                    run: newest, rank: .lowest, isAlive: true, host: nil),
                wall: .unknown, activity: nil,
                statement: SignedStatement(content: [], signature: [signatures]))
            return detector.classify(beacon, isDirect: false, echoed: nil, roster, at: start)
                == .outdated(isNews: true)
        }
        _ = detector.proveAlive(members[1], newest)
        let relayed = [5, 5, 4, 6].map { isRelayed(run: 1, counter: $0) }
        #expect(relayed == [true, false, false, true])
        let others = (2...50).count { isRelayed(run: $0, counter: 1) }
        #expect(others == NewsroomLimits.duplicateInstances - 1)
        newest = Instance(start: .zero, nonce: 101)
        _ = detector.proveAlive(members[1], newest)
        #expect(isRelayed(run: 50, counter: 2), "a newer instance makes room")
    }

    @Test("A duplicate's address is found even if every beacon arrives over a link first")
    func multicastTellsWhereABeaconComesFrom() throws {
        var detector = FailureDetector(of: members[0], at: start)
        let host = try Text("10.0.0.2", limit: NewsroomLimits.hostBytes)
        let other = try Text("10.0.0.3", limit: NewsroomLimits.hostBytes)
        func beacon(_ run: UInt64) -> Beacon {
            Beacon(
                member: members[1], instance: Instance(start: .zero, nonce: run), counter: 1,
                lamport: .zero, version: .zero, digestHint: 0, port: 0, isGoodbye: false,
                echoes: [],
                duplicate: DuplicateIdentityReport(
                    run: .lowest, rank: .lowest, isAlive: true, host: nil),
                wall: .unknown, activity: nil,
                statement: SignedStatement(content: [], signature: []))
        }
        func take(_ run: UInt64, _ host: Text?, over link: LinkID?) -> Bool {
            detector.take(beacon(run), lead: nil, host: host, over: link, at: start)
        }
        _ = detector.proveAlive(members[1], beacon(1).instance)
        #expect(take(1, nil, over: LinkID(1)) == true)
        #expect(!detector.isStale(beacon(1)))
        #expect(take(1, host, over: nil) == false)
        #expect(take(1, other, over: nil) == false, "a recording played elsewhere")
        #expect(detector.peers[members[1]]?.host == "10.0.0.2")
        #expect(detector.isStale(beacon(1)))
        _ = detector.proveAlive(members[1], beacon(2).instance)
        #expect(detector.peers[members[1]]?.host == nil, "the new run may be the other machine's")
    }
}
