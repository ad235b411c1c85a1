@available(*, deprecated, message: "a client needs no shutdown; use DaemonClient(socketPath:)")
extension DaemonClient {
    /// Closes the connections. Open streams end with an error, and later requests fail.
    public func shutdown() async { await connections.closeAll() }

    /// Runs `body` with a new client, and shuts the client down afterwards.
    public static func with<Result: Sendable>(
        socketPath: String, _ body: (DaemonClient) async throws -> Result
    ) async throws -> Result {
        let client = DaemonClient(socketPath: socketPath)
        do {
            let result = try await body(client)
            await client.shutdown()
            return result
        } catch {
            await client.shutdown()
            throw error
        }
    }
}
