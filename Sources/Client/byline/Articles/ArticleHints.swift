internal import BylineClient
internal import FileFacts
internal import FolderIdentity
internal import Synchronization
internal import SystemAccess

/// The articles on a command line, and the hints for those that may have meant another one.
///
/// A hint costs a request and a search of the folders. So a command looks for one only before a
/// claim, or after an answer that could mislead, such as "it is free".
struct ArticleHints {
    enum Use {
        /// The command claims the article. The daemon's answer names colleagues' similar locks.
        case claims
        /// The command is about a file, or its answer names all similar locks.
        case needsOnlyFiles
        /// The command lists locks, for which files that are free do not matter.
        case needsOnlyLocks
        case other
    }

    private static let isDone = Atomic(false)
    /// The result of the command's search, so that its check and its hints share one.
    private static let searched = Mutex<[TypedArticle]?>(nil)

    let typed: [String]
    let home: HomeOption
    var use = Use.other

    /// Whether a command's error could come from a mistyped article.
    static func mayExplain(_ error: any Error) -> Bool {
        guard let failure = error as? Failure else { return error is Problem }
        return !failure.isAboutOwnLock && ![.noDaemon, .usage, .output].contains(failure.status)
    }

    /// Returns the ids of the arguments. Every command about a lock gets its ids here.
    ///
    /// It refuses a name that Byline has shortened, and one that is only the end of a file's path.
    /// The command would otherwise report on an article that nobody means, while a colleague holds
    /// the file. Such a name is accepted if it has a lock, so that this lock can still be ended.
    ///
    /// - Parameter acquires: whether the command tries to get the article. It then disregards the
    ///   name's own lock while a colleague holds the file, because that lock may be a mistake too.
    func checkedIDs(acquires: Bool = false) async throws -> [String] {
        let ids = try typed.map(home.articleID)
        for named in TypedArticle.among(typed, in: try home.location())
        where named.mayNameFile || named.isShortened {
            // `check` runs before every save, so the usual case must not search the folders.
            if !acquires, try await home.ask({ try await $0.lock(of: named.id) }) != nil {
                continue
            }
            let article = try articles().first { $0.argument == named.argument } ?? named
            guard article.isShortened || !article.missedFiles.isEmpty else { continue }
            let locks = try await home.ask { try await $0.locks() }
            let meant = similar(to: article, among: locks, listsAll: true).filter {
                article.isShortened || article.missedFiles.contains($0.0)
            }
            let isHeldByColleague = meant.contains { $0.1?.isSelf == false }
            guard isHeldByColleague || !locks.contains(where: { $0.article == article.id }) else {
                continue
            }
            throw refusal(of: article, meaning: meant)
        }
        return ids
    }

    func checkedID(acquires: Bool = false) async throws -> String {
        try await checkedIDs(acquires: acquires)[0]
    }

    private func refusal(of typed: TypedArticle, meaning meant: [(String, Holder?)]) -> Failure {
        Output.keepWhole([typed.argument])
        guard let first = meant.first?.0 else {
            return Failure(
                .usage,
                "\(typed.argument) is a shortened name. Give the whole id, which "
                    + "`byline locks --json` shows")
        }
        var failure = Failure(
            .usage, "\(typed.argument) is only a part of the name of \(list(meant))")
        var steps = [(meant.count == 1 ? "for that one:" : "for the first:", first)]
        if typed.isInFolder, !typed.isShortened {
            steps.append(("for a new file:", "./" + typed.argument))
        }
        let rows = steps.map { [Cell($0), Cell(command(replacing: typed, by: $1))] }
        failure.commands = Table.lines(nil, rows).map { "  " + $0 }
        return failure
    }

    /// Prints a hint for each argument that is not the article which it resembles. Only a command's
    /// first call does anything.
    ///
    /// - Parameter answers: the locks that their warnings name are left out.
    func print(after answers: [LockAnswer] = []) async {
        guard !Self.isDone.exchange(true, ordering: .relaxed), var articles = try? articles()
        else { return }
        if use == .claims || use == .needsOnlyFiles {
            articles.removeAll(where: \.similarFiles.isEmpty)
        }
        guard !articles.isEmpty, let locks = try? await locks() else { return }
        let named = answers.flatMap { $0.similarLocks ?? [] }
        for article in articles {
            let similar = similar(to: article, among: locks, listsAll: use == .claims)
                .filter { !named.contains($0.0) }
            guard !similar.isEmpty else { continue }
            Output.error("byline: warning: \(text(for: article, similar: similar))")
        }
    }

    private func articles() throws -> [TypedArticle] {
        if let known = Self.searched.withLock({ $0 }) { return known }
        let found = TypedArticle.among(
            typed, in: try home.location(), findsFiles: use != .needsOnlyLocks)
        Self.searched.withLock { $0 = found }
        return found
    }

    private func locks() async throws -> [Lock] {
        let client = DaemonClient(socketPath: try home.location().socket)
        return await within(CommandLimits.hintAnswer) { (try? await client.locks()) ?? [] } ?? []
    }

    /// Returns the articles that the user may have meant, each with its holder; the held ones
    /// first.
    private func similar(to article: TypedArticle, among locks: [Lock], listsAll: Bool)
        -> [(String, Holder?)]
    {
        let files = article.similarFiles
        // Whoever holds the typed id probably means it. Only a colleague's lock is then a risk.
        let isHeld = !listsAll && locks.contains { $0.article == article.id }
        let held = locks.filter { lock in
            let isSimilar = files.contains(lock.article) || article.resembles(lock.article)
            return isSimilar && !(isHeld && lock.holder.isSelf)
        }
        let free = isHeld ? [] : files.subtracting(held.map(\.article)).sorted()
        return held.map { ($0.article, $0.holder) } + free.map { ($0, nil) }
    }

    private func text(for typed: TypedArticle, similar: [(String, Holder?)]) -> String {
        Output.keepWhole([typed.id])
        let risk = use == .claims && !typed.isInFolder ? ", so a claim of it locks no file" : ""
        return "\(typed.id) is a different article from \(list(similar))\(risk). For "
            + (similar.count == 1 ? "that one" : "the first")
            + ", run `\(command(replacing: typed, by: similar[0].0))`"
    }

    private func list(_ similar: [(String, Holder?)]) -> String {
        let named = similar.prefix(CommandLimits.similarArticles)
        Output.keepWhole(named.map(\.0))
        let articles = named.map { article, holder in
            article + (holder.map { $0.isSelf ? " (which you hold)" : " (held by \($0))" } ?? "")
        }
        let rest = similar.count - named.count
        return Phrases.list(articles + (rest > 0 ? ["\(rest) more"] : []))
    }

    /// Returns this process's command line with another article.
    private func command(replacing typed: TypedArticle, by meant: String) -> String {
        var words = Array(CommandLine.arguments.dropFirst())
        // The first word is the command, which may be spelled like the article.
        if let index = words.dropFirst().firstIndex(of: typed.argument) { words[index] = meant }
        return (["byline"] + words.map(\.quotedForShell)).joined(separator: " ")
    }
}
