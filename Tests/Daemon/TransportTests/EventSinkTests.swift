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

    @Test(arguments: [(0, 10), (1, 13), (4, nil)] as [(Int64, Int?)])
    func `links pause only if their events follow closely`(gap: Int64, pausing event: Int?) {
        var pause = LinkPause()
        let first = (1...1_000).first { number in
            let start = NIODeadline.uptimeNanoseconds(0) + .milliseconds(Int64(number) * (1 + gap))
            return pause.countWork(from: start, to: start + .milliseconds(1))
        }
        #expect(first == event)
    }
}
