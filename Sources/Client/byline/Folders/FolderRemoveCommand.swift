internal import ArgumentParser
internal import BylineClient
internal import DocumentIO
internal import Folders

struct FolderRemoveCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Stop watching a folder.",
        discussion: """
            Releases the folder's open documents, and removes the marker files that Byline put \
            there. The documents, the file .byline and your kept versions are not deleted.

            EXAMPLES
              byline folder remove ~/Articles
            """)

    @Argument(help: "The folder's directory.", completion: .directory)
    var directory: String

    @OptionGroup var home: HomeOption

    func run() throws {
        let location = try home.location()
        var settings = try FolderSettings.load(from: location)
        guard let entry = settings.entry(of: directory) else {
            throw Failure(
                .other, "\(directory) is not one of your folders; `byline folder list` shows them")
        }
        // A running watcher removes the markers itself.
        if !WatcherLock.isTaken(home: location) {
            try FolderWatcher(home: location) { _ in }.cleanUp(entry.path)
        }
        settings.remove(entry)
        try settings.save(in: location)
        try Output.lines(["\(entry.path) is no longer watched."])
    }
}
