internal import BylineClient
internal import Discovery
internal import Foundation
internal import Hooks
internal import Languages
internal import LocalAPI
internal import Logging
internal import NIOCore
internal import NIOPosix
internal import Newsroom
internal import NewsroomAPI
internal import Node
internal import Notifications
internal import Seats
internal import ServiceLifecycle
internal import Storage
internal import Transport
internal import UnixSignals
internal import Wire

/// The running daemon: its home, its node, and the services that connect the node to the outside.
struct Daemon {
    /// The command line, with the settings applied.
    let options: Bylined
    /// Nil for the daemon of a seat, which has no settings, files, programs or seats of its own.
    let settings: Settings?
    let location: HomeLocation
    let logger: Logger
    /// A separate event loop for links, because any host can start a TLS handshake.
    private let linkLoops = MultiThreadedEventLoopGroup(numberOfThreads: 1)

    private var ports: LinkPorts { LinkPorts(configured: options.network.port) }

    /// Runs until SIGTERM or SIGINT.
    func run() async throws {
        if let warning = try await NewsroomChange.resume(at: location) {
            logger.warning("\(warning)")
        }
        let lock = try Home.lockBeforeOpening(at: location.state)
        let home = try Home.open(at: location.state)
        Language.current = location.language
        let repository = try home.repository()
        if let backup = repository.backup {
            logger.notice(
                "upgraded this data directory to the current format; the old files are in \(backup)"
            )
        }
        let boot = try repository.load(member: home.identity.member, newsroom: home.newsroom)
        let recorder = try options.record.map {
            try ActionLog.recorder(creating: $0, of: boot, logger: logger)
        }
        // Locks still work if the journal cannot be opened.
        let history = Result { () throws(StorageError) in
            try home.journal(keeping: options.historyDays) { [logger] in logger.error("\($0)") }
        }
        if case .failure(let error) = history { logger.error("\(error)") }
        let journal = try? history.get()
        let eventLoop = MultiThreadedEventLoopGroup.singleton.next()
        let surveyor = NetworkSurveyor(
            interfaces: options.network.interfaces, usesMDNS: options.network.discovery != .off,
            logger: logger)
        let node = NodeActor(
            boot: boot, signer: Signer(identity: home.identity, newsroom: home.newsroom),
            keyMaker: KeyMaker(identity: home.identity, newsroom: home.newsroom),
            records: repository, journal: journal, eventLoop: eventLoop, logger: logger,
            recorder: recorder, surveyor: surveyor)
        try await serve(node, home: home, boot: boot, history: history)
        try await linkLoops.shutdownGracefully()
        try repository.close()
        journal?.close()
        lock.release()
    }

    private func serve(
        _ node: NodeActor, home: Home, boot: Boot, history: Result<Journal, StorageError>
    ) async throws {
        let (transport, port) = try await startTransport(node, as: home.identity)
        let boot = completed(boot, port: port, hasJournal: (try? history.get()) != nil)
        let hub = EventHub()
        let notifier = options.noNotify ? nil : Notifier(logger: logger)
        let sinks = EventSinks(
            hooks: HookRunner(of: location, logger: logger),
            notifier: notifier, logger: logger)
        let events = EventPublisher(hub: hub, sinks: sinks, eventLoop: node.eventLoop)
        await node.start(boot, over: transport) { events.publish($0, in: $1) }
        await node.read { events.setKnownMembers(of: $0) }
        await node.releaseInvalidIDs(in: boot)
        let discoveryService = DiscoveryService(
            node: node, newsroom: home.newsroom, member: home.identity.member, port: boot.port,
            options: options.network, home: location.state, logger: logger)
        let board = Board(
            ports: options.noBoard ? [] : options.boardPort.map { [$0] } ?? Board.defaultPorts,
            allowing: options.allowedOrigins, home: location.state)
        let (listening, settle) = AsyncStream<Void>.makeStream()
        let metrics = options.metrics.map { MetricsServer(address: $0, logger: logger) }
        let seats = settings == nil ? nil : makeSeatHost()
        let newsroom = LocalNewsroom(
            node: node, identity: home.identity, events: events, board: board, history: history,
            home: location, discovery: { discoveryService.backend },
            portWarnings: portWarnings(listeningOn: port, discoveryService, metrics, seats))
        let door = DoorService(
            node: node, newsroom: newsroom, transport: transport, discovery: discoveryService)
        let machineRoutes = settings.map {
            [$0.route(at: location, of: node)] + PageRoutes(home: location).all(of: newsroom)
                + door.routes + [discoveryService.dismissal, Uninvited.route(in: location.state)]
        }
        let socketLink = SocketLink(for: location, logger: logger)
        defer { socketLink?.remove() }
        let server = LocalServer(
            socketPath: location.socket, board: board,
            routes: newsroom.routes + (machineRoutes ?? []) + (seats?.routes ?? []),
            logger: logger, eventLoop: node.eventLoop,
            onListening: { settle.finish() })
        let reporter = ServiceManager().map {
            StateReporter(manager: $0, node: node, listening: listening)
        }
        logStart(on: port)
        // Services stop in reverse order: first the seats and the API, then the node, which sends
        // its goodbye, and last discovery, which may block on avahi-daemon.
        let refresher = Refresher(newsroom: newsroom)
        let buttons = notifier.map {
            ButtonService(notifier: $0, home: location)
        }
        let exporter = metrics.map { MetricsService(server: $0, newsroom: newsroom) }
        try await run(
            [
                discoveryService, UpkeepService(newsroom: newsroom),
                NodeService(node: node, hub: hub), door,
                SleepService(node: node, logger: logger),
                LoopService(service: refresher, executor: LoopExecutor(node.eventLoop)), server,
                exporter, buttons, desktopActivity(of: node), reporter, seats,
            ], closing: sinks)
    }

