internal import BylineClient
internal import DocumentIO
internal import EditorActions
internal import FileFacts
internal import FolderIdentity
internal import SystemAccess

/// The output of `byline` without a command: setup instructions, or who is here, what needs the
/// editor, and who has which article, on one screen.
struct Overview {
    let home: HomeLocation
    let status: BriefStatus
    let members: [Presence]
    let locks: [Lock]
    let notices: [Event]
    let alerts: [Event]
    /// The articles that have a conflict on this machine.
    let conflicts: [String]

    private var screen: (lines: Int, columns: Int)? { Terminal.size }

    static func show(for home: HomeOption) async throws {
        let location = try home.location()
        guard location.hasNewsroom else {
            return try Output.lines([
                "This machine is not in a newsroom yet.",
                "Join one with an invite code from a colleague, or create one:",
                "",
                "    byline join --name YOUR-NAME\(location.option)",
                "    byline init NEWSROOM --name YOUR-NAME\(location.option)",
                "",
                "Or choose Byline in the application menu, which does both in your browser.",
            ])
        }
        try await home.ask { client in
            if try await client.briefStatus().isCatchingUp {
                try await Progress.during("finding out who is here") {
                    try await waitUntilCaughtUp(of: client)
                }
            }
            async let notices = client.notices()
            async let locks = client.locks()
            async let members = client.presence()
            return try await Overview(
                home: location, status: client.briefStatus(), members: members, locks: locks,
                notices: notices, alerts: client.openAlerts(),
                conflicts: ((try? LocalConflict.all(in: location)) ?? []).map(\.article))
        }.print()
    }

    /// Returns whether `show` must look for conflicts, which needs more requests and file access.
    static func mayHaveConflicts(in home: HomeLocation, after notices: [Event]) -> Bool {
        LocalConflict.mayExist(in: home, after: notices)
    }

    func print() throws {
        let isMember = status.caveat?.isRemoval != true
        let conflict =
            ["There is a conflict in \(Phrases.list(conflicts))."] + [NextStep.listConflicts].lines
        let lines = title + (isMember ? attention : []) + (conflicts.isEmpty ? [] : conflict)
        try Output.lines(lines + [""])
        if isMember {
            // Two blank lines, the last line and the shell's prompt need room too.
            let room = screen.map { ($0.lines - height(of: lines) - 4, $0.columns) }
            let people = PeopleTable(members, isCutOff: status.cutOff)
            let tables = NewsroomTables(people: people, locks: locks).lines(within: room)
            try Output.write((tables + [""]).map { $0 + "\n" }.joined())
        }
        try Output.lines(["Run `byline help` to list all commands."])
    }

    /// The lines about all that needs the editor's attention.
    private var attention: [String] {
        let warnings = (status.warningDetails ?? []).filter { $0.code != status.caveat?.code }
        return fitting(requests + awayNote + news + alerts.map(\.lines)) + missingFolders
            + (warnings.isEmpty ? [] : ["There are warnings: see `byline status`."])
    }

    private func height(of lines: some Sequence<String>) -> Int {
        lines.reduce(0) { $0 + $1.broken(atCells: screen?.columns ?? .max).count }
    }

    /// Leaves half of a terminal to the people and the locks.
    ///
    /// - Parameter news: the lines of each message.
    private func fitting(_ news: [[String]]) -> [String] {
        guard let screen else { return news.flatMap(\.self) }
        var shown = news.prefix(screen.lines / 2)
        while shown.count > 1, height(of: shown.joined()) > screen.lines / 2 - 2 {
            shown.removeLast()
        }
        let more = news.count - shown.count
        return shown.flatMap(\.self)
            + (more > 0 ? ["And \(more) more: see `byline notices` and `byline watch`."] : [])
    }

    /// The newest first.
    private var news: [[String]] {
        let now = Clock.now()
        Output.keepWhole(notices.compactMap(\.article))
        return notices.reversed().map { notice in
            let time = notice.at.map { "\($0.minute(now: now)): " } ?? ""
            return [time + notice.localText.asSentence] + notice.nextSteps.lines
        }
    }

    private var awayNote: [[String]] {
        let own = members.filter { $0.isSelf || $0.isOwn }
        guard let away = own.lazy.compactMap(\.away).first else { return [] }
        let clear = NextStep("remove it", "away", options: "--clear")
        return [["You have an away note: \"\(away.note)\"."] + [clear].lines]
    }

    private var missingFolders: [String] {
        guard !home.isAlwaysOn, let settings = try? FolderSettings.load(from: home) else {
            return []
        }
        return FolderNaming.missing(among: members, settings).map {
            "You lack the folder \($0.name), used by \($0.editors): add it with "
                + "`byline folder add DIR`."
        }
    }

    /// Waits until a newly started daemon has synced with its peers, or times out if it finds none.
    private static func waitUntilCaughtUp(of client: DaemonClient) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            defer { group.cancelAll() }
            group.addTask {
                for try await event in try await client.events() where event.name == .caughtUp {
                    return
                }
            }
            group.addTask { try await Task.sleep(for: CommandLimits.peerDiscovery) }
            try await group.next()
        }
    }

    private var title: [String] {
        if let caveat = status.caveat { return [status.name, caveat.text.asSentence] }
        let isAlone = status.connectivity == .alone && status.members > 1 && status.peers == 0
        let alone = "No colleague is connected. You can keep working alone."
        return [status.name] + (isAlone ? [alone] : [])
    }

    private var requests: [[String]] {
        let words = Wording(naming: members)
        let mine = locks.filter { $0.holder.isSelf && $0.state != .pending }
        Output.keepWhole(mine.map(\.article))
        var lines: [[String]] = []
        for lock in mine {
            if lock.state == .unverified && status.connectivity == .alone {
                lines.append(
                    ["Byline cannot confirm that you still hold \(lock.article)."]
                        + [NextStep("see why", "why", lock.article)].lines)
            }
            for waiter in lock.line where waiter.asks {
                let request = lock.article + (waiter.message.map { ", \"\($0)\"" } ?? "")
                let time = waiter.askedAt.map { "\($0.minute(now: Clock.now())): " } ?? ""
                let asker = words.name(waiter.who)
                lines.append(
                    ["\(time)\(asker) would like \(request)."]
                        + NextStep.answers(to: waiter.who, about: lock).lines)
            }
            lines += Phrases.promises(about: lock, in: words).map { [$0] }
        }
        for lock in locks {
            guard let place = lock.line.firstIndex(where: \.who.isSelf) else { continue }
            lines.append(
                ["You are number \(place + 1) in line for \(lock.article)."]
                    + Phrases.promises(about: lock, in: words))
        }
        return lines
    }
}
