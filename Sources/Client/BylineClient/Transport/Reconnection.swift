/// What happens on a stream that is reopened whenever it ends.
package enum StreamUpdate<Item: Sendable>: Sendable {
    case item(Item)
    /// The stream has ended or could not be opened. The error is nil after an orderly end.
    case interrupted(ClientError?)
}

/// Follows a stream through restarts of the daemon.
package enum Reconnection {
    /// The delay between attempts. A restart takes about a second, and the daemon then gives its
    /// sessions ten seconds to reconnect.
    package static let pause = Duration.milliseconds(250)

    /// Passes every update to `each`, until it returns a result or the task is cancelled.
    ///
    /// A ``ClientError`` that `each` throws for an item interrupts the stream. Any other error that
    /// it throws ends the call.
    package static func follow<Item: Decodable & Sendable, Result>(
        _ open: () async throws -> EventStream<Item>,
        each: (StreamUpdate<Item>) async throws -> Result?
    ) async throws -> Result {
        while true {
            var failure: ClientError?
            do {
                for try await item in try await open() {
                    if let result = try await each(.item(item)) { return result }
                }
            } catch let error as ClientError {
                failure = error
            }
            // A cancelled stream ends in the same way as a broken one.
            try Task.checkCancellation()
            if let result = try await each(.interrupted(failure)) { return result }
            try await Task.sleep(for: pause)
        }
    }
}
