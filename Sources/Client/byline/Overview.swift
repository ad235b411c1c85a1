internal import BylineClient
internal import DocumentIO
internal import EditorActions
internal import PrivateFiles

/// The output of `byline` without a command: setup instructions, or who is here, the editor's
/// locks, and pending requests and notices.
struct Overview {
    let home: HomeOption

    func show() async throws {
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
        let lines = try await home.ask { client -> [String] in
            let first = try await client.status()
            if !first.cutOff || [.listening, .syncing].contains(first.cutOffReason) {
                try await Progress.during("finding out who is here") {
                    try await Self.waitUntilCaughtUp(of: client)
                }
            }
            async let notices = client.notices()
            async let locks = client.locks()
            async let members = client.presence()
            let status = try await client.status()
            if let caveat = status.caveat, caveat.isRemoval {
                return ["\(status.name): \(caveat.text)."]
            }
            let hasOtherWarnings = status.warnings.contains { $0 != status.caveat?.text }
            let warning = hasOtherWarnings ? ["There are warnings: see `byline status`."] : []
            let alerts = await client.openAlerts().map { Hints.text($0).asSentence }
            return try await [newsroom(status, members)] + articles(locks, notices, status)
                + alerts + missingFolders(members, in: location) + warning
        }
        let names = ((try? await LocalConflict.all(in: location)) ?? []).map(\.article)
        let conflicts =
            names.isEmpty
            ? [] : ["Two texts compete in \(Phrases.list(names)): see `byline conflicts`."]
        try Output.lines(lines + conflicts + ["", "Run `byline help` to list all commands."])
    }

    private func missingFolders(_ members: [Presence], in location: HomeLocation) -> [String] {
        guard !location.isAlwaysOn, let settings = try? FolderSettings.load(from: location) else {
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

    /// Returns a line such as "The Daily Example: Grace and Linus are here, 2 others are not."
    private func newsroom(_ status: Status, _ members: [Presence]) -> String {
        if let caveat = status.caveat { return "\(status.name): \(caveat.text)." }
        if status.connectivity == .alone && status.members > 1 && status.peers == 0 {
            return "\(status.name): you are alone in the office."
        }
        let others = members.filter { !$0.isSelf && !$0.isOwn }
        let people = Dictionary(grouping: others) { $0.person ?? $0.member }.values
        let present = people.compactMap { $0.first { $0.state == .here } }
        let here = present.map { person in
            let hasNamesake = people.count { $0[0].editor == person.editor } > 1
            return hasNamesake ? "\(person.editor) on \(person.device)" : person.editor
        }.sorted()
        let absent = people.count - here.count
        let rest = absent > 0 ? ", \(absent) \(absent == 1 ? "other is" : "others are") not" : ""
        switch here.count {
        case 0: return "\(status.name): nobody else is here."
        case 1: return "\(status.name): \(here[0]) is here\(rest)."
        case 2...5: return "\(status.name): \(Phrases.list(here)) are here\(rest)."
        default: return "\(status.name): \(here.count) colleagues are here\(rest)."
        }
    }

    private func articles(_ locks: [Lock], _ notices: [Event], _ status: Status) -> [String] {
        let mine = locks.filter { $0.holder.isSelf && $0.state != .pending }
        let held = mine.isEmpty ? "no articles" : Phrases.list(mine.map(\.article))
        Output.keepWhole(mine.map(\.article))
        var lines = ["You hold \(held)."]
        for lock in mine {
            if lock.state == .unverified && status.connectivity == .alone {
                let check = "byline check " + lock.article.quotedForShell
                lines.append("\(lock.article) is unverified: see `\(check)`.")
            }
            for waiter in lock.line {
                let request = lock.article + (waiter.message.map { ", \"\($0)\"" } ?? "")
                lines.append(
                    waiter.asks
                        ? "\(waiter.who) asks you for \(request) (see `byline answer`)."
                        : "\(waiter.who) is waiting for \(lock.article).")
            }
        }
        for lock in locks {
            guard let place = lock.line.firstIndex(where: \.who.isSelf) else { continue }
            lines.append(
                "You are number \(place + 1) in line for \(lock.article); \(lock.holder) holds it.")
        }
        if !notices.isEmpty {
            lines.append("You have unseen notices: see `byline notices`.")
        }
        return lines
    }
}
