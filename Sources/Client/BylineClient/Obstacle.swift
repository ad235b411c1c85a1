/// An error with a message for the user that gives the subject, the cause or limit, and the next
/// step.
public struct Obstacle: Error, Hashable, CustomStringConvertible {
    /// The message, without initial capital or final period.
    public let description: String

    /// Creates an error with a message.
    public init(_ description: String) { self.description = description }
}
