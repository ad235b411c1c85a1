internal import ArgumentParser
internal import BylineClient
internal import CSpawn
internal import Languages
internal import LocalAPI
internal import Logging
internal import NIOCore
internal import NIOPosix
internal import ServiceLifecycle
internal import UnixSignals

/// `bylined setup`: serves the set-up page with the board's server, and so with its protections.
struct SetupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "setup",
        abstract: "Serve the page that `byline board` opens at the first run.",
        shouldDisplay: false)

    @ParentCommand var daemon: Bylined
    @Option var idleSeconds = DaemonLimits.setupIdleSeconds

    func run() async throws {
        // As in the daemon, the keys are in memory.
        _ = set_dumpable(0)
        var logger = Logger(label: "bylined")
        logger.logLevel = .critical
        let home = try HomeLocation(home: daemon.home)
        Language.current = home.language
        let setup = Setup(home: home, idleTime: .seconds(idleSeconds), logger: logger)
        let server = LocalServer(
            socketPath: home.setupSocket, board: setup.board, routes: setup.routes,
            logger: logger, eventLoop: MultiThreadedEventLoopGroup.singleton.next())
        let services = ServiceGroupConfiguration(
            services: [
                .init(service: server),
                .init(service: setup, successTerminationBehavior: .gracefullyShutdownGroup),
            ], gracefulShutdownSignals: [.sigterm, .sigint], logger: logger.forServiceGroup)
        try await ServiceGroup(configuration: services).run()
    }
}
