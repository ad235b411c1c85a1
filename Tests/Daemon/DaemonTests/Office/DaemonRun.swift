import BylineClient
import Hooks
import Logging
import NIOCore
import Newsroom
import Node
import ServiceLifecycle
import Synchronization
import Wire

@testable import LocalAPI
@testable import NewsroomAPI
@testable import Storage
@testable import bylined

/// One run of a daemon: the real node, codecs, databases, routes and socket.
final class DaemonRun: @unchecked Sendable {
    static let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    let newsroom: LocalNewsroom
    let disk: TestDisk
    let clock: MachineClock
    let journal: Journal
    /// Reads everything that the daemon has published since its start.
    let cursor: EventHub.Cursor
    /// The routes that clients have called, in order.
    let requests = Requests()
    private let transport: MemoryTransport
    private let server: Task<Void, any Error>
    private var visible = Refresher.VisibleState()

    init(_ machine: TestDaemon) async throws {
        let logger = machine.logger
        let network = machine.world.network
        let location = machine.home
        let home = try Home.open(at: location.state)
        clock = machine.clock
        disk = TestDisk(try home.repository(), on: network)
        journal = try home.journal(keeping: 90) { _ in }
        var boot = try disk.repository.load(member: home.identity.member, newsroom: home.newsroom)
        machine.complete(&boot)
        boot.hasJournal = true
        transport = try MemoryTransport(host: machine.host, member: boot.member, on: network)
        let node = NodeActor(
            boot: boot, signer: Signer(identity: home.identity, newsroom: home.newsroom),
            keyMaker: KeyMaker(identity: home.identity, newsroom: home.newsroom),
            records: disk, journal: journal, eventLoop: network.loop, clock: clock, logger: logger,
            recorder: nil, surveyor: transport)
        let sinks = EventSinks(
            hooks: HookRunner(of: location, logger: logger), notifier: nil, logger: logger)
        let events = EventPublisher(hub: EventHub(), sinks: sinks, eventLoop: network.loop)
        cursor = events.hub.subscribe(startingWith: [])
        await network.start(node, boot, over: transport) { events.publish($0, in: $1) }
        await node.read { events.setKnownMembers(of: $0) }
        newsroom = LocalNewsroom(
            node: node, identity: home.identity, events: events, board: machine.board,
            history: .success(journal), home: location, discovery: { "off" },
            portWarnings: { [weak machine] in machine?.networkWarnings.withLock { $0 } ?? [] })
        let (listening, signal) = AsyncThrowingStream<Void, any Error>.makeStream()
        let api = LocalServer(
            socketPath: location.socket, board: machine.board,
            routes: newsroom.routes.map(requests.recording),
            logger: logger, eventLoop: network.loop
        ) { signal.finish() }
        server = Task {
            do { try await ServiceGroup(services: [api], logger: logger).run() } catch {
                signal.finish(throwing: error)
            }
        }
        for try await _ in listening {}
    }

    func refresh() async { await Refresher(newsroom: newsroom).refresh(&visible) }

    /// - Parameter isCrash: nothing more is sent or written.
    func end(isCrash: Bool) async {
        if isCrash { await transport.stop() }
        disk.switchTo(isCrash ? .full : .working)
        server.cancel()
        _ = await server.result
        await newsroom.node.stop()
        try? disk.repository.close()
        journal.close()
    }
}

final class Requests: Sendable {
    private let names = Mutex<[String]>([])

    func take() -> [String] { names.withLock { exchange(&$0, with: []) } }

    fileprivate func recording(_ route: Route) -> Route {
        var recorded = route
        recorded.answer = { [self] call, promise in
            names.withLock { $0.append(route.name) }
            try route.answer(call, promise)
        }
        return recorded
    }
}

extension MemoryNetwork {
    func start(
        _ node: NodeActor, _ boot: Boot, over transport: MemoryTransport,
        announcing listener: @escaping @Sendable (Announcement, NewsroomState) -> Void
    ) async {
        await change {
            transport.node = node
            $0.ports[transport.host] = transport
            node.assumeIsolated { $0.start(boot, over: transport, announcing: listener) }
        }
    }
}
