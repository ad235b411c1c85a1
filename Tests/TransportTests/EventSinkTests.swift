import NIOCore
import NIOPosix
import Newsroom
import Testing

@testable import Transport

@Suite(.timeLimit(.minutes(3))) struct EventSinkTests {
    @Test func `after one link's long work, all links wait for the loop's other tasks`() async {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let sink = EventSink(eventLoop: loop) { event in
            guard case .frame(LinkID(1), _) = event else { return }
            let end = loop.now + TransportLimits.linkWorkAtOnce
            while loop.now < end {}
        }
        let (steps, log) = AsyncStream<String>.makeStream()
        loop.execute {
            sink.enqueue(.frame(LinkID(1), [1])) { log.yield("busy link") }
            sink.enqueue(.frame(LinkID(2), [2])) { log.yield("other link") }
            loop.execute { log.yield("task") }
        }
        var order: [String] = []
        for await step in steps.prefix(3) { order.append(step) }
        #expect(order == ["task", "busy link", "other link"])
    }
}
