internal import ArgumentParser
internal import BylineClient

/// Detects an unknown subcommand and suggests the one that was probably meant.
enum CommandName {
    /// Validates the first argument, or the second one after `help`.
    static func check(_ arguments: [String]) throws(Obstacle) {
        let isHelp = arguments.first == "help"
        guard let word = isHelp ? arguments.dropFirst().first : arguments.first,
            !word.hasPrefix("-"), word != "help",
            !commands.contains(where: { $0.commandName == word })
        else { return }
        let typed = word.prefix(64)
        let guess = suggestion(by: word).map { "did you mean `byline \($0)`? " } ?? ""
        throw Obstacle("there is no command \"\(typed)\"; \(guess)`byline help` lists all commands")
    }

    private static let commands = Byline.configuration.subcommands.map { $0.configuration }
    static let all = commands.filter(\.shouldDisplay).compactMap(\.commandName)

    /// Returns the command that `word` is a synonym, a prefix or a misspelling of.
    static func suggestion(by word: String) -> String? {
        let word = word.prefix(64).lowercased()
        if let command = synonyms[word] { return command }
        if word.count > 1, let command = all.first(where: { $0.hasPrefix(word) }) { return command }
        return all.nearest(to: word)
    }

    private static let synonyms = [
        "lock": "claim", "hold": "claim", "checkout": "claim", "acquire": "claim",
        "unlock": "release", "free": "release", "rm": "release",
        "drop": "release", "delete": "release", "checkin": "release",
        "steal": "take", "force": "take", "grab": "take", "hand": "give", "transfer": "give",
        "list": "locks", "ls": "locks", "users": "who", "presence": "who",
        "log": "history", "blame": "history",
        "open": "edit", "run": "edit", "read": "view", "show": "view", "verify": "check",
        "follow": "watch", "tail": "watch", "events": "watch", "info": "status",
        "create": "init", "found": "init", "reply": "answer", "request": "ask", "web": "board",
        "quit": "leave", "wait": "claim --wait", "back": "away --clear", "add": "invite",
        "kick": "remove", "reserve": "claim --reserve",
        "start": "daemon start", "stop": "daemon stop", "restart": "daemon restart",
        "logs": "daemon logs",
        "save": "saved", "explain": "why", "settings": "config", "options": "config",
        "version": "--version", "ban": "remove", "grant": "promote", "renew": "rekey",
        "rotate": "rekey",
    ]
}
