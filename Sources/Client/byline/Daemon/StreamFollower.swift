internal import BylineClient

/// Follows an event stream across daemon restarts, such as upgrades, and reports each outage and
/// reconnection.
enum StreamFollower {
    /// Passes every item to `each` until it returns a result.
    ///
    /// If a daemon request inside `each` fails transiently, it is retried with the next stream.
    ///
    /// - Parameters:
    ///   - end: the deadline after which an unavailable daemon is an error.
    ///   - hasBegun: whether the daemon has responded before. If it never has, there is no retry.
    ///   - open: opens the stream, initially and after each interruption.
    ///   - tell: reports an outage or a reconnection.
    static func follow<Item: Decodable & Sendable, Result: Sendable>(
        until end: ContinuousClock.Instant? = nil, hasBegun: Bool = false,
        _ open: () async throws -> EventStream<Item>, each: (Item) async throws -> Result?,
        reporting notify: @escaping @Sendable (String) -> Void = OutageReporter.printMessage
    ) async throws -> Result {
        var absence = OutageReporter(notify: notify)
        var hasBegun = hasBegun
        return try await Reconnection.follow(open) { update in
            switch update {
            case .item(let item):
                absence.end()
                hasBegun = true
                return try await each(item)
            case .interrupted(nil): absence.begin()
            case .interrupted(let error?):
                guard hasBegun, error.isTransient, end.map({ $0 > .now }) ?? true else {
                    throw error
                }
                if error.isDaemonUnavailable { absence.begin() }
            }
            return nil
        }
    }
}

/// Reports once that the daemon is unavailable, and once that it is back.
struct OutageReporter {
    private let notify: @Sendable (String) -> Void
    private var isAway = false

    init(notify: @escaping @Sendable (String) -> Void = OutageReporter.printMessage) {
        self.notify = notify
    }

    @Sendable static func printMessage(_ text: String) { Output.error("byline: \(text)") }

    mutating func begin() {
        guard !isAway else { return }
        isAway = true
        notify("the daemon does not answer. This command continues when it is back")
    }

    mutating func end() {
        guard isAway else { return }
        isAway = false
        notify("the daemon is back")
    }
}

extension ClientError {
    /// Whether the daemon is unavailable, possibly only temporarily.
    var isDaemonUnavailable: Bool {
        switch self {
        case .noDaemon, .disconnected: true
        case .api, .notPermitted, .foreign, .badAnswer, .tooSlow: false
        }
    }

    /// Whether a retry may succeed: the daemon is unavailable or slow, or has restarted and does
    /// not know the session yet.
    var isTransient: Bool {
        if case .api(_, let body) = self { return body.error == .noSession }
        return isDaemonUnavailable || self == .tooSlow
    }
}
