import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// What editors see and type on an ordinary day.
    @Suite struct OfficeDay {
        @Test("the only admin recovers from a damaged database, and learns which locks are gone")
        func damagedDatabase() async throws {
            try await Lab.with(hosts: 2) { lab in
                let recovery = try await lab.found(["Ada", "Grace"])
                for host in lab.hosts { try await host.start() }
                try await lab.meet()
                for article in ["story", "done", "essay"] { try lab[1].succeed("claim", article) }
                try lab[1].succeed("release", "done")
                try await lab[1].stop()
                let database = lab[1].file("byline.sqlite")
                try Data(repeating: 7, count: 8_192).write(to: database)
                #expect(try await lab[1].startInVain().errors.contains("`byline recover`"))
                try FileManager.default.removeItem(at: database)

                let note = "Recovery code:\n  \(recovery.prefix(30))\n  \(recovery.dropFirst(30))."
                #expect(try lab[2].byline(typing: note, "recover --yes").status == 0)
                let mail = "> " + (try lab[2].succeed("invite").output) + "\nSee you!"
                let joined = try lab[1].byline(
                    typing: mail, "join - --name Ada --peer \(lab[2].address):7947")
                #expect(joined.status == 0, "\(joined)")
                #expect(joined.errors.contains("old database: essay, story;"), "\(joined)")
                try await lab[1].start()
                #expect(try lab[1].notices().compactMap(\.article).sorted() == ["essay", "story"])
            }
        }

        @Test("join reads a whole paste from a terminal, and leaves nothing for the shell")
        func pastedOnTerminal() async throws {
            try await Lab.with(hosts: 2) { lab in
                try lab[1].succeed("init", "Gazette", "--name", "Ada")
                try await lab[1].start()
                let code = try lab[1].succeed("invite").lastWord
                let terminal = try PseudoTerminal()
                try terminal.type("Hello,\n> \(code.prefix(20))\n> \(code.dropFirst(20)).\nAda")
                let script = "byline join --name Grace --peer \(lab[1].address):7947 && ! read -t 1"
                let outcome = try Command(
                    ["scripts/lab", "exec", "2", "bash", "-c", script], in: Command.root,
                    environment: Command.environment(lab: lab.name), input: terminal.user
                ).outcome()
                #expect(outcome.status == 0 && outcome.output.contains("Joined"), "\(outcome)")
            }
        }

        @Test("a claim warns of a colleague's similar id, and a wait reports its timeout")
        func nearMiss() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                try lab[1].succeed("claim", "front-page")
                _ = try await lab.agreeOnLock(of: "front-page", within: .seconds(5))
                let warning = "Ada holds front-page, which looks like"
                #expect(try lab[2].claim("Front-Page").warning?.hasPrefix(warning) == true)
                #expect(try lab[2].succeed("take", "./front-page").errors.contains(warning))
                let edited = try lab[2].succeed("edit", "front-page.md", "--", "true")
                #expect(edited.errors.contains(warning))
                #expect(try lab[2].claim("front-page-2").warning == nil)
                let late = try lab[2].byline("claim", "front-page", "--wait", "1s")
                #expect(late.status == 3)
                #expect(late.errors.contains("the wait timed out: Ada holds front-page"))
            }
        }

        @Test("emitted numbers reach a colleague unchanged, and a large payload names the limit")
        func emittedNumbers() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let watch = try Background(lab[2], "watch", "--json")
                defer { watch.send(SIGTERM) }
                try await eventually("Grace watches") { watch.told.contains("snapshot") }
                let payload = #"{"id":18446744073709551615,"more":[1.10,-0,1e400]}"#
                try lab[1].succeed("emit", "cms/saved", payload)
                try await eventually("it arrives") { watch.told.contains(payload) }
                let big = "printf '\"%02000000d\"' 0 | byline emit cms/saved -"
                let refused = try lab[1].run("bash", "-c", big)
                #expect(refused.status == 1)
                #expect(refused.errors.contains("2000014 bytes of JSON, and the limit is 16384"))
            }
        }

        @Test("times are in the shell's zone, and piped output has whole names")
        func shellOutput() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace Brewster Hopper"]) { lab in
                let names = ["politics/the-budget-debate-2026", "politics/the-mayor-resigns"]
                try lab[1].succeed("claim", names[0])
                _ = try await lab.agreeOnLock(of: names[0], within: .seconds(5))
                for name in names { try lab[2].succeed("take", name, "--yes") }
                let since = try await eventually("Ada is notified") {
                    try lab[1].notices("--keep").first?.since
                }
                let zone = "TZ=ODD-5:17"
                let time = try lab[1].run("env", zone, "date", "-d", since, "+%H:%M").lastWord
                let notices = try lab[1].run("env", zone, "byline", "notices").output
                #expect(notices.contains("took over at \(time)"), "\(notices)")
                let history = try lab[1].succeed("history").output
                #expect(history.contains(names[0]), "\(history)")
                #expect(history.contains("taken by Grace Brewster Hopper"), "\(history)")
                #expect(try lab[2].succeed("who").output.contains(names.joined(separator: ", ")))
            }
        }
    }
}

extension Host {
    /// Runs the CLI with `input` on its standard input.
    fileprivate func byline(typing input: String, _ arguments: String) throws -> Outcome {
        try run("bash", "-c", "printf %s \"$0\" | byline \(arguments)", input)
    }
}
