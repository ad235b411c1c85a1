internal import ArgumentParser

struct FolderCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "folder",
        abstract: "Lock a folder's documents when you open them.",
        discussion: """
            In a folder that you have added, opening a document in LibreOffice, Vim, nano, Emacs \
            or Kate claims it, and closing it releases it. Every command that takes an article \
            also accepts the path of a file in such a folder.

            EXAMPLES
              byline folder add ~/Articles --copy
              byline folder add /mnt/newsroom --share
              byline folder list
              byline folder remove ~/Articles
            """,
        subcommands: [
            FolderAddCommand.self, FolderListCommand.self, FolderRemoveCommand.self,
            FolderDeclineCommand.self, FolderWatchCommand.self, FolderIDCommand.self,
        ], defaultSubcommand: FolderListCommand.self)
}
