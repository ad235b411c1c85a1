internal import BylineClient
internal import UnixSignals

/// Runs a server that a program has started as its child.
enum StdioServer {
    /// Runs `server`, and cancels it on SIGINT, SIGTERM or SIGHUP so that it can release its locks.
    static func run<Result: Sendable>(
        at home: HomeLocation, _ server: @escaping @Sendable () async -> Result
    ) async -> Result {
        let signals = await UnixSignalsSequence(trapping: [.sigint, .sigterm, .sighup])
        let task = Task { await server() }
        let listener = Task { for await _ in signals { task.cancel() } }
        // The server answers its client while the daemon starts.
        Task { await UserUnit.startIfNeeded(at: home) }
        defer { listener.cancel() }
        return await task.value
    }
}
