public enum LanguageServerLimits {
    /// The largest message. It must hold a whole document, and the version store takes 50 MiB.
    public static let messageBytes = 64 << 20
    /// The UTF-16 code units in one chunk of a buffer. A keystroke copies one chunk.
    static let chunkUnits = 8_192
    /// The articles that a session can report as viewed.
    static let viewed = 8

    /// The interval at which open files are compared with the disk.
    static let poll = Duration.milliseconds(400)
    /// How long the opening of a window waits for the daemon.
    static let loading = Duration.milliseconds(1_500)
    /// How long after a keystroke the editor counts as active.
    static let activeFor = Duration.seconds(120)
    /// How long the locks of a program that has stopped reporting are kept for the watcher, which
    /// looks at least every two seconds.
    static let watcherTakeover = Duration.seconds(5)
    /// How long a request waits for a session to open.
    static let daemonResponse = Duration.seconds(3)
}
