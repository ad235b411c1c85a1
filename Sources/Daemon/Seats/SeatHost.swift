package import BylineClient
internal import Foundation
package import LocalAPI
package import Logging
internal import NIOCore
internal import ServiceLifecycle
internal import Synchronization
internal import SystemAccess

/// The part of the host's daemon that concerns seats. While they are enabled, it keeps the gateway
/// running as its child, which so shares the daemon's user, its sandbox and its end.
///
/// It starts `bylined gateway`, which starts `bylined seat` for each guest who has a page open or
/// waits in line. A gateway that dies is restarted, and `byline status` warns while that fails.
package actor SeatHost: Service {
    static let disabled = APIError(
        .failed, "guest accounts are disabled on this machine; run `byline seats enable`")

    private let home: HomeLocation
    private let files: SeatFiles
    /// The daemon's options that apply to the gateway.
    private let arguments: [String]
    private let ownAddress: @Sendable () -> String?
    private let logger: Logger
    private let gateway: DaemonClient
    private var supervisor: Task<Void, Never>?
    private var isChanging = false
    /// Why the gateway has ended, until it runs again.
    private let problem = Mutex<String?>(nil)

    /// - Parameter ownAddress: returns the address at which guests most likely reach this machine.
    package init(
        of home: HomeLocation, arguments: [String], logger: Logger,
        ownAddress: @escaping @Sendable () -> String?
    ) {
        self.home = home
        self.logger = logger
        self.ownAddress = ownAddress
        self.arguments = ["--home", home.state] + arguments + ["gateway"]
        files = SeatFiles(of: home)
        gateway = DaemonClient(socketPath: files.socket)
    }

    /// A warning for the administrator while the gateway does not run.
    package nonisolated var warning: String? {
        problem.withLock { $0 }.map { "guests cannot use their accounts: \($0)" }
    }

    package func run() async throws {
        if files.settings.exists { start() }
        try? await gracefulShutdown()
        isChanging = true
        await stop()
    }

    /// The routes that manage seats. Pages of other origins reach none of them.
    package nonisolated var routes: [Route] {
        [
            passing(.addSeat), passing(.linkSeat), passing(.removeSeat),
            Route(.seats) { _, _ in try await self.list() },
            Route(.alertGuest) { [gateway] _, request in
                guard (try? await gateway.alert(request.alert, toGuest: request.member)) != nil
                else {
                    throw APIError.unavailable("the gateway does not run; see `byline seats list`")
                }
                return EmptyResult()
            },
            Route(.enableSeats) { _, settings in try await self.change(to: settings) },
            Route(.disableSeats) { _, _ in try await self.change(to: nil) },
        ]
    }

    private func list() async throws(APIError) -> SeatList {
        if supervisor != nil, await waitForGateway(), let list = try? await gateway.seats() {
            return list
        }
        guard let seats = try? SeatStore(files).registry.seats else {
            throw APIError(.failed, warning ?? "\(files.registry) cannot be read; restore it")
        }
        return SeatList {
            $0.enabled = supervisor != nil
            $0.problem = warning
            $0.seats = seats.map { $0.listed(as: .asleep, at: Date()) }
        }
    }

    /// Returns a route that the gateway answers.
    private nonisolated func passing<Body, Answer: Codable>(
        _ operation: APIOperation<Body, Answer>
    ) -> Route {
        Route(operation) { [gateway] _, request in
            try await self.requireGateway()
            do {
                return try await gateway.changeSeats(operation, request)
            } catch {
                throw APIError(passing: error)
            }
        }
    }

    private func requireGateway() async throws(APIError) {
        guard supervisor != nil else { throw Self.disabled }
        guard await waitForGateway() else {
            throw APIError(.failed, warning ?? "the gateway does not answer; read the daemon's log")
        }
    }

    /// Enables seats with these settings, or disables them.
    private func change(to request: GatewaySettings?) async throws(APIError) -> SeatList {
        guard !isChanging else { throw .unavailable("the gateway is being changed; try again") }
        isChanging = true
        defer { isChanging = false }
        do {
            if let request { try await enable(with: request) } else { try await disable() }
        } catch {
            throw APIError(passing: error)
        }
        return try await list()
    }

    /// If the gateway does not start with new settings, the old ones stay.
    private func enable(with request: GatewaySettings) async throws {
        try await requireAdvisory()
        let old = try? files.read(GatewaySettings.self, at: files.settings)
        let certificate = try? files.read(files.certificate)
        // A browser keeps its token for one address, so that must not change by itself.
        let kept =
            request == GatewaySettings()
            ? old ?? (try? files.read(GatewaySettings.self, at: files.disabledSettings)) : nil
        try await restart(with: kept ?? request.completed(ownAddress: ownAddress()))
        guard await !waitForGateway() else { return }
        let cause = problem.withLock { $0 } ?? "the gateway does not answer"
        if let certificate { try files.write(certificate, to: files.certificate) }
        try await restart(with: old)
        throw Obstacle(cause)
    }

    private func disable() async throws {
        if let settings = try files.read(files.settings) {
            try files.write(settings, to: files.disabledSettings)
        }
        try await restart(with: nil)
    }

    private func requireAdvisory() async throws {
        guard try await DaemonClient(socketPath: home.socket).status().policy == "quorum" else {
            return
        }
        throw APIError.forbidden(
            "guest accounts need the policy advisory: under quorum every member votes, so this "
                + "machine would hold its guests' votes too. Give each colleague a machine with "
                + "Byline")
    }

    private func restart(with settings: GatewaySettings?) async throws {
        try files.replaceSettings(with: settings)
        await stop()
        if settings != nil { start() }
    }

    // MARK: The gateway's process

    private func start() {
        supervisor = Task { [arguments, logger] in
            while !Task.isCancelled {
                let recovery = Task {
                    if await waitUntilListening() { problem.withLock { $0 = nil } }
                }
                let start = ContinuousClock.now
                let cause = await Child.serve(arguments) { logger.warning("gateway: \($0)") }
                recovery.cancel()
                guard !Task.isCancelled else { return }
                problem.withLock { $0 = cause }
                let hasRun = .now - start > SeatLimits.retryDelay
                try? await Task.sleep(for: hasRun ? SeatLimits.restartDelay : SeatLimits.retryDelay)
            }
        }
    }

    private func stop() async {
        supervisor?.cancel()
        await supervisor.take()?.value
        problem.withLock { $0 = nil }
    }

    /// Returns whether the gateway answers, once it has had time to start or to fail.
    private func waitForGateway() async -> Bool {
        await waitUntilListening { [self] in problem.withLock { $0 == nil } }
    }

    private func waitUntilListening(while isHopeful: () -> Bool = { true }) async -> Bool {
        let end = ContinuousClock.now + .seconds(SeatLimits.startSeconds)
        while await !gateway.isListening() {
            guard isHopeful(), .now < end,
                (try? await Task.sleep(for: SeatLimits.startPause)) != nil
            else { return false }
        }
        return true
    }
}
