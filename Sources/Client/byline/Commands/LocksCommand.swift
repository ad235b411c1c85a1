internal import ArgumentParser
internal import BylineClient
internal import Glibc

struct LocksCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "locks",
        abstract: "List the held articles and their holders.",
        discussion: """
            An article that is not listed is free. `orphaned` means that the holder is gone: \
            anyone may claim the article, unless it has unsaved changes. `idle` means that the \
            holder has been inactive for two minutes. `unverified` means that your daemon cannot \
            confirm that you still hold the article. `pending` (policy quorum) means that nobody \
            holds it yet: a majority must first acknowledge the claim.

            SINCE shows when the lock began. For your own articles, SEEN BY shows how many \
            machines have acknowledged your claim, including this one.

            EXAMPLES
              byline locks
              byline locks --desk sports
              byline locks --json
            """)

    @OptionGroup var desk: DeskOption
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let desk = try desk.normalized
        let locks = try await daemon.home.ask { try await $0.locks(desk: desk) }
        if daemon.json { return try Output.json(locks) }
        let outside = desk == nil ? await openOutside() : []
        guard !locks.isEmpty else {
            return try Output.lines(["No article\(Phrases.ofDesk(desk)) is held."] + outside)
        }
        let now = Clock.now()
        let rows = locks.map { lock in
            [
                Cell(lock.article, .strong, fit: .end),
                Cell(lock.state.rawValue, lock.state == .held ? .good : .warning),
                Cell(Self.holder(lock, now: now)),
                Cell(Clock.since(lock.since, now: now)),
                Cell(Self.seenBy(lock), .faint),
                Cell(Phrases.about(lock)),
            ]
        }
        try Output.table(["ARTICLE", "STATE", "HOLDER", "SINCE", "SEEN BY", "ABOUT"], rows)
        try Output.lines(outside)
    }

    /// Returns a line for each document on this machine's shares that is open without a lock.
    private func openOutside() async -> [String] {
        guard let home = try? daemon.home.location(), access(home.folderSettings, F_OK) == 0 else {
            return []
        }
        let list = try? await DaemonClient(socketPath: home.socket).folders()
        return list?.folders.flatMap(\.openOutside).map(\.sentence) ?? []
    }

    /// Returns "2 of 3", or an empty string if the exact count is unknown.
    private static func seenBy(_ lock: Lock) -> String {
        guard let seen = lock.seenBy, seen.lowerBound != true else { return "" }
        return "\(seen.count) of \(seen.of)"
    }

    /// Returns text such as "Grace on host-2, idle 1 h".
    private static func holder(_ lock: Lock, now: Timestamp) -> String {
        guard lock.activity == .idle, lock.away == nil else {
            return "\(lock.holder)\(Phrases.away(lock.away))"
        }
        let idle = Phrases.activity(lock.activity, since: lock.lastActive, now: now)
        return "\(lock.holder), \(idle)"
    }
}
