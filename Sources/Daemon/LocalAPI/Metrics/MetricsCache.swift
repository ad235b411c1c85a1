/// Reuses the metrics for a moment, so that a flood of requests does not keep the node busy.
actor MetricsCache {
    private let render: @Sendable () async -> String
    private var last: (text: String, time: ContinuousClock.Instant)?

    init(_ render: @escaping @Sendable () async -> String) { self.render = render }

    func text() async -> String {
        if let last, .now - last.time < Limits.metricsAge { return last.text }
        let text = await render()
        last = (text, .now)
        return text
    }
}
