internal import ArgumentParser
internal import BylineClient

/// What shells offer for a word that is still to be typed: what is there now, and nothing when no
/// daemon answers.
extension CompletionKind {
    /// The articles with which the command at hand can do something.
    static let articles: CompletionKind = .custom { words, _, _ in
        let command = words.dropFirst().first
        // Only `byline give --all` is followed by something: by whoever gets them.
        if words.contains("--all") { return command == "give" ? colleaguesHere(words) : [] }
        let locks: [Lock] = ask("/v1/locks", words)
        let isMine: Bool? =
            switch command {
            case "release", "give", "answer", "saved", "unsaved": true
            case "ask", "take", "unwait", "undo": false
            default: nil
            }
        return locks.filter { isMine == nil || $0.holder.isSelf == isMine }.map {
            offer($0.article, $0.holder.isSelf ? "yours" : "\($0.holder)")
        }
    }

    /// Colleagues who are here.
    static let colleagues: CompletionKind = .custom { words, _, _ in colleaguesHere(words) }

    private static func colleaguesHere(_ words: [String]) -> [String] {
        let members: [Presence] = ask("/v1/presence", words)
        return members.filter { !$0.isSelf && $0.state == .here }.map {
            offer($0.editor, "on \($0.device)")
        }
    }

    private static func ask<Item: Decodable>(_ path: String, _ words: [String]) -> [Item] {
        let home = words.firstIndex(of: "--home").flatMap { words.dropFirst($0 + 1).first }
        return (try? HomeLocation(home: home)).flatMap { BriefQuestion.ask(path, at: $0) } ?? []
    }

    /// One of the words, with what it is where the shell shows that, in the shell's own notation.
    /// They are other members' words.
    private static func offer(_ word: String, _ about: String) -> String {
        let (word, about) = (word.withoutControls, about.withoutControls)
        switch CompletionShell.requesting {
        case .fish?: return "\(word)\t\(about)"
        case .zsh?:
            let escaped = word.replacing("\\", with: "\\\\").replacing(":", with: "\\:")
            return "\(escaped):\(about)"
        // Bash expands what it is offered, as a command would be (compgen -W in bash(1)).
        default: return "'" + word.replacing("'", with: #"'\''"#) + "'"
        }
    }
}
