internal import BylineClient

extension DaemonClient {
    /// Makes a request for a shell's prompt or completion, which must neither hang nor fail.
    ///
    /// - Returns: the response, or nil if the home's daemon does not send one in time.
    static func quickly<Response: Sendable>(
        at home: HomeLocation,
        _ request: @escaping @Sendable (DaemonClient) async throws -> Response
    ) async -> Response? {
        await withTaskGroup(of: Response?.self) { group in
            group.addTask { try? await request(DaemonClient(socketPath: home.socket)) }
            group.addTask {
                try? await Task.sleep(for: CommandLimits.promptTimeout)
                return nil
            }
            defer { group.cancelAll() }
            return await group.next() ?? nil
        }
    }
}
