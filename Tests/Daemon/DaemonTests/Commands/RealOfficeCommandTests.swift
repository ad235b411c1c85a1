import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

/// The everyday commands in an office with full names, two Marias, linked machines and long paths.
@Suite(.long, .timeLimit(.minutes(5))) struct RealOfficeCommandTests {
    private static let vote = "2027-01-council-budget-vote.md"
    private static let final = "2027-01-cup-final-match-report.md"
    private let budget = "Articles/politics/" + vote
    private let report = "Articles/sports/" + final
    private let office: TestOffice
    private let ada, grace, laptop, maria: TestDaemon

    init() async throws {
        office = try await TestOffice(
            "Ada Lovelace", "Grace Hopper", "Grace Hopper", "Maria Rossi", "Maria Rossi", "山田 太郎")
        let machines = office.machines
        ada = machines[0]
        grace = machines[1]
        laptop = machines[2]
        maria = machines[3]
        try await grace.byline("devices --add host-3")
        try await laptop.byline("devices --add host-2")
        try await grace.byline("claim \(budget) Articles/politics/mayor.md --note 'until noon'")
        try await grace.byline("unsaved \(budget)")
        try await machines[5].byline("claim Articles/world/東京の予算.md")
        try await ada.byline("claim \(report)")
        _ = try await maria.request { [report] in
            try await $0.perform(
                .ask, report, AskRequest(message: "two minutes for the caption"))
        }
        try await maria.byline("away 'at the dentist, back at 14:00'")
        await office.advance(by: .seconds(2))
    }

    @Test(arguments: [60, 80, 120])
    func `every everyday command fits the terminal, and keeps its people and warnings`(
        columns: UInt16
    ) async throws {
        let expected: [([String], [String])] = [
            (["who"], ["Grace Hopper", "(unsaved)", "away", "山田 太郎", "Maria Rossi on host-5"]),
            (["locks"], ["vote.md", "report.md", "Grace Hopper", "東京の予算.md", "unsaved"]),
            (["members"], ["Ada Lovelace (you)", "Grace Hopper", "Maria Rossi", "host-4"]),
            (["history"], ["vote.md", "Grace Hopper"]),
            (["why", report], ["two minutes for the caption"]),
            (["claim", report], [report]), (["check", report], [report]),
            (["notices"], ["seen all"]),
            ([], ["Maria Rossi on host-4 away: \"at the dentist", "the caption"]),
        ]
        for (words, texts) in expected {
            let terminal = try PseudoTerminal()
            try terminal.resize(lines: 40, columns: columns)
            let command = Command(words, home: ada.home.state, output: terminal.user)
            _ = try await ada.request { _ in try await command.result() }
            let shown = terminal.read().replacing(/\e\[\d*m/, with: "")
            // A command is never broken, so that it can be copied.
            let lines = shown.split(whereSeparator: \.isNewline).filter {
                !$0.contains("  byline ")
            }
            let widths = lines.map { line in
                line.count + line.unicodeScalars.count { $0.value >= 0x3000 }
            }
            #expect(widths.max() ?? 0 <= columns, "\(shown)")
            let flowing = shown.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            #expect(texts.filter { !flowing.contains($0) } == [], "\(shown)")
        }
    }

    /// The prompt waits only briefly for the daemon.
    @Test(.timed) func `the prompt shows the name of the file`() async throws {
        try await ada.byline("prompt", saying: Self.final + " ?1")
    }

    @Test func `a word of a name finds one person, and is only suggested for a removal`()
        async throws
    {
        try await ada.byline("give \(report) Maria", exits: 64, saying: "host-4, host-5")
        try await ada.byline("remove 山田 --yes", exits: 1, saying: #"did you mean "山田 太郎""#)
        await office.advance(by: .seconds(130))
        try await laptop.byline("claim weather")
        await office.advance(by: .seconds(2))
        try await ada.byline("claim leader")
        try await ada.byline("give leader grace", saying: "Grace Hopper")
        try await laptop.byline(
            "give weather '\u{200E}Ada\u{A0} Lovelace'", saying: "to Ada Lovelace")
    }

    @Test func `who and locks can be limited to an editor or a directory`() async throws {
        #expect(
            try await ada.json("who Grace", as: [Presence].self).map(\.device).sorted() == [
                "host-2", "host-3",
            ])
        let hers = [budget, "Articles/politics/mayor.md"]
        for (filter, articles) in [
            ("--mine", hers), ("--editor Ada", [report]), ("sports/", [report]), ("port", []),
        ] {
            #expect(
                try await laptop.json("locks " + filter, as: [Lock].self).map(\.article) == articles
            )
        }
    }

    @Test func `a bare file name and a directory point to the held files`() async throws {
        try await ada.byline("why mayor.md", saying: "Articles/politics/mayor.md", "Grace Hopper")
        #expect(try await ada.json("claim mayor.md").warning?.contains("Grace Hopper") == true)
        #expect(try await ada.json("claim sports/mayor.md").warning == nil)
        let root = office.world.directory + "/Texts"
        try Command.run("sh", "-c", "mkdir -p $0/politics; echo Articles > $0/.byline", root)
        let claim = try await ada.command("claim", root + "/politics")
        #expect(claim.status == 64)
        #expect(
            ["none of its files", budget, "politics/*"].allSatisfy { claim.errors.contains($0) })
        let both = try await ada.command("claim", root + "/politics", "ferry")
        #expect(both.status == 0 && both.errors.contains("none of its files"))
        let held = try await ada.client.locks().map(\.article)
        #expect(held.contains("ferry") && !held.contains { $0.hasSuffix("politics") })
    }

    @Test func `namesakes are told how to link their machines`() async throws {
        try await maria.byline("rename 'Ada\u{3000} Lovelace'", saying: "also called Ada Lovelace;")
        try await maria.byline("claim \(report)", exits: 3, saying: "`byline devices`")
    }

    @Test func `a repeated claim changes the note, and keeps the token`() async throws {
        let before = try await ada.lock(of: budget)
        try await grace.byline("claim \(budget) --title Budget")
        try await grace.byline("claim \(budget) --note 'until three'")
        let after = try #require(await ada.lock(of: budget))
        #expect(
            after.note == "until three" && after.title == "Budget" && after.token == before?.token)
    }

    @Test func `the commands show an overwritten save and a removal, as the board does`()
        async throws
    {
        _ = try await ada.request { [report] in
            try await $0.alert(
                FileAlert(.fileChanged, article: report, text: "your save was overwritten"))
        }
        for command in ["", "conflicts", "notices"] {
            try await ada.byline(command, saying: "save was overwritten")
        }
        try await ada.byline("remove host-4 --yes")
        await office.advance(by: .seconds(2))
        for command in ["", "who", "locks"] { try await maria.byline(command, saying: "removed") }
    }

    @Test func `endless input is refused`() async throws {
        for command in ["emit cms/flagged -", "join - --name Bo"] {
            try await ada.byline(command + " < /dev/zero", exits: 64, saying: "over 16 MiB")
        }
    }

    @Test func `every other admin is told of a recovery, and a second one outranks the first`()
        async throws
    {
        func recover(on machine: TestDaemon) async throws {
            let request = RecoverRequest(code: office.recoveryCode, confirmed: true)
            _ = try await machine.request { try await $0.change(.recover, request) }
            await office.advance(by: .seconds(1))
        }
        func told(_ machine: TestDaemon) async throws -> [String] {
            try await machine.json("notices --keep", as: [Event].self).filter {
                $0.name == .promoted && $0.member?.isSelf == false
            }.compactMap(\.member?.device).sorted()
        }
        try await recover(on: grace)
        try await recover(on: maria)
        await ada.stop()
        try await ada.start()
        #expect(try await told(ada) == ["host-2", "host-4"])
        #expect(try await told(grace) == ["host-4"])
        #expect(try await told(maria) + told(laptop) == [])
        let members = try await ada.json("members", as: [Member].self)
        #expect(
            (1...3).map { rank in members.first { $0.rank == rank }?.device } == [
                "host-4", "host-2", "host-1",
            ])
        try await ada.byline(
            "remove host-4 --yes", exits: 1, saying: "`byline recover`", "--replace")
    }
}
