internal import ArgumentParser
internal import BylineClient

struct WhoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "who",
        abstract: "Show who is online and what they are editing.",
        discussion: """
            A member is `here`, `quiet` (briefly not heard from) or `gone`. A member who has been \
            inactive for two minutes is `idle`. EDITING lists the articles that a member holds, \
            and VIEWING those that it is only reading; see `byline view`. Programs are shown as \
            agents. --desk lists only the members who are editing that desk's articles.

            --links shows instead how each member hears each other member: by multicast, over TCP, \
            relayed by others, or not at all. If it shows a fault, `byline doctor` finds the cause.

            EXAMPLES
              byline who
              byline who Grace
              byline who --desk sports
              byline who --links
              byline who --json
            """)

    @Argument(help: "Show only this editor's machines.", completion: .colleagues)
    var editor: String?

    @OptionGroup var desk: DeskOption

    @Flag(name: .long, help: "Show who hears whom, and by which path.")
    var links = false

    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        guard !links || editor == nil else {
            throw ValidationError("--links shows all members; omit the name")
        }
        guard !links || desk.desk == nil else {
            throw ValidationError("--links and --desk cannot be combined; use one of them")
        }
    }

    func run() async throws {
        guard !links else { return try await showLinks() }
        let desk = try desk.normalized
        let (members, caveat) = try await daemon.home.askWithCaveat {
            try await presence(desk: desk, $0)
        }
        if let caveat, caveat.isRemoval, !daemon.json {
            return try Output.lines([caveat.text.asSentence])
        }
        defer { caveat?.print() }
        if daemon.json { return try Output.json(members) }
        guard !members.isEmpty else {
            return try Output.lines(["Nobody is editing an article\(Phrases.ofDesk(desk))."])
        }
        let now = Clock.now()
        let ordered = members.sorted { (Self.place($0), $0.editor) < (Self.place($1), $1.editor) }
        let rows = ordered.map { member in
            let name = Phrases.editor(member.editor, isSelf: member.isSelf, member.kind)
            let hasNamesake =
                members.count { $0.editor.lowercased() == member.editor.lowercased() } > 1
            let state = member.state.rawValue
            let known = member.state == .here ? member.activity : nil
            let activity = Phrases.activity(known, since: member.lastActive, now: now)
            let viewed =
                "viewing "
                + Phrases.articles(member.viewing.map { $0.shortPath(among: member.viewing) })
            return [
                Cell(name + Phrases.away(member.away), .strong, fit: .name).shortened(
                    to: [name], remarks: [Phrases.remark(member.away)]),
                Cell(member.device, fit: .minor).orRemark(hasNamesake ? "on \(member.device)" : ""),
                Cell(state, Self.style(member.state)).orRemark(member.state == .here ? "" : state),
                Cell(activity, known == .active ? .good : .faint, fit: .minor).orRemark(
                    known == .idle ? activity : ""),
                Self.editing(member, now: now),
                Cell(Phrases.articles(member.viewing), fit: .minor).orRemark(
                    member.viewing.isEmpty ? "" : viewed),
                Cell(Self.heard(member, now: now), .faint, fit: .minor),
            ]
        }
        try Output.table(
            ["EDITOR", "DEVICE", "STATE", "ACTIVITY", "EDITING", "VIEWING", "LAST HEARD"], rows)
    }

    private func presence(desk: String?, _ client: DaemonClient) async throws -> [Presence] {
        do {
            return try await client.presence(desk: desk, editor: editor)
        } catch {
            // Swift 6.3 crashes on a `catch` with this pattern.
            guard case .api(_, let body) = error, body.error == .noEditor else { throw error }
            throw Failure(.usage, "\(body.message); \(UsageHints.why(editor))")
        }
    }

    private func showLinks() async throws {
        let (members, caveat) = try await daemon.home.askWithCaveat { try await $0.links() }
        defer { caveat?.print() }
        if daemon.json { return try Output.json(members) }
        guard members.count > 1 else {
            return try Output.lines(["You are the only member. `byline invite` invites another."])
        }
        let map = LinkMap(members)
        let table = LinkMatrix(map: map, width: Terminal.size?.columns ?? LinkMatrix.usualWidth)
        try Output.write(table.lines.map { $0 + "\n" }.joined())
        try Output.lines([""] + LinkFindings(map: map).lines.map(\.text))
    }

    /// Returns the sort rank: this member first, and absent members last.
    private static func place(_ member: Presence) -> Int {
        if member.isSelf { return 0 }
        return switch member.state {
        case .here: 1
        case .quiet: 2
        default: 3
        }
    }

    /// Returns the member's articles with any remarks, as in "budget-2025 (linter, unsaved
    /// changes)".
    private static func editing(_ member: Presence, now: Timestamp) -> Cell {
        let work = member.editing.map { article in
            let agent = member.agents.first { $0.editing.contains(article) }?.agent
            let changes = member.changes?[article].flatMap { Phrases.changes($0, now: now) }
            let remarks = [agent, changes].compactMap(\.self).joined(separator: ", ")
            return (article: article, remarks: remarks)
        }
        let whole = work.map { $1.isEmpty ? $0 : "\($0) (\($1))" }
        let cell = Cell(Phrases.articles(whole), fit: .end)
        guard (1...CommandLimits.listedArticles).contains(work.count) else { return cell }
        let remarks = work.filter { !$1.isEmpty }.map {
            work.count > 1 ? "\($0.shortPath(among: member.editing)): \($1)" : $1
        }
        return cell.shortened(to: member.editing, remarks: remarks)
    }

    private static func heard(_ member: Presence, now: Timestamp) -> String {
        if member.isSelf { return "-" }
        return member.lastHeard.map { Clock.ago($0, now: now) } ?? "never"
    }

    private static func style(_ state: PresenceState) -> Cell.Style {
        switch state {
        case .here: .good
        case .quiet: .warning
        default: .faint
        }
    }
}
