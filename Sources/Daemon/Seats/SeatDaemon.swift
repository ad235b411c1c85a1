internal import BylineClient
internal import LocalAPI
internal import Logging

/// A seat's daemon, which runs only while its editor has a page open.
actor SeatDaemon {
    private let home: HomeLocation
    private let name: String
    private let logger: Logger
    /// The process. Its value is why it has ended.
    private var process: Task<String, Never>?
    /// Ends when the process is ready for requests.
    private var start: Task<Void, any Error>?
    /// Carries all of the seat's requests, so that they can be ended together.
    private var client: DaemonClient
    private var requests = 0
    private var lastUse = ContinuousClock.now
    private var lastWait = ContinuousClock.now

    init(of name: String, at home: HomeLocation, logger: Logger) {
        self.name = name
        self.home = home
        self.logger = logger
        client = DaemonClient(socketPath: home.socket)
    }

    var isRunning: Bool { process != nil }

    /// Whether no page uses it, and its guest is in no line. Only a running daemon takes its turn.
    func isUnneeded() async -> Bool {
        guard isIdle else { return false }
        if .now - lastUse < SeatLimits.waiting, let locks = try? await client.locks(),
            locks.contains(where: { $0.line.contains(where: \.who.isSelf) })
        {
            lastWait = .now
        }
        return isIdle
    }

    private var isIdle: Bool { requests == 0 && .now - max(lastUse, lastWait) > SeatLimits.idle }

    /// Shows an alert to the guest's open pages.
    func show(_ alert: FileAlert) async { try? await client.alert(alert) }

    /// Begins a request, which the caller must ``end()``. Starts the daemon if necessary.
    ///
    /// - Parameter arguments: how the daemon reaches its host.
    func begin(with arguments: [String]) async throws -> DaemonClient {
        guard requests < SeatLimits.requestsPerSeat else {
            throw APIError(.limit) {
                $0.t(
                    "Your guest account has reached its limit of {limit} connections. Close some "
                        + "tabs.",
                    ["limit": "\(SeatLimits.requestsPerSeat)"])
            }
        }
        requests += 1
        // A revocation in the meantime must end this request too.
        let client = client
        do {
            if let process, process.isCancelled { _ = await process.value }
            try await (start ?? launch(arguments)).value
            return client
        } catch {
            end()
            throw error
        }
    }

    func end() {
        requests -= 1
        lastUse = .now
    }

    /// Ends the requests and streams that have begun.
    func disconnect() async {
        await exchange(&client, with: DaemonClient(socketPath: home.socket)).closeConnections()
    }

    /// Lets the daemon say goodbye. It keeps its locks.
    func stop() async {
        process?.cancel()
        _ = await process?.value
    }

    private func launch(_ arguments: [String]) -> Task<Void, any Error> {
        let process = Task { [home, name, logger] in
            let cause = await Child.serve(["--home", home.state] + arguments + ["seat"]) {
                logger.warning("the guest account of \(name): \($0)")
            }
            self.process = nil
            self.start = nil
            return cause
        }
        let start = Task { try await waitUntilReady(process) }
        self.process = process
        self.start = start
        return start
    }

    /// Waits until the daemon answers, and then briefly until it knows who holds what.
    private func waitUntilReady(_ process: Task<String, Never>) async throws {
        let probe = DaemonClient(socketPath: home.socket)
        let end = ContinuousClock.now + .seconds(SeatLimits.startSeconds)
        var syncEnd: ContinuousClock.Instant?
        while self.process == process, .now < end {
            if let status = try? await probe.status() {
                let limit = syncEnd ?? .now + SeatLimits.firstSync
                guard status.cutOff, .now < limit else { return }
                syncEnd = limit
            }
            try await Task.sleep(for: SeatLimits.startPause)
        }
        process.cancel()
        let cause = await process.value
        logger.error("the guest account of \(name) does not start: \(cause)")
        throw APIError(.unavailable) {
            $0.t(
                "Your guest account does not start. Ask the colleague who hosts it to read the "
                    + "log.")
        }
    }
}
