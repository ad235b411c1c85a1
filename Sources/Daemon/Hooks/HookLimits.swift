/// The limits on running hooks. Tests use shorter times.
public struct HookLimits: Sendable {
    /// The maximum number of concurrent hooks, kept low so that scripts do not slow the editor's
    /// machine.
    public static let maxConcurrent = 4
    /// The maximum number of queued events. Further events are dropped and counted. A starting
    /// daemon learns of all locks at once, and a newsroom has hundreds.
    public static let waiting = 1_024
    /// The maximum size of an event in JSON. A pipe buffers this much, so the daemon never blocks
    /// on a hook that does not read. A lock takes a few hundred bytes.
    static let eventBytes = 65_536
    /// The number of bytes of a hook's output that are logged. The rest is read and discarded.
    static let outputBytes = 4_096
    /// How often the daemon checks whether a terminated hook's children have ended.
    static let groupPoll = Duration.milliseconds(50)

    /// How long a hook may run before it is sent SIGTERM.
    public var timeout = Duration.seconds(10)
    /// The time from SIGTERM to SIGKILL. It is also the time that a running hook gets to finish
    /// when the daemon stops.
    public var grace = Duration.seconds(2)

    public init() {}
}
