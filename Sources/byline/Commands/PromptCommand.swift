internal import ArgumentParser
internal import BylineClient

struct PromptCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "prompt",
        abstract: "Print what you hold, in a few letters for a shell's prompt or a status bar.",
        discussion: """
            `budget-2025 +2 ?1` says that you hold three articles, and that one colleague asks for \
            one of them. Prints nothing when you hold none, or when no daemon answers.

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
        let locks: [Lock] = BriefQuestion.ask("/v1/locks", at: try home.location()) ?? []
        let mine = locks.filter { $0.holder.isSelf && $0.state != .pending }
        guard let first = mine.first else { return }
        let questions = mine.flatMap(\.line).count(where: \.asks)
        let words = [
            first.article.cut(toCells: CommandLimits.promptCells),
            mine.count > 1 ? "+\(mine.count - 1)" : nil,
            questions > 0 ? "?\(questions)" : nil,
        ]
        try Output.lines([words.compactMap { $0 }.joined(separator: " ")])
    }
}
