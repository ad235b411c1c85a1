/// A response whose HTTP status distinguishes success (200) from other outcomes.
public protocol StatusReply: Codable, Hashable, Sendable {
    /// The HTTP status.
    var status: Int { get }
}
