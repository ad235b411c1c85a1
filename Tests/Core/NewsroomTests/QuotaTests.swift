import Redux
import Replication
import TestSupport
import Testing
import Wire

@testable import Newsroom
@testable import NewsroomClaims
@testable import NewsroomLocking
@testable import NewsroomLog
@testable import NewsroomValues

/// One member's use of a daemon's resources is limited, and does not reduce other members' quotas.
@Suite struct QuotaTests {
    private let store: Store<NewsroomReducer>
    private let ada = Founding.shared.identities[0]
    private let grace = Founding.shared.identities[1]
    private let linus = Founding.shared.identities[2]

    init() {
        store = Founding.shared.startedStore(of: ada, at: QuotaTests.time(0))
    }

    private static func time(_ milliseconds: Int64) -> Time {
        Time(monotonic: Moment(milliseconds: milliseconds), wall: .unknown)
    }

    /// Returns the entries of a member's instance: its presence, then claims of distinct articles.
    private func run(
        _ number: UInt64, of other: Wire.Identity, claims count: Int
    ) throws -> [NewsroomEntry] {
        let instance = Instance(start: LamportStamp(clamping: number), nonce: number)
        let stamp = LamportStamp(clamping: number + 1)
        func entry(_ body: EntryBody, _ key: EntryKey, _ place: Int) -> NewsroomEntry {
            let version = UInt64(place)
            // The store receives only verified entries, so the signature does not matter.
            return NewsroomEntry(
                member: other.member, instance: instance, version: Version(version),
                lamport: stamp, key: key,
                payload: NewsroomPayload(
                    body: body, statement: SignedStatement(content: [], signature: [])),
                census: Census(count: version, sum: version * (version + 1) / 2))
        }
        let base = entry(.presence(Presence(base: Version(1))), .presence, 1)
        return try [base]
            + (0..<count).map { place in
                let article = try ArticleID("run-\(number)-\(place)")
                let claim = Claim(
                    article: article, id: StampID(lamport: stamp, member: other.member),
                    term: Term(clamping: 1), status: .released)
                return entry(.claim(claim), .claim(article), place + 2)
            }
    }

    private func hear(_ entries: [NewsroomEntry], at milliseconds: Int64) {
        store.settle(
            .datagram(.entries(entries), from: Endpoint(host: "10.0.0.2", port: 7947)),
            at: QuotaTests.time(milliseconds))
    }

    /// Returns how many of a member's claims this node knows.
    private func known(of other: Wire.Identity) -> Int {
        store.state.locking.claims.lockTable.contests.values.count {
            $0.contenders[other.member] != nil
        }
    }

    @Test(.long)
    func `one member's flood of entries is throttled without delaying other members`() throws {
        for number in 1...6 as ClosedRange<UInt64> {
            hear(try run(number * 10, of: grace, claims: 8_000), at: Int64(number) * 10)
        }
        #expect(store.state.log.overQuota[.entries] ?? 0 > 20_000)
        #expect(store.state.log.membersOverQuota.map(\.member) == [grace.member])
        hear(try run(100, of: linus, claims: 50), at: 70)
        #expect(known(of: linus) == 50)
        let last = try run(60, of: grace, claims: 8_000)
        #expect(known(of: grace) < 8_000)
        hear(last, at: 31_000)
        #expect(known(of: grace) == 8_000, "its budget has come back")
    }

    @Test func `promises are limited per claimant, and deleting them frees the quota`() throws {
        var promises = Promises()
        func claim(_ number: Int, of other: Wire.Identity) throws -> Claim {
            Claim(
                article: try ArticleID("article-\(number)"),
                id: StampID(lamport: LamportStamp(clamping: 1), member: other.member),
                term: Term(clamping: 1))
        }
        for number in 0..<NewsroomLimits.promisesPerClaimant {
            #expect(promises.hasRoom(forPromiseTo: grace.member))
            promises.add(try claim(number, of: grace))
        }
        #expect(!promises.hasRoom(forPromiseTo: grace.member))
        #expect(promises.hasRoom(forPromiseTo: linus.member))
        _ = promises.forget(outside: LockTable()) { $0.member == grace.member }
        #expect(promises.hasRoom(forPromiseTo: grace.member), "what ended is forgotten")
    }
}
