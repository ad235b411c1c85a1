internal import BylineClient

/// The members as `byline who` lists them: one row and one state for each person.
struct PeopleTable {
    /// A person's linked machines.
    struct Person {
        /// The machine at which the person is most likely to be.
        let main: Presence
        let machines: [Presence]

        var isYou: Bool { machines.contains { $0.isSelf } }
    }

    let members: [Presence]
    /// Whether this machine is cut off, and so cannot tell who is offline.
    let isCutOff: Bool
    /// The names of all editors and machines, which must still differ when they are shortened.
    let names: ShortPaths
    private let words: Wording
    private let byID: [String: Presence]
    /// The members whose editor's name is also that of another machine.
    private let namesakes: Set<String>

    init(_ members: [Presence], isCutOff: Bool, now: Timestamp = Clock.now()) {
        self.members = members
        self.isCutOff = isCutOff
        names = ShortPaths(members.flatMap { [$0.editor, $0.device] })
        words = Wording(terminalAbout: "", now: now)
        byID = Dictionary(members.map { ($0.member, $0) }) { first, _ in first }
        let groups = Dictionary(grouping: members) { $0.editor.lowercased() }.values
        namesakes = Set(groups.filter { $0.count > 1 }.joined().map(\.member))
    }

    var now: Timestamp { words.now }

    /// You, then those who are connected, those who are offline, and agents, each by name.
    var people: [Person] {
        ordered(
            Dictionary(grouping: members) { $0.person ?? $0.member }.values.compactMap { machines in
                machines.max { presence(of: $0) < presence(of: $1) }
                    .map { Person(main: $0, machines: machines) }
            })
    }

    private func ordered(_ people: [Person]) -> [Person] {
        func place(_ person: Person) -> (Int, String, String, String) {
            let main = person.main
            let group = main.kind == .agent ? 3 : isConnected(main) ? 1 : 2
            return (person.isYou ? 0 : group, main.editor.lowercased(), main.device, main.member)
        }
        return people.map { (place($0), $0) }.sorted { $0.0 < $1.0 }.map(\.1)
    }

    /// Ranks one person's machines. An away note counts unless the person is active elsewhere.
    private func presence(of machine: Presence) -> (Int, Int64, Int) {
        let level = machine.away != nil ? 2 : machine.activity == .active ? 3 : 1
        let time = isConnected(machine) ? machine.lastActive : machine.lastHeard
        return (isConnected(machine) ? level : 0, time?.milliseconds ?? 0, machine.isSelf ? 1 : 0)
    }

    /// A `quiet` member has only missed a few beacons.
    func isConnected(_ member: Presence) -> Bool {
        member.isSelf || member.state == .here || member.state == .quiet && !isCutOff
    }

    func isAbsent(_ member: String) -> Bool { byID[member].map(isConnected) == false }

    /// While this machine is offline, a colleague whom it does not hear may be working.
    func isOffline(_ member: String) -> Bool { !isCutOff && isAbsent(member) }

    /// Returns whether the editor's name alone would be ambiguous, so that the machine is named.
    func isNamesake(_ member: String) -> Bool { namesakes.contains(member) }

    // MARK: Rows

    static let header = ["NAME", "STATE", "ARTICLES"]
    static let verboseHeader = ["NAME", "DEVICE", "MEMBER", "STATE", "LAST HEARD", "ARTICLES"]

    func rows(of people: [Person]) -> [[Cell]] {
        let paths = paths
        return people.map { summary(of: $0) + [.articles(articles(of: $0), among: paths)] }
    }

    /// One row for each machine.
    func verboseRows(of machines: [Presence]) -> [[Cell]] {
        let paths = paths
        return ordered(machines.map { Person(main: $0, machines: [$0]) }).map { person in
            let main = person.main
            let heard = main.isSelf ? "now" : main.lastHeard.map { Clock.ago($0, now: now) }
            return [
                .name(
                    main.editor, among: names,
                    remark: Phrases.remark(isSelf: main.isSelf, main.kind), .strong),
                .name(main.device, among: names), Cell(String(main.member.prefix(12)), .faint),
                state(of: person), Cell(heard ?? "never", .faint),
                .articles(articles(of: person), among: paths),
            ]
        }
    }

    /// The name and the state.
    func summary(of person: Person) -> [Cell] {
        let main = person.main
        let device = isNamesake(main.member) ? main.device : nil
        let remark = Phrases.remark(isSelf: person.isYou, main.kind)
        return [
            .name(main.editor, on: device, among: names, remark: remark, .strong),
            state(of: person),
        ]
    }

    private func state(of person: Person) -> Cell {
        let main = person.main
        if isAbsent(main.member) {
            let seen = main.lastHeard.map { "last seen \($0.minute(now: now))" }
            let cell =
                isCutOff
                ? Cell(seen ?? "unknown", .faint) : .detail(seen ?? "", after: "offline", .faint)
            return cell.quoting(main.away?.note)
        }
        if let away = main.away { return Cell("away").quoting(away.note) }
        return switch main.activity {
        case .active?: Cell("active", .good)
        case .idle?: Cell(words.idle(since: main.lastActive))
        default: Cell("online")
        }
    }

    private var paths: ShortPaths { ShortPaths(members.flatMap { $0.editing + $0.viewing }) }

    private func articles(of person: Person) -> [ListedArticle] {
        let held = person.machines.flatMap { machine in
            let work = machine.agents.flatMap { work in work.editing.map { ($0, work.agent) } }
            let agents = Dictionary(work) { first, _ in first }
            return machine.editing.map {
                ListedArticle(id: $0, warning: machine.changes?[$0]?.warning, agent: agents[$0])
            }
        }
        let read = Set(person.machines.flatMap(\.viewing)).subtracting(held.map(\.id))
        return held.sorted { $0.id.utf8.lexicographicallyPrecedes($1.id.utf8) }
            + read.sorted().map { ListedArticle(id: $0, isRead: true) }
    }
}
