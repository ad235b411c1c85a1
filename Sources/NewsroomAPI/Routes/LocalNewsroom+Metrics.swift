internal import LocalAPI
internal import Newsroom
internal import Node

extension LocalNewsroom {
    /// The route that serves the daemon's metrics to a monitoring system.
    var metricsRoute: Route {
        Route(text: "/metrics") { _ in
            let state = await node.read { $0 }
            let here = state.membersHere.count
            var figures = PrometheusMetrics()
            figures.add("members", .gauge, "Members of the newsroom.", state.roster.members.count)
            figures.add(
                "members_here", .gauge, "Members that are reachable, including this one.", here)
            figures.add("locks", .gauge, "Articles that are locked.", state.locks.count)
            figures.add(
                "cut_off", .gauge, "1 while this machine is cut off.",
                state.isCutOff ? 1 : 0)
            figures.add(
                "event_streams", .gauge, "Programs and pages subscribed to events.", hub.count)
            figures.add(
                "count", .counter, "Counters of `byline status --json`, by name.",
                await counters(state))
            return figures.text
        }
    }
}

/// Metrics in the Prometheus text format (0.0.4).
private struct PrometheusMetrics {
    enum Kind: String { case counter, gauge }

    private(set) var text = ""

    mutating func add(_ name: String, _ kind: Kind, _ help: String, _ value: Int) {
        begin(name, kind, help)
        text += "byline_\(name) \(value)\n"
    }

    /// - Parameter values: The values by label. Labels must not need escaping.
    mutating func add(_ name: String, _ kind: Kind, _ help: String, _ values: [String: UInt64]) {
        begin(name, kind, help)
        for (label, value) in values.sorted(by: { $0.key < $1.key }) {
            text += "byline_\(name){name=\"\(label)\"} \(value)\n"
        }
    }

    private mutating func begin(_ name: String, _ kind: Kind, _ help: String) {
        text += "# HELP byline_\(name) \(help)\n# TYPE byline_\(name) \(kind.rawValue)\n"
    }
}
