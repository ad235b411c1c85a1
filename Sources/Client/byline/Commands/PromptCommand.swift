internal import ArgumentParser
internal import BylineClient

struct PromptCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "prompt",
        abstract: "Print a summary of your locks for a shell prompt.",
        discussion: """
            Prints one short line for a shell prompt or a status bar. `budget-2025 +2 ?1` means \
            that you hold three articles, and that one colleague has asked for one of them. The \
            line ends with `unconfirmed` if your daemon cannot confirm that you still hold them. \
            Prints nothing if you hold no articles or the daemon is not responding.

            EXAMPLES
              PS1='$(byline prompt) '$PS1        in ~/.bashrc
              RPROMPT='${$(byline prompt)//\\%/%%}'
                                                 in ~/.zshrc, after setopt promptsubst
            """)

    @OptionGroup var home: HomeOption

    /// The fields of a lock that the prompt needs.
    private struct Lock: Decodable {
        let article: String
        let state: LockState
        let holder: Holder
        let line: [Waiter]
    }

    func run() throws {
        let locks =
            QuickRequest.get(.locks, query: [("mine", "true")], at: try home.location()) ?? []
        let mine = locks.filter { $0.holder.isSelf && $0.state != .pending }
        guard let first = mine.first else { return }
        let questions = mine.flatMap(\.line).count(where: \.asks)
        let name = ShortPaths(mine.map(\.article)).ending(of: first.article)
        let limit = CommandLimits.promptCells
        let words = [
            name.contains("/") ? name.cutInMiddle(toCells: limit) : name.cut(toCells: limit),
            mine.count > 1 ? "+\(mine.count - 1)" : nil,
            questions > 0 ? "?\(questions)" : nil,
            mine.contains { $0.state == .unverified } ? "unconfirmed" : nil,
        ]
        try Output.lines([words.compactMap { $0 }.joined(separator: " ")])
    }
}
