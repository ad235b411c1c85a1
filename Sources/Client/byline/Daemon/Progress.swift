/// Prints progress messages for slow operations.
enum Progress {
    /// Runs `work`. If it takes over a second and standard error is a terminal, prints `what`.
    static func during<Value: Sendable>(
        _ what: String, _ work: () async throws -> Value
    ) async rethrows -> Value {
        async let _: Void = printAfterDelay(what)
        return try await work()
    }

    private static func printAfterDelay(_ what: String) async {
        guard Terminal.isError, (try? await Task.sleep(for: CommandLimits.progressDelay)) != nil
        else {
            return
        }
        Output.error("byline: \(what) ...")
    }
}
