import APITestSupport
import BylineClient
import Testing

/// After its stream is interrupted, a watcher receives every change exactly once.
@Suite struct WatchMemoryTests {
    private static let ada = Sample.presence(Sample.ada, editing: [])
    private static let grace = Sample.presence(Sample.grace, editing: [])
    private let mayor = Sample.lock("mayor", Sample.grace)
    private let budget = Sample.lock("budget", Sample.ada)

    private func memory(_ locks: Lock...) -> WatchMemory {
        var memory = WatchMemory()
        let first = Sample.snapshot([Self.ada, Self.grace], locks)
        #expect(memory.news(first) == [first])
        #expect(memory.news(caughtUp).isEmpty)
        return memory
    }

    private let caughtUp = Event(.caughtUp, "your daemon knows the newsroom as it is")

    private func claimed(_ lock: Lock) -> Event {
        .change(.claimed, of: lock.article, lock: lock)
    }

    @Test func `nothing is reported twice if nothing changed`() {
        var memory = memory(mayor, budget)
        let loss = Sample.lost("poem", .expired, "n1")
        let question = Event(.asked, "Grace asks you for budget", of: "budget") {
            $0.by = Sample.grace
        }
        #expect(memory.news(loss) == [loss])
        #expect(memory.news(question) == [question])
        let again = Sample.snapshot([Self.ada, Self.grace], [mayor, budget])
        for event in [again, loss, question, caughtUp] {
            #expect(memory.news(event).isEmpty, "\(event)")
        }
    }

    @Test func `changes during an outage are reported once the daemon has caught up`() {
        var memory = memory(mayor, budget)
        let taken = Sample.lock("budget", Sample.grace)
        let new = Sample.lock("essay", Sample.ada)
        #expect(memory.news(Sample.snapshot([Self.ada], [new, taken])).isEmpty)
        #expect(
            memory.news(caughtUp) == [
                .member(Self.grace, isHere: false), claimed(taken), claimed(new),
                Event.change(.released, of: "mayor", lock: nil),
            ])
        let released = Event.change(.released, of: "essay", lock: nil)
        #expect(memory.news(released) == [released], "later events pass through")
    }

    @Test func `the incomplete snapshot of a restarted daemon does not report false releases`() {
        var memory = memory(mayor, budget)
        #expect(memory.news(Sample.snapshot([Self.ada], [budget])).isEmpty)
        #expect(memory.news(.member(Self.grace, isHere: true)).isEmpty, "she never left")
        #expect(memory.news(claimed(mayor)).isEmpty, "she had it all the time")
        let new = claimed(Sample.lock("essay", Sample.grace))
        #expect(memory.news(new) == [new], "a new change is reported immediately")
        #expect(memory.news(caughtUp).isEmpty)
    }

    @Test func `a take-over is reported by the loss event, and not again from the snapshot`() {
        var memory = memory(budget)
        let taken = Sample.lock("budget", Sample.grace)
        var loss = Sample.lost("budget", .takenOver, "n7")
        loss.lock = taken
        #expect(
            memory.news(Sample.snapshot([Self.ada, Self.grace], [taken])).isEmpty)
        #expect(memory.news(loss) == [loss])
        #expect(memory.news(caughtUp).isEmpty)
    }
}
