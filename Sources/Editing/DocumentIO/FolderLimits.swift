/// The caps and times of folders, each with its reason.
package enum FolderLimits {
    /// The directories in which `byline folder add` looks for a folder inside the new one.
    package static let searchedDirectories = 2_000
    /// Folders on one machine: what a member may announce.
    package static let folders = 16
    /// A folder's name, which leaves most of an article's id to the path.
    package static let nameBytes = 64
    /// What is read of a marker or of `.byline`: Vim's header is the longest.
    package static let markerBytes = 4_096
    /// What is read of a settings file or an ignore list.
    package static let settingsBytes = 1_024 * 1_024
    /// The newest files of a folder that the board lists.
    package static let listedFiles = 200
    /// Conflict files of one folder that are followed.
    package static let conflictFiles = 32
    /// For how long an editor's resolution of a conflict is repeated.
    static let resolutions = Duration.seconds(30 * 86_400)
    package static let resolutionPause = Duration.seconds(3_600)
    /// Warnings of one folder that are shown.
    package static let warnings = 8
    /// Alerts that wait for the daemon or the gateway.
    package static let pendingAlerts = 32
    /// The articles that a host lists for its guests.
    package static let listedForGuests = 50_000
    /// Events of the kernel that wait for the watcher. Beyond that, it reads the folder again.
    package static let queuedEvents = 32_768

    /// A new marker gets this long to be complete, and to show its process.
    package static let newMarker = Duration.seconds(5)
    /// A planted marker that keeps vanishing is planted this often in one tenure.
    package static let plantings = 8
    /// How long the verdict on a sync tool's ignore rules is used.
    package static let ignoreRules = Duration.seconds(10)
    /// A file server that takes longer to answer counts as gone.
    package static let serverAnswer = Duration.seconds(3)
    /// How long git may take. The watcher waits for it, and then judges without its answer.
    package static let gitAnswer = Duration.seconds(3)
    /// The longest that a directory's listing is used, however slow the server is.
    package static let listing = Duration.seconds(5)
    /// How long a watcher that is stopped goes on reporting saves and closed documents.
    package static let lastPasses = Duration.milliseconds(2_500)
    /// A listing that nobody has renewed in this time is dropped.
    package static let unusedListing = Duration.seconds(600)
    /// A planted marker is dated this long before its lock, which allows for different clocks.
    package static let backdating = Duration.seconds(600)

    /// Polling pauses for this many times its own duration, which bounds its share of a core.
    package static let pollFactor = 20
}
