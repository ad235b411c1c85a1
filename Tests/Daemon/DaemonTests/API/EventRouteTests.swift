import BylineClient
import TestSupport
import Testing

@testable import LocalAPI

/// Tests a daemon's event stream and its notices.
@Suite(.long, .timeLimit(.minutes(3))) struct EventRouteTests {
    @Test func `a reader that resumes gets each event once, and no snapshot`() async throws {
        let (ada, _) = try await TestOffice.pair()
        func event(_ number: Int) -> Event {
            .change(.released, of: "article-\(number)", lock: nil)
        }
        let hub = try ada.hub
        var first = try await ada.client.events().makeAsyncIterator()
        #expect(try await first.next()?.name == .snapshot)
        #expect(try await first.next()?.name == .caughtUp)
        #expect(first.lastID == nil, "initial events have no id to resume from")
        for number in 0..<5 { hub.publish(event(number)) }
        for number in 0..<2 { #expect(try await first.next() == event(number)) }
        let id = first.lastID
        var second = try await ada.client.events(after: id).makeAsyncIterator()
        for number in 2..<5 { #expect(try await second.next() == event(number)) }
        hub.publish(event(5))
        #expect(try await second.next() == event(5))
        let filter = EventFilter(article: "article-4")
        var third = try await ada.client.events(filter, after: id).makeAsyncIterator()
        #expect(try await third.next() == event(4))
    }

    @Test func `a stream starts with the state, and streaming a loss does not mark it as seen`()
        async throws
    {
        let (ada, grace) = try await TestOffice.pair()
        var stream = try await ada.client.events().filter {
            $0.name == .snapshot || $0.name == .lost
        }.makeAsyncIterator()
        let snapshot = try await stream.next()
        #expect(try await ada.client.locks() == snapshot?.locks)
        #expect(try await ada.client.presence() == snapshot?.presence)
        try await ada.lose("essay", to: grace)
        let loss = try #require(try await stream.next())
        #expect(ada.events(.lost) == [loss])
        #expect(try await ada.client.notices().map(\.notice) == [loss.notice])
    }

    @Test func `only notices that are marked as seen are removed`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        try await ada.lose("essay", "poem", to: grace)
        let notices = try await ada.client.notices()
        #expect(notices.map(\.article) == ["essay", "poem"])
        let poem = try #require(notices.last?.notice)
        #expect(try await ada.client.see([poem, "9" + poem]) == [poem])
        #expect(try await ada.client.see([poem]).isEmpty)
        #expect(try await ada.client.notices().map(\.article) == ["essay"])
    }
}
