internal import Newsroom

/// The limits of the node's messages and of the work on its loop.
enum NodeLimits {
    /// The maximum number of interfaces listed in a message.
    static let namedInterfaces = 10
    /// A longer pause between two actions is a stall. A healthy node ticks twice as often.
    static let stall = Span.seconds(1)
    /// A write that takes longer has stalled. A busy hard disk needs a second or two.
    static let diskStall = Span.seconds(8)
    /// A larger frame is verified on another thread. This many bytes hold about 30 signatures.
    static let frameBytesOnLoop = 8 * 1_024
    /// The entries of such a frame are merged in parts of this size: about 100 claims.
    static let frameBytesAtOnce = 24 * 1_024
    /// The pause between two parts, in which the loop reads its sockets. It must outlast the tasks
    /// that a part leaves behind, or the loop runs the next part without reading.
    static let partPause = Duration.milliseconds(5)
    /// The claims and addresses that the debug log remembers, so that it writes each only once.
    static let loggedItems = 65_536
}
