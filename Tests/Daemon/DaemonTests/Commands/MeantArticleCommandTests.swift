import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

/// The board calls `Articles/sport/regatta.md` just `regatta.md`, and so do the editors.
@Suite(.long, .timeLimit(.minutes(5))) struct MeantArticleCommandTests {
    private let regatta = "Articles/sport/regatta.md"
    private let office: TestOffice
    private let ada, grace: TestDaemon
    private let desk: TestDesk

    init() async throws {
        office = try await TestOffice("Ada", "Grace", hasRealDate: true)
        ada = office.machines[0]
        grace = office.machines[1]
        desk = try await TestDesk(ada)
        try desk.sh("mkdir sport; echo One. > sport/regatta.md; echo One. > sport/budget.docx")
    }

    /// Runs a command in a directory, which is relative to the folder.
    private func run(_ line: String, in directory: String = "..", on machine: TestDaemon? = nil)
        async throws -> Command.Outcome
    {
        let machine = machine ?? ada
        let script = "cd '\(desk.root)/\(directory)' && exec \"$0\" \(line) < /dev/null"
        let command = Command([], home: machine.home.state, script: script)
        return try await machine.request { _ in try await command.result() }
    }

    @Test func `a lost story that is named like a file can be taken back`() async throws {
        try await ada.hold("regatta.md")
        await office.advance(by: .seconds(1))
        try await grace.hold("regatta.md", by: .take)
        _ = try await grace.release("regatta.md")
        await office.advance(by: .seconds(1))
        #expect(try await run("undo regatta.md").output == "You hold regatta.md again.\n")
    }

    @Test func `a new file's whole id is accepted, although a path ends like it`() async throws {
        try desk.sh("mkdir -p 2026/Articles; echo One. > 2026/Articles/front.md")
        #expect(try await run("claim Articles/front.md").status == 0)
        #expect(try await ada.lock(of: "Articles/front.md") != nil)
    }

    /// The parser's own description of a command.
    private struct Described: Decodable {
        struct Argument: Decodable {
            struct Name: Decodable { let name: String }

            let kind: String
            let valueName: String?
            let preferredName: Name?
        }

        let commandName: String
        let arguments: [Argument]?
        let subcommands: [Described]?
    }

    @Test func `every command that takes an article names the one that a colleague holds`()
        async throws
    {
        try await grace.hold(regatta)
        await office.advance(by: .seconds(1))
        struct Tool: Decodable { let command: Described }
        let dump = try await ada.byline("--experimental-dump-help")
        let commands = try JSONDecoder().decode(Tool.self, from: Data(dump.utf8)).command
        let rest = [
            "answer": "--decline", "give": "Grace", "edit": "-- true", "view": "-- true",
            "restore": "abc",
        ]
        var tried: [String] = []
        // The claims of the other commands would give `history` something to show.
        let all = commands.subcommands ?? []
        let history = all.filter { $0.commandName == "history" }
        for command in history + all.filter({ $0.commandName != "history" }) {
            let name = command.commandName
            let argument = command.arguments?.first {
                ["article", "file", "path"].contains($0.valueName)
            }
            guard let argument else { continue }
            let option = argument.kind == "option" ? "--\(argument.preferredName?.name ?? "")" : ""
            for typed in ["regatta.md", "Regatta"] {
                let said = try await run("\(name) \(option) \(typed) \(rest[name] ?? "")")
                let text = said.output + said.errors
                #expect(text.contains(regatta) && text.contains("Grace"), "\(name): \(said)")
                _ = try await ada.request { try await $0.perform(.release, typed) }
            }
            tried.append(name)
        }
        #expect(tried.count >= 22, "\(tried)")
    }

    @Test(arguments: [("regatta", ".."), ("regatta", "sport"), ("Regatta.md", ".")])
    func `a claim that misses the file succeeds, and gives the command for it`(
        typed: String, directory: String
    ) async throws {
        let said = try await run("claim \(typed) --note noon", in: directory)
        #expect(said.status == 0 && said.output.hasPrefix("You hold"), "\(said)")
        let namesNewFile = directory == "."
        #expect(said.errors.contains("locks no file") == !namesNewFile, "\(said)")
        #expect(said.errors.contains("`byline claim \(regatta) --note noon`"), "\(said)")
    }

    @Test(
        arguments: [
            "claim regatta.md", "claim weather regatta.md", "take regatta.md", "why regatta.md",
            "edit regatta.md -- true", "ask regatta.md --wait", "check regatta.md",
            "take …/regatta.md",
        ], [".", ".."])
    func `the end of a file's path is refused, with the right command`(
        line: String, directory: String
    ) async throws {
        let said = try await run(line, in: directory)
        let right = line.replacing(/\S*regatta.md/, with: regatta)
        #expect(said.status == 64 && said.errors.contains("byline \(right)\n"), "\(said)")
        #expect(said.errors.contains(" ./regatta.md") == (directory == "." && !line.contains("…")))
        #expect(try await ada.client.locks().isEmpty)
    }

    @Test(arguments: [
        ("…/cup-final", true), ("sport/cu…nal", true), ("…t/cup…l", true), ("…/derby", false),
    ])
    func `a shortened name is refused, with the id of the lock that it fits`(
        typed: String, fits: Bool
    ) async throws {
        try await grace.hold("sport/cup-final")
        await office.advance(by: .seconds(1))
        let said = try await run("take \(typed)")
        #expect(said.status == 64, "\(said)")
        #expect(said.errors.contains("byline take sport/cup-final") == fits, "\(said)")
    }

    @Test func `a new file with another file's name is claimed by its path, and then released`()
        async throws
    {
        for line in ["claim ./regatta.md", "claim regatta.md", "release regatta.md"] {
            let said = try await run(line, in: ".")
            #expect(said.status == 0, "\(said)")
        }
        #expect(try await ada.client.locks().isEmpty)
    }

    @Test func `a story that is named like a colleague's file can be released, but not claimed`()
        async throws
    {
        try await ada.hold("regatta.md")
        try await grace.hold(regatta)
        try await grace.hold("sport/derby")
        await office.advance(by: .seconds(1))
        for (line, status) in [
            ("claim regatta.md", 64), ("release regatta.md", 0), ("claim derby", 0),
        ] {
            let said = try await run(line)
            #expect(said.status == status, "\(said)")
        }
    }

    @Test(arguments: [("'*.md'", "."), ("./new.md", "."), ("../new.md", "sport")])
    func `a claim of a file that does not exist says so`(typed: String, directory: String)
        async throws
    {
        let said = try await run("claim \(typed)", in: directory)
        #expect(said.status == 0 && said.errors.contains("there is no file Articles/"), "\(said)")
    }

    @Test(arguments: [
        ("regatta.md", "sport"), ("sport/regatta.md", "."), ("Articles/sport/regatta.md", ".."),
        ("weather", "."), ("news/regatta.md", ".."),
    ])
    func `the file itself and an unrelated id get no hint`(typed: String, directory: String)
        async throws
    {
        let said = try await run("claim \(typed)", in: directory)
        #expect(said.status == 0 && said.errors.isEmpty, "\(said)")
    }

    @Test(arguments: [".", ".."])
    func `a claim of a directory suggests a pattern only if that names files`(directory: String)
        async throws
    {
        let said = try await run("claim '\(desk.root)/\(directory)'")
        #expect(said.status == 64 && said.errors.contains("locks none of its files"), "\(said)")
        #expect(said.errors.contains("/*") == (directory == "."), "\(said)")
    }

    @Test(arguments: ["edit", "view"])
    func `a command does not inherit the connection of the hint`(verb: String) async throws {
        let said = try await run("\(verb) regatta -- ls -l /proc/self/fd")
        #expect(said.errors.contains(regatta) && said.output.contains("/dev/null"), "\(said)")
        #expect(!said.output.contains("socket:"), "\(said)")
    }

    @Test func `the holder is reminded of her own article`() async throws {
        try await grace.hold(regatta)
        for line in ["release regatta.md", "give regatta.md Ada"] {
            let said = try await run(line, on: grace)
            #expect(
                said.status == 3 && said.errors.contains("\(regatta) (which you hold)"), "\(said)")
        }
    }

    @Test(arguments: [("regatta.md", "."), ("Sport/", "."), (".", "..")])
    func `locks gives no false all-clear`(typed: String, directory: String) async throws {
        try await grace.hold(regatta)
        await office.advance(by: .seconds(1))
        let said = try await run("locks \(typed)", in: directory)
        #expect(said.status == 0 && (said.output + said.errors).contains(regatta), "\(said)")
        let isListed = directory == ".."
        #expect(said.output.contains(regatta) == isListed, "\(said)")
    }

    @Test(arguments: [
        "claim regatta.md", "claim regatta", "claim regatta --wait", "edit regatta -- true",
    ])
    func `a claim warns once of a colleague's lock`(line: String) async throws {
        try await grace.hold(regatta)
        await office.advance(by: .seconds(1))
        let said = try await run(line)
        #expect(said.errors.ranges(of: "Grace").count == 1, "\(said)")
    }

    /// Returns the requests that a command makes, and how often it reads the directory `sport`.
    private func cost(of line: String) async throws -> (requests: [String], reads: Int) {
        let events = inotify_init1(Int32(IN_NONBLOCK | IN_CLOEXEC))
        defer { close(events) }
        // The kernel merges equal events that follow each other.
        inotify_add_watch(events, desk.root + "/sport", UInt32(IN_OPEN | IN_CLOSE_NOWRITE))
        let requests = try #require(ada.run?.requests)
        _ = requests.take()
        _ = try await run(line)
        var buffer = [UInt8](repeating: 0, count: 4_096)
        let bytes = max(0, read(events, &buffer, buffer.count))
        return (requests.take(), bytes / (2 * MemoryLayout<inotify_event>.size))
    }

    @Test(arguments: [
        "check regatta", "check regatta --revision 1", "saved regatta", "unsaved regatta",
        "release regatta", "why regatta",
    ])
    func `a command about your own article neither lists the locks nor reads a folder`(line: String)
        async throws
    {
        try await ada.hold("regatta")
        for revision in ["1", "2"] { try await ada.saved("regatta") { $0.revision = revision } }
        let cost = try await cost(of: line)
        #expect(!cost.requests.contains("GET /v1/locks") && cost.reads == 0, "\(cost)")
    }

    @Test func `several arguments share one search and one list of locks`() async throws {
        let cost = try await cost(of: "claim regatta budget weather")
        #expect(cost.requests.count { $0 == "GET /v1/locks" } == 1 && cost.reads == 1, "\(cost)")
    }

    @Test func `a daemon that does not answer is the command's only error`() async throws {
        await ada.stop()
        let said = try await run("check regatta")
        #expect(said.status == 5 && !said.errors.contains(regatta), "\(said)")
    }

    @Test(arguments: ["check", "claim", "locks", "versions", "diff", "guard", "folder id"])
    func `a path that is longer than the system allows is refused`(command: String) async throws {
        let said = try await run("\(command) \"./$(yes a/ | head -60000 | tr -d '\\n')x.md\"")
        #expect(said.status != 0 && said.errors.contains("the system allows 4095"), "\(said)")
    }

    @Test func `locks says of one file that it is open outside Byline`() async throws {
        try desk.sh("printf '\\002Jo' > 'sport/~$budget.docx'")
        await office.watch(desk, for: .seconds(8))
        let outside = "sport/budget.docx is open outside Byline"
        #expect(try await run("locks sport/budget.docx", in: ".").output.contains(outside))
        #expect(try await !run("locks sport/regatta.md", in: ".").output.contains(outside))
    }

    @Test func `reading alerts ends them, apart from a warning that still applies`() async throws {
        var conflict = FileAlert(.fileChanged, article: regatta, text: "two texts compete")
        conflict.conflict = true
        let note = FileAlert(.fileNote, article: "Articles/story.md", text: "Grace left a note")
        let lost = FileAlert(.fileChanged, article: "Articles/story.md", text: "it was overwritten")
        for alert in [conflict, note, lost] { try await ada.client.alert(alert) }
        for (line, count) in [("notices --keep", 3), ("notices", 3), ("notices", 0)] {
            #expect(try await ada.json(line, as: [Event].self).count == count)
        }
        for command in ["", "conflicts"] {
            let text = try await ada.byline(command, saying: "texts compete")
            #expect(!text.contains("a note") && !text.contains("overwritten"))
        }
        try await ada.client.alert(note)
        #expect(try await ada.json("notices", as: [Event].self).count == 1)
    }
}
