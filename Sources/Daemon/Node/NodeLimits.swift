/// The size limits of the node's messages.
enum NodeLimits {
    /// The maximum number of interfaces listed in a message.
    static let namedInterfaces = 10
}
