/// The caps of what is shown on the editor's desktop. Tests give shorter times.
public struct NotificationLimits: Sendable {
    /// Notifications that wait for a desktop; the oldest go first: the newest say how things are.
    static let waiting = 16
    /// Bytes of a text that is shown: about what fits into one notification.
    static let textBytes = 512
    /// Notifications whose buttons work at one time; each takes a thread. Others show none.
    static let withButtons = 8

    /// How long buttons work. The notification is then withdrawn.
    public var buttons = Duration.seconds(600)
    /// How long the notification service may take to start: D-Bus's default for a call.
    public var startup = Duration.seconds(25)
    /// How long a running service has to take one.
    public var answer = Duration.seconds(2)
    /// Before one that nobody took is tried again: an editor logs in, a desktop restarts.
    public var pause = Duration.seconds(5)
    /// Tries for each, at least a minute in all. After that, `byline notices` still lists a loss.
    public var tries = 12

    /// The caps of a daemon.
    public init() {}
}
