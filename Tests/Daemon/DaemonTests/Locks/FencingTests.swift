import BylineClient
import TestSupport
import Testing
import Vocabulary

/// The minimal CMS of Fencing.md. Claims on two sides of a partition may have the same token.
private final class FencedStore {
    private var last: Lock?

    /// Returns whether it accepts a save, and remembers the token if so.
    func save(under lock: Lock) -> Bool {
        if let last, lock.token <= last.token, lock.claim != last.claim { return false }
        last = lock
        return true
    }
}

@Suite(.long) struct FencingTests {
    private let store = FencedStore()

    @Test(arguments: [LockPolicy.advisory, .quorum])
    func `a fenced store never loses a newer text to a stale or cut-off holder`(policy: LockPolicy)
        async throws
    {
        let office = try await TestOffice("Ada", "Grace", "Linus", policy: policy)
        let ada = office.ada
        let grace = office.grace
        let linus = office.linus
        let old = try await ada.hold("story")
        let check = "check story --token \(old.token) --claim \(old.claim)"
        #expect(try await office.values { try await $0.check(under: old) } == [.current])
        for command in [check, "check story"] { try await ada.byline(command) }
        try await grace.byline("check story", exits: 3)
        #expect(store.save(under: old))

        await office.cut([ada], from: [grace, linus])
        await office.advance(by: .seconds(8))
        try await ada.byline(check, exits: 6)
        #expect(try await ada.lock(of: "story")?.state == .unverified)
        #expect(ada.events(.unverified).count == 1)
        #expect(try await grace.claim("story").outcome == .refused)

        await office.advance(by: .seconds(14))
        #expect(try await grace.lock(of: "story")?.state == .orphaned)
        try await linus.byline(check, exits: 3)
        let new = try await grace.hold("story")
        #expect(try await grace.check(under: new) == .current)
        #expect(new.token > old.token && store.save(under: new) && !store.save(under: old))
        #expect(try await ada.check(under: old) == .unverified)

        await office.heal()
        try await office.agree(within: .seconds(8))
        #expect(ada.events(.lost).count == 1)
        let late = try await ada.byline(
            "check story --claim \(old.claim) --json", exits: 3,
            saying: "Grace holds story. For scripts, the lock's token is")
        #expect(late.contains(#""outcome":"stale""#))
        #expect(try await ada.check(under: old) == .stale)
        // Under `advisory`, the holder may answer a competing claim with a higher token.
        let last = try await office.agree(that: "Grace", holds: "story")
        #expect(try await office.values { try await $0.check(under: last) } == [.current])
        #expect(last.token >= new.token && store.save(under: last))
    }

    @Test func `of two holders across a partition, the isolated one cannot save`() async throws {
        let office = try await TestOffice("Ada", "Grace", "Linus")
        let ada = office.ada
        let grace = office.grace
        let linus = office.linus
        await office.cut([ada], from: [grace, linus])
        let isolated = try await ada.hold("story")
        let rival = try await grace.hold("story")
        #expect(try await grace.check(under: rival) == .current)
        #expect(store.save(under: rival))
        await office.advance(by: .seconds(8))
        #expect(try await ada.check(under: isolated) == .unverified)
        await office.heal()
        try await office.agree(within: .seconds(8))
        let last = try await office.agree(that: "Grace", holds: "story")
        #expect(last.claim != rival.claim && last.token > isolated.token)
        #expect(try await ada.check(under: isolated) == .stale)
        #expect(try await grace.check(under: last) == .current)
        #expect(store.save(under: last) && !store.save(under: isolated))
    }

    @Test func `a restarted holder's lock is unverified until she reaches a peer`() async throws {
        let office = try await TestOffice("Ada", "Grace")
        let ada = office.ada
        let grace = office.grace
        let lock = try await ada.hold("story")
        await ada.crash()
        await office.cut([ada], from: [grace])
        try await ada.start()
        #expect(try await ada.check(under: lock) == .unverified)
        await office.heal()
        try await office.advance(until: "she may save again", within: .seconds(8)) {
            try await ada.check(under: lock) == .current
        }
        #expect(try await ada.release("story").outcome == .released)
        try await ada.byline("check story --token \(lock.token) --claim \(lock.claim)", exits: 3)
        try await ada.byline("check story --token -1", exits: 64)
    }

    @Test(arguments: [
        ("", #"{"base": "1"}"#, 400), ("", #"{"byline_base": "1"}"#, 400),
        ("", #"{"revison": "1"}"#, 400), ("?revision=1", "{}", 400),
        ("", #"{"revision": "1"}"#, 409), ("", #"{"revision": ""}"#, 409),
        ("", #"{"revision": null, "base": null}"#, 200),
        ("", #"{"revision": "2", "form": "f", "sequence": 3, "signal": {}, "agent": "a"}"#, 200),
        ("", #"{"revision": "2", "form": "f", "sequence": "3"}"#, 200),
    ])
    func `a check refuses a revision that it would not compare`(
        query: String, body: String, status: Int
    ) async throws {
        let (ada, _) = try await TestOffice.pair()
        try await ada.hold("story")
        for revision in ["1", "2"] { try await ada.saved("story") { $0.revision = revision } }
        let answer = try await ada.http("POST /v1/locks/story/check" + query, body: body)
        #expect(answer.hasPrefix("HTTP/1.1 \(status) "), "\(answer)")
    }

    @Test func `an empty revision is current only until the first save, also while she is alone`()
        async throws
    {
        let ada = try await TestOffice("Ada").ada
        try await ada.hold("-photo.md")
        try await ada.byline("check --revision '' -- -photo.md")
        try await ada.saved("-photo.md") { $0.revision = "1" }
        try await ada.byline("check --revision '' -- -photo.md", exits: 3, saying: "is empty")
    }
}
