internal import LocalAPI
internal import NewsroomAPI
internal import ServiceLifecycle

/// Serves the node's metrics at the address of the setting `metrics`.
struct MetricsService: Service {
    let server: MetricsServer
    let newsroom: LocalNewsroom

    func run() async throws {
        try await server.run { await newsroom.anonymousMetrics() }
    }
}
