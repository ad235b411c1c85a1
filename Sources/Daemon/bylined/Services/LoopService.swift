internal import LocalAPI
internal import ServiceLifecycle

/// A service whose tasks run on an event loop.
struct LoopService: Service {
    let service: any Service
    let executor: LoopExecutor

    func run() async throws {
        try await withTaskExecutorPreference(executor) { try await service.run() }
    }
}
