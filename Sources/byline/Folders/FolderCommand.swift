internal import ArgumentParser

struct FolderCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "folder",
        abstract: "Lock the documents of a folder whenever you open them.",
        discussion: """
            In a folder that you have added, opening a document in LibreOffice, Vim, nano, Emacs \
            or Kate claims it, and closing it releases it. Every command that takes an article \
            also takes the path of a file there.

            EXAMPLES
              byline folder add ~/Articles --copy
              byline folder add /mnt/newsroom --share
              byline folder list
              byline folder remove ~/Articles
            """,
        subcommands: [
            FolderAddCommand.self, FolderListCommand.self, FolderRemoveCommand.self,
            FolderWatchCommand.self, FolderIDCommand.self,
        ], defaultSubcommand: FolderListCommand.self)
}
