internal import ArgumentParser
internal import EditorActions

struct RestoreCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Write a kept version of a file beside it.",
        discussion: """
            The copy gets a new name, such as budget.restored-1a2b3c4d.odt. The document itself is \
            never changed. `byline versions` lists the kept versions.

            The copy goes into your home directory instead if the document's directory is missing \
            or unavailable. It also goes there if your sync tool may ignore the document, so that \
            a private document does not reach your colleagues under the new name.

            EXAMPLES
              byline restore budget.odt 1a2b3c4d
            """)

    @OptionGroup var file: FileArgument

    @Argument(help: "The version's id, or a prefix of it.")
    var version: String

    @OptionGroup var daemon: DaemonOptions

    func run() throws {
        let copy = try KeptVersions(of: file.file, in: daemon.home.location()).restore(version)
        if daemon.json { return try Output.json(copy) }
        Output.keepWhole([copy.path])
        try Output.lines(["Wrote version \(copy.revision) to \(copy.path)"])
        if copy.private { Output.error("byline: only you have permission to read that file") }
    }
}
