import APITestSupport
import BylineClient
import Foundation
import Synchronization
import TestSupport
import Testing

@testable import Agents
@testable import LocalAPI

/// Every view of people and locks, in every situation of Ada's machine.
@Suite(.long, .timeLimit(.minutes(10))) struct CaveatTests {
    enum Situation: CaseIterable {
        case connected, alone, starting, cutOff, removed, colleaguesMoved, unableToSync

        /// The caveat without its first letter, which may be a capital.
        var caveatInSentence: String? { caveat.map { String($0.dropFirst()) } }

        /// How the caveat begins; nil if there is none.
        var caveat: String? {
            switch self {
            case .connected, .alone: nil
            case .starting: "still looking for colleagues, so the locks may be out of date"
            case .cutOff: "you are offline, so"
            case .removed: "removed you from the newsroom"
            case .colleaguesMoved: "your colleagues may have moved"
            case .unableToSync: "this machine cannot sync"
            }
        }
    }

    private static let commands = [
        "", "who", "who --json", "who --links", "who --links --json", "locks", "locks --json",
        "history", "history --json", "history --csv", "why mayor", "why budget --json",
    ]

    /// The commands that show no colleague's presence or lock, or have a test of their own here.
    private static let otherCommands = """
        answer ask away board check claim compare config conflicts daemon devices diff doctor edit \
        emit folder give guard help init invite invites join leave lsp mcp members merge networks \
        notices page peers promote prompt recover rekey release remove rename restore saved seats \
        status take undo uninvite unsaved unwait versions view watch
        """

    private let office: TestOffice
    private let ada, grace: TestDaemon

    init() async throws {
        office = try await TestOffice("Grace", "Ada")
        ada = office.ada
        grace = office.grace
        try await grace.hold("mayor")
        try await ada.hold("essay")
        try await office.agree()
    }

    private func enter(_ situation: Situation) async throws {
        switch situation {
        case .connected: break
        case .alone: await grace.shutDown()
        case .starting:
            await ada.shutDown()
            return try await ada.start()
        case .cutOff: await ada.unplug()
        case .removed: try await grace.byline("remove Ada --yes")
        case .colleaguesMoved:
            await grace.shutDown()
            await ada.hearOfMove()
        case .unableToSync:
            warn([.syncStalled: "it has stalled", .cannotSync: "this machine cannot sync"])
        }
        await office.advance(by: .seconds(30))
    }

    private func warn(_ warnings: KeyValuePairs<WarningCode, String>) {
        ada.networkWarnings.withLock { $0 = warnings.map { DaemonWarning($0, $1) } }
    }

    /// Runs the live `watch` while `body` waits for screens.
    private func watchLive(_ body: ((String...) async throws -> String) async throws -> Void)
        async throws
    {
        let terminal = try PseudoTerminal()
        try terminal.resize(lines: 24, columns: 200)
        let command = Command(["watch"], home: ada.home.state, output: terminal.user)
        async let watched = command.result()
        var text = ""
        try await body { words in
            try await eventually("it shows \(words)", within: .generous) { () -> String? in
                text += terminal.read()
                let screens = text.components(separatedBy: "\u{1B}[J").dropLast()
                let screen = (screens.last ?? "").lowercased()
                if words.allSatisfy({ screen.contains($0) }) { return screen }
                throw NotAsExpected(description: screen)
            }
        }
        command.interrupt()
        #expect(try await watched.status == 0)
    }

    @Test(arguments: Situation.allCases)
    func `each command shows the caveat once, and none while all is well`(situation: Situation)
        async throws
    {
        try await enter(situation)
        // Without a command, `byline` first waits for a starting daemon.
        for view in Self.commands where situation != .starting || !view.isEmpty {
            // A busy machine may omit a caveat that comes late.
            try await eventually("byline \(view) is true", within: .generous) { () -> Bool in
                let said = try await ada.command(view.split(separator: " ").map(String.init))
                let all = (said.output + said.errors).lowercased()
                let count = situation.caveat.map { all.ranges(of: $0).count }
                // The JSON of `why` also has the summary, and the editor's wording.
                let isOnce = count == 1 || view == "why budget --json" && [2, 3].contains(count)
                let isSilent = said.errors.isEmpty && !all.contains("may be out of date")
                if said.status == 0, count == nil ? isSilent : isOnce { return true }
                throw NotAsExpected(description: "\(said)")
            }
        }
        let last = try await ada.client.explain("budget").sentences.last ?? ""
        #expect(last.lowercased().contains(situation.caveat ?? "cannot save"))
    }

    @Test(arguments: Situation.allCases)
    func `each tool that only reads has the caveat`(situation: Situation) async throws {
        try await enter(situation)
        let agent = AgentSession(home: ada.home, identity: AgentIdentity(name: "linter"))
        for tool in Tool.allCases where tool.isReadOnly {
            var arguments = try ToolArguments(
                tool == .why ? ["article": .string("budget")] : [:], for: tool)
            try arguments.resolveArticle(in: ada.home, lockedArticles: [])
            let result = try await agent.perform(tool, arguments)
            guard let caveat = situation.caveat else {
                #expect(result.warning == nil)
                continue
            }
            #expect(
                (result.warning ?? result.explanation?.last)?.lowercased().contains(caveat) == true)
        }
    }

    @Test(arguments: Situation.allCases)
    func `watch begins with the caveat, and counts only those who are here`(situation: Situation)
        async throws
    {
        try await enter(situation)
        let pipe = ada.spawn("watch")
        try await pipe.prints(situation.caveatInSentence ?? "Online: ")
        let lines = try await pipe.result(interrupting: true).output.split(separator: "\n")
        #expect(lines[0].contains("Online: "))
        #expect(
            lines.contains { $0.contains("may be out of date") }
                == [.starting, .cutOff].contains(situation))
        try await watchLive { shows in
            let screen = try await shows(situation.caveatInSentence ?? "online")
            switch situation {
            case .removed, .starting, .cutOff, .colleaguesMoved:
                #expect(!screen.contains(" online"))
            case .connected, .unableToSync: #expect(screen.contains("2 of 2 online"))
            case .alone: #expect(screen.contains("1 of 2 online"))
            }
            if situation == .cutOff { #expect(screen.contains("last seen"), "\(screen)") }
        }
    }

    @Test func `a new command must be listed as a view, or as none`() async throws {
        struct Described: Decodable {
            let commandName: String?
            let subcommands: [Described]?
        }
        struct Help: Decodable { let command: Described }
        let help = try await ada.command("--experimental-dump-help").decoded(Help.self)
        let all = help.command.subcommands?.compactMap(\.commandName) ?? []
        let views = Self.commands.compactMap { $0.split(separator: " ").first }
        #expect(
            Set(all) == Set((views + Self.otherCommands.split(separator: " ")).map(String.init)))
    }

    @Test func `tables, the prompt and status claim nothing that the machine cannot know`()
        async throws
    {
        try await ada.byline("locks --verbose", saying: "2 of 2")
        try await enter(.cutOff)
        #expect(try await !ada.byline("locks --verbose").contains("1 of 1"))
        let row = try await ada.byline("who Grace").split(separator: "\n").last ?? ""
        #expect(row.split(separator: " ").prefix(3) == ["Grace", "last", "seen"])
        try await eventually("the prompt says so", within: .generous) {
            try await ada.command("prompt").output == "essay unconfirmed\n"
        }
        await ada.plugIn()
        try await office.agree(within: .seconds(30))
        try await enter(.removed)
        #expect(try await !ada.byline("status", saying: "no longer a member").contains(" online"))
    }

    @Test func `watch in a pipe reports the beginning and the end of an outage`() async throws {
        let pipe = ada.spawn("watch", "--json")
        try await pipe.prints("snapshot")
        try await enter(.cutOff)
        try await pipe.prints("you are offline", advancing: .seconds(1))
        await ada.plugIn()
        try await pipe.prints("connected to your colleagues again", advancing: .seconds(1))
        let events = try await pipe.result(interrupting: true).output.split(separator: "\n").map {
            try APICoding.decode(Event.self, from: Data($0.utf8))
        }
        let reports = events.filter { $0.name == .refreshed }
        #expect(reports.count { $0.text.contains("cannot reach") } == 1)
        #expect(reports.last?.text.contains("connected to your colleagues") == true)
    }

    @Test func `the live watch gives no count without its daemon`() async throws {
        try await watchLive { shows in
            _ = try await shows("2 of 2 online")
            await ada.stop()
            #expect(try await !shows("does not answer", "mayor").contains("of 2 online"))
        }
    }

    @Test func `an answer does not wait for a status that never comes`() async throws {
        let (never, end) = AsyncStream<Void>.makeStream()
        defer { end.finish() }
        let routes = [
            Route(.locks) { _, _ in [] },
            Route(.presence) { _, _ in [] },
            Route(.status.decoded(as: EmptyResult.self)) { _, _ in
                for await _ in never {}
                return EmptyResult()
            },
        ]
        let said = try await TestServer.run(routes: routes) { server in
            defer { end.finish() }
            return try await Command.run(["locks"], home: server.home)
        }
        #expect(said.status == 0 && said.output == "No article is held.\n" && said.errors.isEmpty)
    }
}
