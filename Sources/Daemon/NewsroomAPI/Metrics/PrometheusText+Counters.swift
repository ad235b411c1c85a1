internal import Newsroom
internal import Transport
internal import Wire

extension PrometheusText {
    /// Every reason for a drop. Prometheus misses the first increase of a series that did not start
    /// at zero.
    private static let dropReasons =
        Drop.allCases.map(\.rawValue) + Quota.allCases.map { "quota.\($0.rawValue)" }
        + WireError.allCases.map { "wire.\($0.rawValue)" }
        + TransportDrop.allCases.map { "transport.\($0.rawValue)" }
        + ["events", "hooks", "journal", "notifications"]

    /// Adds the values of `byline status --json` that only ever increase.
    mutating func add(counters: [String: UInt64]) {
        func count(_ name: String) -> UInt64 { counters[name] ?? 0 }
        for direction in ["sent", "received"] {
            add(
                "\(direction)_bytes_total", .counter, "Bytes \(direction), by path.", by: "path",
                [
                    "multicast": count("\(direction).multicast.bytes"),
                    "tcp": count("\(direction).tcp.bytes"),
                ])
            add(
                "\(direction)_multicast_packets_total", .counter,
                "Multicast packets \(direction).", count("\(direction).multicast.packets"))
        }
        add(
            "dropped_total", .counter, "Packets, messages and events dropped, by reason.",
            by: "reason", Dictionary(Self.dropReasons.map { ($0, count("drop.\($0)")) }) { $1 })
        add(
            "unknown_statements_total", .counter,
            "Statements of a newer version that this one cannot read.", by: "handling",
            ["relayed": count("unknown.relayed"), "skipped": count("unknown.skipped")])
        add(
            "hooks_total", .counter, "Hooks that have run, by result.", by: "result",
            ["done": count("hooks.done"), "failed": count("hooks.failed")])
        add(
            "notifications_total", .counter, "Desktop notifications shown.",
            count("notifications.shown"))
        add(
            "loop_stalls_total", .counter, "Times that the daemon did nothing else for a second.",
            count("loop.stalls"))
    }
}
