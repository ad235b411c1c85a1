internal import Replication

/// How strongly a take-over overrides the current holder.
public enum TakeoverMode: Int, Hashable, Comparable, Sendable, Codable {
    /// Refuse if the take-over would interrupt an active editor.
    case asking
    /// The caller has confirmed that the holder may be active.
    case confirmed
    /// A program may interrupt a person.
    case forced

    /// Orders modes from weakest to strongest.
    public static func < (left: TakeoverMode, right: TakeoverMode) -> Bool {
        left.rawValue < right.rawValue
    }
}
