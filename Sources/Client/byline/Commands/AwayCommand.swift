internal import ArgumentParser
internal import BylineClient

struct AwayCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "away",
        abstract: "Show an away note beside your name.",
        discussion: """
            Colleagues see the note beside your name, and when their claim of one of your articles \
            is refused. The note stays until you clear it, or until you claim, ask for or wait for \
            an article. You keep your locks. In a queue, you stand behind the others until the \
            note ends. The note counts for all your linked machines.

            EXAMPLES
              byline away "lunch, back at 14:00"
              byline away --clear
            """)

    @Argument(help: ArgumentHelp("The note, of at most 256 bytes.", valueName: "note"))
    var words: [String] = []

    @Flag(name: .long, help: "Remove the note.")
    var clear = false

    @OptionGroup var daemon: DaemonOptions

    private var note: String? { words.isEmpty ? nil : words.joined(separator: " ") }

    func validate() throws {
        guard clear ? note == nil : note?.isEmpty == false else {
            throw ValidationError(
                "specify either a note, as in `byline away \"lunch\"`, or --clear")
        }
    }

    func run() async throws {
        let presence = try await daemon.home.ask { try await $0.setAway(note) }
        if let remark = note.flatMap(UsageHints.remark(aboutAwayNote:)) {
            Output.error("byline: \(remark)")
        }
        if daemon.json { return try Output.json(presence) }
        let text =
            presence.away.map { "Your away note is now \"\($0.note)\"." }
            ?? "You have no away note."
        try Output.lines([text])
    }
}