    /// Returns nil for a seat, which would find the desktop of the machine that hosts it.
    private func desktopActivity(of node: NodeActor) -> DesktopActivityService? {
        settings == nil || options.noDesktopActivity ? nil : DesktopActivityService(node: node)
    }

    private func logStart(on port: UInt16) {
        logger.info(
            "bylined is running",
            metadata: [
                "home": "\(location.state)", "port": "\(port)", "socket": "\(location.socket)",
            ])
    }

    private func makeSeatHost() -> SeatHost {
        let interfaces = options.network.interfacesOrAliases
        let arguments =
            interfaces.flatMap { ["--interface", $0] }
            + options.allowedOrigins.flatMap { ["--allow-origin", $0.description] }
        return SeatHost(of: location, arguments: arguments, logger: logger) {
            TransportConfiguration.likeliestAddress(among: interfaces)
        }
    }

    private func portWarnings(
        listeningOn port: UInt16, _ discovery: DiscoveryService, _ metrics: MetricsServer?,
        _ seats: SeatHost?
    )
        -> @Sendable () -> [DaemonWarning]
    {
        let unusual = ports.warning(listeningOn: port)
        if let unusual { logger.warning("\(unusual)") }
        return {
            [
                unusual.map { DaemonWarning(.unusualPort, $0) }, discovery.warning,
                metrics?.warning.map { DaemonWarning(.metricsUnavailable, $0) },
                seats?.warning.map { DaemonWarning(.gatewayUnavailable, $0) },
            ].compactMap(\.self)
        }
    }

    /// Adds the facts of this run to the stored state.
    private func completed(_ stored: Boot, port: UInt16, hasJournal: Bool) -> Boot {
        var boot = stored
        boot.port = port
        boot.software = .software
        boot.namedPeers = options.network.peers
        boot.trustsKnownNetworks = options.alone
        boot.entropy = .random(in: .min ... .max)
        boot.hasJournal = hasJournal
        boot.isNewBoot = BootRecord.advance(in: location.state)
        return boot
    }

    /// Runs the services that are not nil until SIGTERM or SIGINT.
    private func run(_ all: [(any Service)?], closing sinks: EventSinks) async throws {
        var services = ServiceGroupConfiguration(
            services: all.compactMap(\.self), gracefulShutdownSignals: [.sigterm, .sigint],
            logger: logger.forServiceGroup)
        services.maximumGracefulShutdownDuration = DaemonLimits.shutdownTimeout
        do {
            try await ServiceGroup(configuration: services).run()
        } catch {
            await sinks.close()
            throw error
        }
        await sinks.close()
    }

    /// Starts listening on the first of the daemon's ports that is free.
    private func startTransport(
        _ node: NodeActor, as identity: Wire.Identity
    ) async throws -> (NetworkTransport, UInt16) {
        try await ports.first { port in
            let transport = try node.makeTransport(
                port: port, identity: identity, interfaces: options.network.interfacesOrAliases,
                linksOn: linkLoops.next())
            return (transport, try await transport.start())
        }
    }
}

/// Keeps the node running until shutdown, and then sends its goodbye.
private struct NodeService: Service {
    let node: NodeActor
    let hub: EventHub

    func run() async throws {
        try? await gracefulShutdown()
        hub.finish()
        await node.stop()
    }
}
