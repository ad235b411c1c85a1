/// An error for a wait that timed out, or a precondition of a test that does not hold.
public struct NotAsExpected: Error, CustomStringConvertible {
    /// What was expected, and what was found.
    public let description: String

    /// Creates an error with this description.
    public init(description: String) {
        self.description = description
    }
}

extension Duration {
    /// The limit for what must not wait for a timeout of the daemon; the shortest is 5 s. A lower
    /// limit would measure how busy the machine is.
    public static let promptly = Duration.seconds(4)
    /// The limit for a wait whose length is not under test, so that a busy machine cannot fail it.
    public static let generous = Duration.seconds(60)
}

/// Waits at most `limit` until `probe` returns a value. A probe that throws is retried.
///
/// Use it for events in the kernel, other processes or other threads, where no clock can be
/// injected. Tests never sleep: they wait here for a named condition.
@discardableResult
public func eventually<Value>(
    _ what: String, within limit: Duration = .seconds(10), line: Int = #line,
    file: String = #fileID, _ probe: () async throws -> Value?
) async throws -> Value {
    let start = ContinuousClock.now
    let deadline = start + limit
    var last = "it was not so"
    while true {
        // Only a probe that begins after the deadline can show that it was missed.
        let isLast = ContinuousClock.now >= deadline
        do {
            if let value = try await probe() { return value }
        } catch {
            last = "\(error)"
        }
        guard !isLast else {
            throw NotAsExpected(
                description: "\(file):\(line): not within \(limit): \(what) (last: \(last))")
        }
        // Back off, because many probes start programs and compete with other tests for the CPU.
        try await Task.sleep(for: max(.milliseconds(50), (ContinuousClock.now - start) / 10))
    }
}

/// Waits until `condition` holds, at most `limit`.
public func eventually(
    _ what: String, within limit: Duration = .seconds(10), line: Int = #line,
    file: String = #fileID, _ condition: () async throws -> Bool
) async throws {
    try await eventually(what, within: limit, line: line, file: file) {
        try await condition() ? true : nil
    }
}

/// Returns whether `condition` becomes true within `limit`, for use in `#expect`.
public func eventually(within limit: Duration = .generous, _ condition: () -> Bool) async -> Bool {
    (try? await eventually("it holds", within: limit) { condition() }) != nil
}

/// Verifies that `condition` holds throughout `span`, for events that must not happen or repeat.
public func steadily(
    _ what: String, for span: Duration, line: Int = #line, file: String = #fileID,
    _ condition: () async throws -> Bool
) async throws {
    let end = ContinuousClock.now + span
    while ContinuousClock.now < end {
        guard try await condition() else {
            throw NotAsExpected(description: "\(file):\(line): did not stay so: \(what)")
        }
        try await Task.sleep(for: .milliseconds(100))
    }
}
