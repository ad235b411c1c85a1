package import BylineClient

/// Who wrote a text of a conflict.
package enum TextAuthor: Codable, Hashable, Sendable, CustomStringConvertible {
    case thisEditor
    case ownAgent(name: String)
    /// A colleague's name and machine, such as "Grace on host-2".
    case colleague(name: String)

    private static let you = "you"
    private static let agentPrefix = "your agent "

    package init(_ holder: Holder) {
        guard holder.isSelf else {
            self = .colleague(name: "\(holder)")
            return
        }
        self = holder.agent.map(Self.ownAgent) ?? .thisEditor
    }

    /// Parses an author from the plain name under which versions up to 0.12.0 stored every author.
    init(stored name: String) {
        if name.hasPrefix(Self.agentPrefix) {
            self = .ownAgent(name: String(name.dropFirst(Self.agentPrefix.count)))
        } else {
            self = name == Self.you ? .thisEditor : .colleague(name: name)
        }
    }

    /// The author's name for a terminal, and for the API's `author` fields.
    package var description: String { name(in: .terminal) ?? Self.you }

    /// Returns the author's name for a message; nil for this editor, because a message about her
    /// needs different wording.
    package func name(in words: Wording) -> String? {
        switch self {
        case .thisEditor: nil
        case .ownAgent(let name): words.t("your agent {agent}", ["agent": name])
        case .colleague(let name): words.name(ofMember: name)
        }
    }
}

/// What is known of a text whose author is unknown.
enum TextOrigin: Codable, Hashable, Sendable {
    case article, writtenHere, writtenElsewhere, writtenOver
    case held(by: TextAuthor)
    case copy(device: String)

    /// Parses the title under which versions up to 0.12.0 stored an origin.
    init?(stored title: String) {
        let fixed: [String: TextOrigin] = [
            "the article's text": .article, "the text written on this machine": .writtenHere,
            "the text written on another machine": .writtenElsewhere,
            "the text written over it": .writtenOver,
        ]
        if let origin = fixed[title] {
            self = origin
        } else if title.hasPrefix("the text that "), title.hasSuffix(" had") {
            let name = title.dropFirst("the text that ".count).dropLast(" had".count)
            self = .held(by: TextAuthor(stored: String(name)))
        } else if title.hasPrefix("the text on ") {
            self = .copy(device: String(title.dropFirst("the text on ".count)))
        } else {
            return nil
        }
    }

    func title(_ words: Wording) -> String {
        switch self {
        case .article: words.t("the article's current version")
        case .writtenHere: words.t("the version written on this machine")
        case .writtenElsewhere: words.t("the version written on another machine")
        case .writtenOver: words.t("the version written over it")
        case .held(let holder):
            holder.name(in: words).map { words.t("the version that {name} had", ["name": $0]) }
                ?? words.t("the version that you had")
        case .copy(let device): words.t("the version on {device}", ["device": device])
        }
    }
}
