public import NewsroomValues
internal import Synchronization

/// The result of a private-key operation during an action. A recording stores it, like the time and
/// the random numbers that actions carry.
public enum KeyUse: Hashable, Sendable, Codable {
    /// The key signed this statement.
    case signed(SignedStatement)
    /// The key decrypted a newsroom key, whose secret is not recorded. Nil if decryption failed.
    case opened(NewsroomKey?)
}

/// A substitute for the private key during a replay. It returns the recorded results.
public final class RecordedKey: Sendable {
    private struct KeyReplayState {
        var uses: ArraySlice<KeyUse> = []
        var hasDiverged = false
    }

    private let rest = Mutex(KeyReplayState())

    public init() {}

    /// Runs `step`, which processes one action and must use the key exactly as `uses` records.
    ///
    /// - Throws: `Divergence` if it uses the key differently.
    public func replay(_ uses: [KeyUse], _ step: () -> Void) throws(Divergence) {
        rest.withLock { $0 = KeyReplayState(uses: uses[...]) }
        step()
        guard rest.withLock({ $0.uses.isEmpty && !$0.hasDiverged }) else { throw Divergence() }
    }

    func signature(over content: [UInt8]) -> [UInt8] {
        rest.withLock { rest in
            if case .signed(let statement)? = rest.uses.popFirst(), statement.content == content {
                return statement.signature
            }
            rest.hasDiverged = true
            return Identity.noSignature
        }
    }

    func openedKey() -> NewsroomKey? {
        rest.withLock { rest in
            if case .opened(let key)? = rest.uses.popFirst() { return key }
            rest.hasDiverged = true
            return nil
        }
    }

    /// The replay behaved differently from the recorded run.
    public struct Divergence: Error, CustomStringConvertible {
        /// The problem and the next step.
        public let description =
            "the replay signs different data from the recorded run; replay it with the bylined "
            + "that recorded it"
    }
}
