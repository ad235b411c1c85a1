internal import ArgumentParser
internal import EditorActions

struct FolderRemoveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Stop watching a folder.",
        discussion: """
            Releases the folder's open documents, and removes the lock files that Byline put \
            there. The documents, the file .byline and your kept versions are not deleted.

            EXAMPLES
              byline folder remove ~/Articles
            """)

    @Argument(help: "The folder's directory.", completion: .directory)
    var directory: String

    @OptionGroup var home: HomeOption

    func run() async throws {
        if let watcher = try AlwaysOnWatcher(of: home.selection()) {
            return try await watcher.performCommand()
        }
        let path = try WatchedFolders(in: home.location()).remove(directory)
        try Output.lines(["\(path) is no longer watched."])
    }
}
