internal import ArgumentParser
internal import BylineClient
internal import Logging
internal import Seats
internal import ServiceLifecycle
internal import SystemAccess
internal import UnixSignals

/// `bylined gateway`: the process through which guests reach their seats. The daemon starts it.
struct GatewayCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "gateway", abstract: "Serve the guests of `byline seats`.",
        shouldDisplay: false)

    @ParentCommand var daemon: Bylined

    func run() async throws {
        try await runAsChild { logger in
            let gateway = try Gateway(
                of: HomeLocation(home: daemon.home), allowing: daemon.allowedOrigins,
                interfaces: daemon.network.interfacesOrAliases, logger: logger)
            try await ServiceGroup(
                services: [gateway], gracefulShutdownSignals: [.sigterm, .sigint],
                logger: logger.forServiceGroup
            ).run()
        }
    }
}

/// `bylined seat`: the daemon of one guest. The gateway starts it.
struct SeatCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "seat", abstract: "Run the daemon of a guest account.", shouldDisplay: false)

    @ParentCommand var daemon: Bylined

    func run() async throws {
        var options = daemon
        // Only its host can tell whether the office is empty.
        options.noBoard = true
        options.noNotify = true
        options.alone = false
        let location = try HomeLocation(home: daemon.home)
        try await runAsChild { logger in
            try await Daemon(options: options, settings: nil, location: location, logger: logger)
                .run()
        }
    }
}

/// Runs until the parent ends. The parent reads a failure as an `APIError`, on the last line.
private func runAsChild(_ body: (Logger) async throws -> Void) async throws {
    Child.followParent()
    do {
        try await Bylined.withLog(level: .warning, body)
    } catch {
        try StandardStream.output.write(json: APIError(.failed, "\(error)"))
        throw ExitCode.failure
    }
}
