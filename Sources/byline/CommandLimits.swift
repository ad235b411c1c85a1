enum CommandLimits {
    /// How long a new folder watcher waits for the last one to finish.
    static let watcherLock = Duration.seconds(3)
    /// Between two tries to reach a daemon that went away: it takes about a second to restart, and
    /// has ten to hear from its sessions.
    static let reconnect = Duration.milliseconds(250)
    /// How long a prompt or a completion waits for the daemon: nobody notices.
    static let briefMicroseconds = 40_000
    /// The longest answer that it reads: some thousand locks.
    static let briefBytes = 4 * 1024 * 1024
    /// The most of an article's name that a prompt has room for.
    static let promptCells = 24
    /// Between two drawings of the view of `byline watch`: fast enough for the eye.
    static let viewPause = Duration.milliseconds(100)
    /// After which the ages that the view shows are drawn anew.
    static let viewAge = Duration.seconds(10)
    /// Events that the view remembers: more than any terminal has lines.
    static let viewedEvents = 500
    /// How long a daemon that has just started needs to know who is here: within five seconds it
    /// hears them, or is cut off.
    static let acquaintance = Duration.seconds(6)
    /// What takes longer is said.
    static let patience = Duration.seconds(1)
    /// Between two looks at whether a terminal was used: the kernel notes it every eight seconds,
    /// and two minutes make somebody idle.
    static let activity = Duration.seconds(20)
    /// What a program may take to save its work between SIGTERM and SIGKILL.
    static let termination = Duration.seconds(5)
    /// A command that ends sooner may only have launched an editor: nobody edits that fast.
    static let launcher = Duration.seconds(10)
    /// Characters of pasted text that are searched for a recovery code: a long mail, and at four
    /// bytes each still less than a request may have.
    static let pastedCharacters = 12_000
    /// Characters of an action's payload in a line for people; all of it is in `--json`.
    static let payloadShown = 160
    /// An opener of web pages that fails does so before this.
    static let opener = Duration.seconds(3)
    /// How long a lock may take to move after a yield has begun: its deadline, and a margin.
    static let handover = Duration.seconds(7)
}
