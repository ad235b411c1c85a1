import BylineClient
import Testing

@testable import LocalAPI

/// Tests streams that resume from a reader's last event id.
@Suite(.timeLimit(.minutes(1))) struct ResumptionTests {
    private func event(_ number: Int) -> Event {
        .change(.released, of: "article-\(number)", lock: nil)
    }

    @Test func `a stream resumes from any id within the window, and from none outside it`() throws {
        for count in 0..<40 {
            let hub = EventHub(capacity: 32)
            let reader = hub.subscribe(startingWith: [])
            var ids = [try #require(reader.told()?.id)]
            for number in 0..<count {
                hub.publish(event(number))
                ids.append(try #require(reader.told()?.id))
            }
            for (place, id) in ids.enumerated() {
                guard let again = hub.subscribe(after: id) else {
                    #expect(count - place > 8, "the last eight are kept")
                    continue
                }
                for number in place..<count {
                    let told = again.told()
                    #expect(told?.event == event(number) && told?.id == ids[number + 1])
                }
                let last = again.told()
                #expect(last?.event == nil && last?.id == ids.last)
            }
        }
    }

    @Test func `after events were lost, every stream ends with an overflow and cannot be resumed`()
        throws
    {
        let hub = EventHub()
        let reader = hub.subscribe(startingWith: [])
        let id = try #require(reader.told()?.id)
        hub.resetStreams()
        #expect(reader.told()?.event == .overflow)
        #expect(reader.hasEnded && hub.count == 0)
        #expect(hub.subscribe(after: id) == nil)
    }

    @Test func `a session's stream outlasts a reset, with the events that it has not read`() {
        let hub = EventHub()
        let session = hub.subscribe(startingWith: [], outlastsResets: true)
        _ = session.told()
        hub.publish(event(0))
        hub.resetStreams()
        hub.publish(event(1))
        #expect([session.told()?.event, session.told()?.event] == [event(0), event(1)])
    }

    @Test func `an id from another run, or an invalid id, leads to a new snapshot`() throws {
        let hub = EventHub()
        let other = EventHub().subscribe(startingWith: [])
        let foreign = try #require(other.told()?.id)
        let own = hub.subscribe(startingWith: [])
        let run = try #require(own.told()?.id?.split(separator: "-").first)
        for id in [foreign, "", "-", "1", "x-y-z", "\(run)-1", "\(run)-\(UInt64.max)", "\(run)--1"]
        {
            #expect(hub.subscribe(after: id).map { _ in id } == nil)
        }
    }
}

extension EventHub.Cursor {
    /// Returns the next event, if there is one.
    func told() -> OutgoingEvent? { if case .send(let told) = next() { told } else { nil } }

    var hasEnded: Bool { if case .end = next() { true } else { false } }
}
