internal import Newsroom

/// The timeouts and size limits of the daemon's process and its services.
enum DaemonLimits {
    /// How often an open door checks its deadlines, and reports to the admin.
    static let doorTick = Duration.milliseconds(500)
    /// How long a restarted daemon waits to learn whether a door's invite has been used.
    static let doorSync = Duration.seconds(3)
    /// The pause before a door's invite is withdrawn again, after the disk has refused.
    static let withdrawalPause = Duration.seconds(10)
    /// The doors that one search calls. Anyone on the network can announce thousands.
    static let doorsAtOnce = 16
    /// The addresses of one door that one search calls.
    static let doorAddresses = 4
    /// The shutdown deadline, shorter than a service manager's kill timeout. A goodbye takes at
    /// most a second.
    static let shutdownTimeout = Duration.seconds(15)
    /// How long a sleep is delayed: time for the announcement to pass a disk write and Wi-Fi.
    static let sleepDelay = Duration.milliseconds(500)
    /// The interval between status reports to a service manager that sets no watchdog timeout.
    static let report = Duration.seconds(10)
    /// How long an operation may take before it prints a progress message.
    static let progressDelay = Duration.seconds(3)
    /// How long the set-up page looks for a member before it offers an address field.
    static let setupJoin = Duration.seconds(15)
    /// The set-up's server ends after this time without a request. An open page sends some.
    static let setupIdleSeconds = 15 * 60
    /// The same while it has a recovery code that the founder may not have printed: a working day.
    static let setupSheet = Duration.seconds(8 * 3_600)
    /// The interval at which that server looks for work, and for its end.
    static let setupPause = Duration.milliseconds(200)
    /// The maximum number of discovered services passed to the node per tick. A large newsroom is
    /// found within seconds, and a flood costs at most one or two dials per service.
    static let servicesAtOnce = 64
    /// The delay before retrying services that did not fit in the node's address book. Dials free
    /// up space.
    static let discoveryRetryDelay = Span.seconds(1)
    /// How long a call may wait for avahi-daemon. A healthy one answers within milliseconds, and a
    /// hung one must not keep the daemon from stopping.
    static let avahiAnswer = Duration.seconds(2)
    /// The maximum number of queued log lines. Further lines are dropped.
    static let logLines = 10_000
    /// Frames in the backtrace of a crash: more than any stack without runaway recursion has.
    static let backtraceFrames = 64
    /// The pause between two rounds of indexing the history and returning freed memory.
    static let upkeepPause = Duration.seconds(30)
    /// The free bytes that the allocator may keep at the end of a heap.
    static let spareHeapBytes: Int32 = 1 << 20
    /// The unanswered queries for its own service after which a daemon counts as undiscoverable.
    static let findabilityAttempts = 2
    /// The pause before each of them. A responder claims its names within about two seconds.
    static let findabilityPause = Duration.seconds(2)
    /// The pause between two such checks, so that a fault is seen within half a minute.
    static let findabilityPeriod = Duration.seconds(20)
    /// How long the doctor waits for the disk to read the settings.
    static let settingsRead = Duration.seconds(5)
}
