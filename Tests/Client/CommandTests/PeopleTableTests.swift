import BylineClient
import Testing

@testable import byline

@Suite struct PeopleTableTests {
    private static let now = Timestamp(milliseconds: 1_800_000_000_000)
    private static let earlier = Timestamp(milliseconds: now.milliseconds - 720_000)
    private let time = Self.earlier.minute(now: Self.now)

    private func member(
        _ name: String, on device: String = "desk", _ state: PresenceState = .here,
        _ activity: ActivityState? = nil, away: String? = nil, editing: [String] = [],
        person: String? = nil, kind: Kind = .person
    ) -> Presence {
        let who = Holder(
            member: name + device, editor: name, device: device, isSelf: name == "Zoe", kind: kind)
        var member = Presence(
            who, state: state, editing: editing, lastHeard: Self.earlier, activity: activity,
            lastActive: activity == .idle ? Self.earlier : Self.now)
        member.away = away.map { AwayNote(note: $0, since: Self.earlier) }
        member.person = person
        return member
    }

    private func rows(_ members: [Presence], isCutOff: Bool = false) -> [String] {
        let table = PeopleTable(members, isCutOff: isCutOff, now: Self.now)
        return table.rows(of: table.people).map { $0.map(\.text).joined(separator: "|") }
    }

    @Test func `each person has one state, and an away note never hides an absence`() {
        let members = [
            member("bot", kind: .agent), member("Ada", .gone, away: "stadium"),
            member("Mia", .here, .idle, away: "lunch"), member("Grace", .quiet, .idle),
            member("Zoe", .here, .active),
        ]
        #expect(
            rows(members) == [
                "Zoe (you)|active|", "Grace|idle 12 min|", "Mia|away: \"lunch\"|",
                "Ada|offline, last seen \(time): \"stadium\"|", "bot (agent)|online|",
            ])
        #expect(
            rows(members, isCutOff: true).dropFirst().prefix(3) == [
                "Mia|away: \"lunch\"|", "Ada|last seen \(time): \"stadium\"|",
                "Grace|last seen \(time)|",
            ])
    }

    @Test func `linked machines share a row, and namesakes do not`() {
        let members = [
            member("Grace", .here, .idle, editing: ["b"], person: "g"),
            member("Grace", on: "laptop", .here, .active, editing: ["a"], person: "g"),
            member("Tom"), member("Tom", on: "sport"),
        ]
        #expect(
            rows(members) == [
                "Grace on laptop|active|a, b", "Tom on desk|online|", "Tom on sport|online|",
            ])
    }

    private func lines(_ members: [Presence], within width: Int) -> [String] {
        let table = PeopleTable(members, isCutOff: false, now: Self.now)
        return Table.lines(nil, table.rows(of: table.people), within: width)
    }

    @Test(arguments: [60, 80])
    func `a long row removes neither another person's note nor a time`(width: Int) {
        let file = "Articles/the-council-approves-the-budget-after-a-long-night-of-debate.odt"
        let members = [
            member("Ada", .gone, editing: [file]), member("Mia", away: "lunch, back at 14:00"),
            member("Tom", .gone, away: "at the stadium", editing: ["derby"]),
        ]
        let shown = lines(members, within: width)
        #expect(shown[0].hasSuffix("away: \"lunch, back at 14:00\""), "\(shown)")
        #expect(shown[1].contains("last seen \(time)"), "\(shown)")
        #expect(shown[2].contains("\"at the stad") && shown[2].hasSuffix("derby"), "\(shown)")
        #expect(shown.allSatisfy { $0.cells <= width }, "\(shown)")
    }

    @Test(arguments: [20, 30, 40])
    func `shortened names still tell people and machines apart`(width: Int) {
        let members = [
            member("Alexandria Montgomery", on: "newsroom-laptop-1"),
            member("Alexandria Montgomery", on: "newsroom-laptop-2"),
            member("Alexandria Montague-Smith"), member("Alexandria Montague-Jones"),
        ]
        #expect(Set(lines(members, within: width)).count == members.count)
    }

    @Test(arguments: [
        (LockState.held, false, "reserved, offline"),
        (.orphaned, false, "reserved, offline, may be claimed"),
        (.unverified, true, "reserved"), (.unverified, false, "reserved, not confirmed"),
    ])
    func `a lock's warnings survive in any width`(state: LockState, isCutOff: Bool, status: String)
    {
        let linus = member("Linus", .gone)
        let holder = Holder(member: linus.member, editor: "Linus", device: "desk", isSelf: false)
        var lock = Lock(
            article: "derby", title: "Derby ends 2-2", state: state, holder: holder, term: 1,
            token: 1, claim: "1", since: Self.earlier, established: true)
        lock.reserved = true
        let table = LockTable(people: PeopleTable([linus], isCutOff: isCutOff, now: Self.now))
        #expect(
            Table.lines(nil, table.rows(of: [lock]), within: 10) == ["derby  Linus  \(status)"])
    }
}
