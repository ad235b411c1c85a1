enum ActionLimits {
    /// The documents of one folder that the board's search covers, and the time to list them.
    static let listedDocuments = 50_000
    static let documentListing = Duration.seconds(10)
    /// The places that are searched for a folder, the time for each, and the results offered.
    static let searchedPlaces = 12
    static let folderSearch = Duration.seconds(1)
    static let suggestedFolders = 5
    /// The time for counting the articles of a directory that is offered.
    static let folderCount = Duration.milliseconds(500)
    /// How long a claim for a merge waits for a majority.
    static let ackSeconds = 2.0
    /// The largest report of a comparison or a merge.
    static let reportBytes = 1 << 28
    /// A merge's temporary file of this age was left by a process that has ended, on any machine.
    static let abandonedFile = Duration.seconds(600)
}
