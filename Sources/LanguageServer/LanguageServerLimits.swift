/// The limits and times of the language server.
public enum LanguageServerLimits {
    /// The largest message. It must hold a whole document, and the version store takes 50 MiB.
    public static let messageBytes = 64 << 20
    /// The UTF-16 code units in one chunk of a buffer. A keystroke copies one chunk.
    static let chunkUnits = 8_192
    /// The articles that a session can report as viewed.
    static let viewed = 8

    /// A closed document keeps its lock for this long, because editors reload a file by closing and
    /// opening it.
    static let reopening = Duration.milliseconds(500)
    /// The interval at which open files are compared with the disk.
    static let poll = Duration.milliseconds(400)
    /// A shorter absence of the daemon is a restart, which is not reported.
    static let daemonRestart = Duration.milliseconds(1_500)
    /// The shortest interval between two reports that the editor is active.
    static let activity = Duration.seconds(30)
    /// How long after a keystroke the editor counts as active.
    static let activeFor = Duration.seconds(120)
    /// Editors may send the last change after they have written the file. A save within this time
    /// shows that the change was no reload.
    static let lateChange = Duration.seconds(2)
    /// How long a request waits for a session to open, and how long the server tries to release its
    /// locks when it exits.
    static let daemonResponse = Duration.seconds(3)
    /// The delay that the code action "later" promises.
    static let laterMinutes = 10
}
