/// The size limits and timeouts for folders, each with its reason.
package enum FolderLimits {
    /// The files and directories that a search of the folders looks at, such as a command's search
    /// for the file that was meant.
    package static let searchedEntries = 30_000
    /// How long that search may take. A hint is not worth a wait.
    static let hintSearch = Duration.milliseconds(500)
    /// The maximum number of folders on one machine, which is as many as a member may announce.
    package static let folders = 16
    /// The maximum bytes in a folder's name. Most of an article's id is left for the path.
    package static let nameBytes = 64
    /// The maximum bytes read from a marker or `.byline`: enough for Vim's header, the longest.
    package static let markerBytes = 4_096
    /// The maximum bytes read from a settings file or an ignore list.
    package static let settingsBytes = 1_024 * 1_024
    /// The longest that a directory's listing is used, however slow the server is.
    package static let listing = Duration.seconds(5)
    /// A listing that nobody has renewed in this time is dropped.
    package static let unusedListing = Duration.seconds(600)
    /// Polling pauses for this many times its own duration, which bounds its share of a core.
    package static let pollFactor = 20
}
