internal import ArgumentParser
internal import BylineClient
internal import FolderIdentity
internal import Glibc
internal import SystemAccess

struct LocksCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "locks",
        abstract: "List the held articles and their holders.",
        discussion: """
            It lists the locks that this machine knows of. STATUS has these warnings:

              unsaved         the holder has changes that are not saved yet
              reserved        the lock stays while its holder is offline
              offline         the holder's machine cannot be reached
              may be claimed  the holder has been offline for 15 s, and has no unsaved
                              changes
              not confirmed   somebody else may hold the article by now
              pending         nobody holds the article until a majority has confirmed
                              the claim (policy quorum)

            ABOUT has the title, the note, the desk and who is waiting. In a narrow terminal, it \
            is shortened or omitted. Nothing is omitted in a pipe.

            --verbose adds each lock's token, and its state as --json names it. For your own \
            articles, SEEN BY then shows how many machines have confirmed your claim, including \
            this one.

            EXAMPLES
              byline locks
              byline locks --desk sports
              byline locks --mine
              byline locks --editor Grace
              byline locks sports/
              byline locks --json
            """)

    @Argument(
        help: "Show only this article, or the articles in this directory.", completion: .articles)
    var path: String?

    @Flag(name: .long, help: "Show only your articles, on any of your linked machines.")
    var mine = false

    @Option(
        name: .long, help: ArgumentHelp("Show only this editor's articles.", valueName: "name"),
        completion: .colleagues)
    var editor: String?

    @OptionGroup var desk: DeskOption
    @OptionGroup var detail: VerboseOption
    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        guard mine, editor != nil else { return }
        throw ValidationError("--mine and --editor cannot be combined; use one of them")
    }

    func run() async throws {
        let desk = try desk.normalized
        let isInPath = try pathFilter()
        let needsPeople = !daemon.json
        let ((all, members), status) = try await daemon.home.askWithStatus { client in
            async let members = needsPeople ? client.presence() : []
            return try await (client.locks(desk: desk), members)
        }
        let atPath = all.filter { isInPath($0.article) }
        let locks = try await ofChosenEditor(atPath)
        if let path, atPath.isEmpty {
            await ArticleHints(typed: [path], home: daemon.home, use: .needsOnlyLocks).print()
        }
        let needsOutside = desk == nil && !mine && editor == nil && !daemon.json
        try Listing(status: status, isJSON: daemon.json, isVerbose: detail.verbose, desk: desk)
            .print(
                locks, among: members,
                outside: needsOutside ? await openOutside(where: isInPath) : [],
                isFiltered: path != nil || mine || editor != nil)
    }

    /// Returns a line for each document on this machine's shares that is open without a lock.
    private func openOutside(where isInPath: (String) -> Bool) async -> [String] {
        guard let home = try? daemon.home.location(), home.folderSettings.exists,
            let list = try? await DaemonClient(socketPath: home.socket).folders()
        else { return [] }
        let typed = path.flatMap { TypedArticle.among([$0], in: home).first }
        return list.folders.flatMap(\.openOutside).filter { file in
            ([file.article] + (file.alternatives ?? [])).contains {
                isInPath($0) || typed?.resembles($0) == true
            }
        }.map(\.sentence)
    }

    private func ofChosenEditor(_ locks: [Lock]) async throws -> [Lock] {
        guard mine || editor != nil else { return locks }
        var members = try await daemon.home.ask { try await $0.presence(desk: nil, editor: editor) }
        if mine { members = members.filter { $0.isSelf || $0.isOwn } }
        return locks.filter { lock in members.contains { $0.member == lock.holder.member } }
    }

    /// Returns the test for the ids that the argument selects.
    private func pathFilter() throws -> (String) -> Bool {
        guard let path else { return { _ in true } }
        if let directory = FolderDirectory(path, in: try daemon.home.location()) {
            return directory.contains
        }
        // Whole path components, at any depth: `sports/` finds `Articles/sports/final.md`.
        let parts = try daemon.home.articleID(of: path).split(separator: "/")
        return { $0.split(separator: "/").firstRange(of: parts) != nil }
    }
}
