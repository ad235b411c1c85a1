internal import BylineClient
internal import DocumentIO
internal import PrivateFiles
internal import TimeLimits

/// The articles on a command line, and the hints for those that may have meant another one.
struct ArticleHints {
    enum Use {
        /// The command claims the article. The daemon's answer names colleagues' similar locks.
        case claims
        /// The daemon's answer names all similar locks.
        case explains
        /// The command lists locks, for which files that are free do not matter.
        case lists
        case other
    }

    let typed: [String]
    let home: HomeOption
    var use = Use.other

    /// Returns a hint for each argument that is not the article which it resembles.
    func texts() async -> [String] {
        guard !typed.isEmpty, let location = try? home.location() else { return [] }
        var texts: [String] = []
        var locks: [Lock]?
        let daemonNamesLocks = use == .claims || use == .explains
        for word in typed {
            guard let article = TypedArticle(word, in: location) else { continue }
            let files = use == .lists ? [] : article.similarFiles()
            if daemonNamesLocks, files.isEmpty { continue }
            if locks == nil { locks = await Self.locks(at: location) }
            let known = locks ?? []
            // Whoever holds the typed id probably means it. Only a colleague's lock is then a risk.
            let isHeld = use != .claims && known.contains { $0.article == article.id }
            let held = known.filter { lock in
                let isSimilar = files.contains(lock.article) || article.resembles(lock.article)
                return isSimilar && !(isHeld && lock.holder.isSelf)
            }
            let free = isHeld ? [] : files.filter { file in !held.contains { $0.article == file } }
            let similar: [(String, Holder?)] =
                held.map { ($0.article, $0.holder) } + free.map { ($0, nil) }
            if !similar.isEmpty { texts.append(text(for: word, id: article.id, similar: similar)) }
        }
        return texts
    }

    func print() async {
        for text in await texts() { Output.error("byline: warning: \(text)") }
    }

    /// The command itself reports a daemon that does not answer.
    private static func locks(at home: HomeLocation) async -> [Lock] {
        // `edit` and `view` must not pass this connection on to their command.
        InheritedDescriptors()
        let client = DaemonClient(socketPath: home.socket)
        return await within(CommandLimits.hintAnswer) { (try? await client.locks()) ?? [] } ?? []
    }

    private func text(for word: String, id: String, similar: [(String, Holder?)]) -> String {
        let named = similar.prefix(CommandLimits.similarArticles)
        Output.keepWhole([id] + named.map(\.0))
        let articles = named.map { article, holder in
            article + (holder.map { $0.isSelf ? " (which you hold)" : " (held by \($0))" } ?? "")
        }
        let rest = similar.count - named.count
        let list = Phrases.list(articles + (rest > 0 ? ["\(rest) more"] : []))
        let words = CommandLine.arguments.dropFirst()
        var command = ["byline"] + words.map(\.quotedForShell)
        // The first word is the command, which may be spelled like the article.
        if let index = words.dropFirst().firstIndex(of: word), let meant = named.first?.0 {
            command[index] = meant.quotedForShell
        }
        let risk = use == .claims ? ", so this locks no file" : ""
        return "\(id) is a different article from \(list)\(risk); for "
            + (similar.count == 1 ? "that one" : "the first")
            + ", run `\(command.joined(separator: " "))`"
    }
}
