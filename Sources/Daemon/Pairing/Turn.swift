package import BylineClient

/// Decides whether a newcomer tries a door again by herself.
///
/// A door knows the digits once she has revealed her nonce. If she came back after that, a false
/// door could refuse until the digits match those of its own try at the real one.
package struct Turn: Sendable {
    /// The key of the door that she waits at.
    package private(set) var key: [UInt8]?
    private var since: Duration?

    package init() {}

    /// Whether she may try again, with a fresh nonce and after a random pause.
    ///
    /// - Parameters:
    ///   - stage: the last before the failure; `connected` if there was no link.
    ///   - doorKey: the key that the door has proved; nil if there was no link.
    package mutating func waits(
        after failure: PairingFailure, at stage: Visitor.Stage, doorKey: [UInt8]?, now: Duration
    ) -> Bool {
        if let key, let doorKey, key != doorKey { return false }
        switch (stage, failure) {
        case (.connected, .busy), (.committed, .busy):
            key = key ?? doorKey
            since = since ?? now
        // The door closes after each newcomer, until the admin opens it for the next.
        case (.connected, .closed), (.connected, .abandoned): break
        default: return false
        }
        guard let since else { return false }
        return now - since < PairingLimits.turn
    }
}
