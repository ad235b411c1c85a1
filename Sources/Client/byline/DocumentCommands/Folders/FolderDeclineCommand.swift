internal import ArgumentParser
internal import BylineClient

struct FolderDeclineCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "decline",
        abstract: "Tell Byline that you do not use one of your colleagues' folders.",
        discussion: """
            Until you have added or declined each of their folders, your status is not green.

            EXAMPLES
              byline folder decline Photos
              byline folder decline Photos --undo
            """)

    @Argument(help: "The folder's name.")
    var name: String

    @Flag(name: .long, help: "Be reminded of the folder again.")
    var undo = false

    @OptionGroup var home: HomeOption

    func run() async throws {
        try await home.ask { client in
            let used = try await client.presence().filter { !$0.isSelf }.flatMap {
                $0.folders ?? []
            }
            try await client.setFolder(name, isDeclined: !undo)
            if !undo, !used.contains(name) {
                Output.error("byline: warning: no colleague uses \(name) now; check its spelling")
            }
        }
        try Output.lines([undo ? "\(name) is no longer declined." : "You have declined \(name)."])
    }
}
