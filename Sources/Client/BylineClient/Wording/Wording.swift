internal import FoundationEssentials
internal import Languages

/// Writes messages about one article from codes and fields.
///
/// An editor gets whole sentences in the editor's language, with short names. A terminal gets the
/// same sentences in English, and more details, but no initial capital and no final period.
package struct Wording: Sendable {
    package typealias Member = (editor: String, device: String)

    /// What the message calls the article.
    package let article: String
    package let now: Timestamp
    package let isForTerminal: Bool
    let language: Language
    let members: [Member]
    /// Stands for every time of day while ``place(of:in:)`` looks for one.
    private var timeMark: String?

    package static var terminal: Wording {
        Wording(terminalAbout: "", now: Timestamp(milliseconds: 0))
    }

    /// The wording for this process's editor, about no article.
    package static var editor: Wording { Wording(about: "") }

    package init(terminalAbout article: String, now: Timestamp, members: [Member] = []) {
        self.article = article
        self.now = now
        isForTerminal = true
        language = .english
        self.members = members
    }

    /// The wording for an editor.
    ///
    /// - Parameters:
    ///   - title: the article's title, by which an editor knows it better than by its id.
    ///   - folders: the names of the newsroom's folders. If there is only one, the article is
    ///     named without it.
    ///   - language: a language's code; by default that of this process's editor.
    package init(
        about article: String, title: String? = nil, members: [Member] = [],
        folders: Set<String> = [], now: Timestamp? = nil, language: String? = nil
    ) {
        let prefix = folders.count == 1 ? folders.joined() + "/" : ""
        let id = article.hasPrefix(prefix) ? String(article.dropFirst(prefix.count)) : article
        self.article = title.map { "“\($0)”" } ?? id
        self.now = now ?? Timestamp(Date())
        isForTerminal = false
        self.language = Language.named(language) ?? .current
        self.members = members
    }

    /// Translates a message, and fills in its placeholders. `{article}` needs no value.
    package func t(_ message: String, _ values: [String: String] = [:]) -> String {
        let values = values.merging(["article": article]) { given, _ in given }
        guard isForTerminal else { return language.t(message, values.mapValues(\.safeForEditor)) }
        return Placeholders.fill(Self.clause(of: message), with: values)
    }

    /// Translates a message whose form depends on `{count}`.
    package func tn(_ one: String, _ many: String, _ count: Int, _ values: [String: String])
        -> String
    {
        guard isForTerminal else {
            return language.tn(one, many, count, values.mapValues(\.safeForEditor))
        }
        return t(count == 1 ? one : many, values.merging(["count": "\(count)"]) { $1 })
    }

    /// Shows an English clause that the catalogue cannot have, such as a system's error.
    package func untranslated(_ clause: String) -> String {
        isForTerminal ? clause : (capitalized(clause) + ".").withoutControls
    }

    /// The article's id and a member's name keep their case.
    private func capitalized(_ clause: String) -> String {
        let names = [article] + members.map(\.editor)
        let beginsWithName = names.contains { clause.hasPrefix($0 + " ") }
        return beginsWithName ? clause : String(clause.asSentence.dropLast())
    }

    /// A clause that only a terminal gets.
    func detail(_ clause: String?) -> String? { isForTerminal ? clause : nil }

    /// A next step that only an editor gets. `byline` lists the commands for it instead.
    func advice(_ sentence: String) -> String? { isForTerminal ? nil : sentence }

    /// Makes one message of several.
    package func join(_ messages: [String?]) -> String {
        let all = messages.compactMap(\.self)
        guard isForTerminal else { return all.joined(separator: " ") }
        return (all.prefix(1) + all.dropFirst().map(capitalized)).joined(separator: ". ")
    }

    /// Turns "You lost it. Ask {name}." into "you lost it. Ask {name}".
    private static func clause(of message: String) -> String {
        guard message.hasSuffix(".") else { return message }
        let text = message.dropLast()
        return text.hasPrefix("Byline")
            ? String(text) : text.prefix(1).lowercased() + text.dropFirst()
    }

    package func time(_ time: Timestamp) -> String { timeMark ?? time.minute(now: now) }

    /// Returns where a message names `time`, which must be its only time of day.
    package func place(of time: Timestamp?, in message: (Wording) -> String?) -> TextTime? {
        var marking = self
        marking.timeMark = "\0"
        guard let time, let scalars = message(marking)?.unicodeScalars,
            let mark = scalars.firstIndex(of: "\0")
        else { return nil }
        // The message is sent without its direction marks.
        let offset = String(scalars[..<mark]).withoutControls.unicodeScalars.count
        return TextTime(time, offset: offset, length: self.time(time).unicodeScalars.count)
    }

    /// Formats a time as an age, for a terminal.
    package func ago(_ time: Timestamp) -> String {
        let seconds = Int(max(0, now.milliseconds - time.milliseconds) / 1_000)
        let days = seconds / 86_400
        return (days < 2 ? length(seconds: seconds) : "\(days) days") + " ago"
    }

    /// Returns "idle 12 min", for a terminal.
    package func idle(since last: Timestamp?) -> String {
        let seconds = last.map { Int(now.milliseconds - $0.milliseconds) / 1_000 } ?? 0
        let days = seconds / 86_400
        // Beacons count whole minutes.
        guard seconds >= 120 else { return "idle" }
        return "idle " + (days < 2 ? length(seconds: seconds) : "\(days) days")
    }

    /// Formats a duration, such as "30 s", "20 min" or "2 h".
    package func length(seconds count: Int) -> String {
        switch count {
        case ..<120: t("{seconds} s", ["seconds": "\(count)"])
        case ..<7_200: t("{minutes} min", ["minutes": "\(count / 60)"])
        default: t("{hours} h", ["hours": "\(count / 3_600)"])
        }
    }

    /// Returns how many characters of a text do not fit into `limit` bytes.
    package static func excess(of text: String, over limit: Int) -> Int {
        var bytes = 0
        return text.unicodeScalars.count {
            bytes += UTF8.width($0)
            return bytes > limit
        }
    }

    /// Tells an editor how much to cut from a request's field; nil if it fits into `limit` bytes.
    package func excess(of text: String, in field: String, over limit: Int) -> String? {
        let count = Self.excess(of: text, over: limit)
        guard count > 0 else { return nil }
        let fact =
            switch field {
            case "title": t("The headline is too long.")
            case "note": t("The note is too long.")
            case "message": t("The message is too long.")
            case "reason": t("The reason is too long.")
            case "desk": t("The desk is too long.")
            default: t("The text is too long.")
            }
        let advice = language.tn(
            "Shorten it by one character.", "Shorten it by about {count} characters.", count)
        return join([fact, advice])
    }
}
