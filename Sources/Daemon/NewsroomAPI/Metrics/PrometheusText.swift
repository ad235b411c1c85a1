/// Metrics in the Prometheus text format (0.0.4). Names get the prefix `byline_`.
struct PrometheusText {
    enum Kind: String { case counter, gauge, untyped }

    private(set) var text = ""

    mutating func add(_ name: String, _ kind: Kind, _ help: String, _ value: some BinaryInteger) {
        begin(name, kind, help)
        text += "byline_\(name) \(value)\n"
    }

    /// - Parameter values: The values by the value of `label`, which must not need escaping.
    mutating func add(
        _ name: String, _ kind: Kind, _ help: String, by label: String, _ values: [String: UInt64]
    ) {
        begin(name, kind, help)
        for (key, value) in values.sorted(by: { $0.key < $1.key }) {
            text += "byline_\(name){\(label)=\"\(key)\"} \(value)\n"
        }
    }

    private mutating func begin(_ name: String, _ kind: Kind, _ help: String) {
        text += "# HELP byline_\(name) \(help)\n# TYPE byline_\(name) \(kind.rawValue)\n"
    }
}
