/// Runs slow work on the global executor instead of the store's thread.
public func runOffLoop<Value: Sendable, Failure: Error>(
    _ body: @Sendable () async throws(Failure) -> Value
) async throws(Failure) -> Value {
    // `withTaskExecutorPreference` does not propagate typed throws.
    let result = await withTaskExecutorPreference(globalConcurrentExecutor) {
        () async -> Result<Value, Failure> in
        do throws(Failure) {
            return .success(try await body())
        } catch {
            return .failure(error)
        }
    }
    return try result.get()
}
