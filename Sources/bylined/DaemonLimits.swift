internal import Newsroom

/// The times of the daemon, and the caps of what it answers.
enum DaemonLimits {
    /// How long stopping may take: less than service managers wait before they kill; a goodbye
    /// takes a second at most.
    static let stopping = Duration.seconds(15)
    /// How long a sleep is delayed: time for the announcement to pass a disk write and Wi-Fi.
    static let sleepDelay = Duration.milliseconds(500)
    /// Between two reports to a service manager that does not say how often it wants them.
    static let report = Duration.seconds(10)
    /// How long something may take before people want to know what it is.
    static let unexplained = Duration.seconds(3)
    /// Tenures in one answer: several screens of any program, about half a megabyte of JSON.
    static let tenures = 1_000
    /// Services of which the node hears in one tick: a large newsroom's within some seconds, and of
    /// a flood no more than a dial or two a service.
    static let servicesAtOnce = 64
    /// Before the node hears again of services for which it had no room: dials make some.
    static let crowdedPause = Span.seconds(1)
    /// Between two looks at what changes without news: soon enough for people.
    static let refresh = Duration.seconds(3)
    /// Alerts about files that `byline folder list` and the board show.
    static let fileAlerts = 20
    /// An alert's text: a sentence with three article ids.
    static let fileAlertBytes = 2_048
    /// Claims and releases of one member that watchers are told one by one in each `newsPeriod`: a
    /// whole edition that a colleague's program takes at once.
    static let newsOfMember = 256
    /// See `newsOfMember`.
    static let newsPeriod = Span.seconds(10)
    /// Watchers begin anew once a member has left out no news for so long.
    static let newsPause = Span.seconds(2)
    /// They do so at the latest after this time, however it goes on.
    static let newsGap = Span.seconds(30)
    /// Lines of the log that wait for whoever reads them; more are dropped.
    static let logLines = 10_000
    /// For how long events gather for the log, hooks and the desktop: nobody sees the delay.
    static let sinkPause = Duration.milliseconds(100)
    /// Events that wait for these, as when the home's file system hangs; more are dropped.
    static let sinkEvents = 10_000
    /// Frames in the backtrace of a crash: more than any stack without runaway recursion has.
    static let backtraceFrames = 64
    /// Members that a sentence names.
    static let namedMembers = 5
    /// Interfaces that a sentence names.
    static let namedInterfaces = 10
    /// Seconds that a holder has to answer who asks: enough to read it, few enough to wait for.
    static let askSeconds = 120.0
    /// The most seconds that a wait may take: a year and a day is longer than anybody waits.
    static let waitSeconds = 366 * 86_400
    /// Seconds for which an invite is good: it waits for a colleague's next day at the office.
    static let inviteSeconds: UInt64 = 7 * 86_400
    /// The most seconds for which an invite may be good.
    static let inviteSecondsMax: Int64 = 365 * 86_400
}
