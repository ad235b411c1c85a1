import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

@testable import LocalAPI

/// Tests the output and exit status of the real program against real daemons.
@Suite(.long, .timeLimit(.minutes(3))) struct EverydayCommandTests {
    @Test func `who and locks print one JSON array`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let presence = try await ada.client.presence()
        let who = try await ada.command("who", "--json")
        #expect(who.status == 0)
        #expect(try who.decoded([Presence].self) == presence)
        let held = try await ada.client.locks()
        let locks = try await ada.command("locks", "--json")
        #expect(try locks.decoded([Lock].self) == held)
    }

    @Test func `the default output is a table`() async throws {
        let (ada, _) = try await TestOffice.pair()
        try await ada.claim("budget")
        try await ada.release("budget")
        let who = try await ada.command("who")
        let lines = who.output.split(separator: "\n")
        #expect(
            lines == [
                "NAME       STATE   ARTICLES", "Ada (you)  active", "Grace      active  mayor",
            ])
        let locks = try await ada.command("locks")
        #expect(locks.output.contains(/\nmayor    Grace   [-\d :]+\n$/), "\(locks)")
        let status = try await ada.command("status")
        #expect(status.output.hasPrefix("newsroom   The Daily Example\nyou        Ada\n"))
        #expect(status.output.contains("peers      1 of 1 other machine is online\n"))
        let members = try await ada.command("members")
        #expect(members.output.hasPrefix("EDITOR"))
    }

    @Test func `claim and release exit with 0 on success and 3 on refusal`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let claim = try await ada.command(
            "claim", "e\u{301}", "--desk", "d", "--title", "t", "--note", "n", "--json")
        #expect(claim.status == 0)
        let lock = try #require(try claim.decoded(LockAnswer.self).lock)
        #expect(Array(lock.article.utf8) == Array("\u{E9}".utf8))
        #expect([lock.desk, lock.title, lock.note] == ["d", "t", "n"])
        let again = try await ada.command("claim", "\u{E9}", "--json")
        #expect(again.status == 0)
        #expect(try again.decoded(LockAnswer.self).lock?.token == lock.token)
        let release = try await ada.command("release", "\u{E9}")
        #expect(release.status == 0)
        #expect(release.output == "You released \u{E9}. It is free.\n")
        for arguments in [["release", "\u{E9}"], ["release", "mayor"], ["claim", "mayor"]] {
            let refused = try await ada.command(arguments)
            #expect(refused.status == 3)
            #expect(refused.output.isEmpty && !refused.errors.isEmpty)
        }
        let refused = try await ada.command("claim", "mayor", "--json")
        #expect(refused.status == 3)
        #expect(try refused.decoded(LockAnswer.self).outcome == .refused)
        #expect(try refused.decoded(LockAnswer.self).lock?.holder.editor == "Grace")
        let unclaimed = try await ada.command("release", "never claimed", "--json")
        #expect(unclaimed.status == 3)
        #expect(try unclaimed.decoded(LockAnswer.self).outcome == .free)
    }

    @Test func `answer takes exactly one of --give, --decline and --in`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        try await ada.claim("essay")
        try await ada.claim("budget")
        for (arguments, status, words) in [
            (["answer", "essay", "--decline"], Int32(3), "nobody is asking you"),
            (["answer", "mayor"], 64, "specify exactly one"),
            (["answer", "mayor", "--give", "--decline"], 64, "specify exactly one"),
            (["answer", "mayor", "--in", "soon"], 64, "soon"),
            (["ask", "mayor", "--within", "x"], 64, "x"),
            (["ask", "budget"], 3, "no need to ask"),
            (
                ["answer", "budget", "--in", "20m"], 0,
                "You told Grace that you need 20 more minutes.\n"
            ),
            (["answer", "budget", "--give"], 0, "You gave budget to Grace.\n"),
        ] {
            try await grace.perform(.ask, "budget")
            let said = try await ada.command(arguments)
            #expect(said.status == status, "\(arguments): \(said)")
            #expect((said.output + said.errors).contains(words), "\(arguments): \(said)")
        }
    }

    @Test func `unwait and give report their outcome`() async throws {
        let office = try await TestOffice("Ada", "Grace", "Linus")
        let ada = office.ada
        try await office.grace.claim("mayor")
        try await ada.perform(.wait, "mayor")
        #expect(try await ada.command("remove", "Linus", "--yes").status == 0)
        for (arguments, status, words) in [
            (["unwait", "mayor"], Int32(0), "You are no longer waiting for mayor.\n"),
            (
                ["unwait", "budget"], 3,
                "not in line for budget\n  wait in line:  byline claim budget --wait\n"
            ),
            (["give", "mayor", "Grace"], 3, "holds mayor, not you\n"),
            (["give", "budget", "Grace"], 3, "nobody holds budget"),
            (["give", "mayor", "Linus"], 1, "was removed"),
            (["give", "mayor", "Eve"], 1, "no member is called \"Eve\"; choose one of"),
            (["give", "mayor"], 64, "name an article and a recipient"),
        ] {
            let said = try await ada.command(arguments)
            #expect(said.status == status, "\(arguments): \(said)")
            #expect((said.output + said.errors).contains(words), "\(arguments): \(said)")
        }
        try await ada.claim("budget")
        let given = try await ada.command("give", "budget", "Grace")
        #expect(given.output == "You gave budget to Grace.\n")
    }

    @Test func `take requires --yes if it cannot prompt for confirmation`()
        async throws
    {
        let (ada, _) = try await TestOffice.pair()
        let refused = try await ada.command("take", "mayor")
        #expect(refused.status == 3)
        #expect(refused.errors.contains("--yes"))
        let taken = try await ada.command("take", "mayor", "--yes", "--json")
        #expect(taken.status == 0)
        #expect(try taken.decoded(LockAnswer.self).outcome == .held)
    }

    @Test(arguments: [("n\n", Int32(1)), ("\n", 1), ("y\n", 0)])
    func `take prompts on a terminal and follows the reply`(reply: String, status: Int32)
        async throws
    {
        let (ada, _) = try await TestOffice.pair()
        let terminal = try PseudoTerminal()
        try terminal.type(reply)
        let result = try await Command(
            ["take", "mayor"], home: ada.home.state, input: terminal.user
        )
        .result()
        #expect(result.status == status)
        #expect(result.errors.contains("mayor is held by Grace on host-2 since"))
        let lock = try await ada.lock(of: "mayor")
        #expect(lock?.holder.isSelf == (status == 0))
    }

    @Test func `the invite code is the last word of the output`() async throws {
        let office = try await TestOffice("Ada")
        let expiry = Timestamp(milliseconds: office.now.milliseconds + 7_200_000)
        let invited = try await office.ada.command("invite", "--expires", "2h")
        #expect(try await office.ada.client.invites().map(\.expires) == [expiry])
        try await office.join("Grace", code: invited.lastWord)
        #expect(try await office.ada.command("invite", "--expires", "soon").status == 64)
    }

    @Test func `watch prints one object per event, and continues when the daemon is back`()
        async throws
    {
        let (ada, grace) = try await TestOffice.pair()
        try await ada.claim("budget")
        let watch = ada.spawn("watch", "--json")
        try await watch.prints("snapshot")
        let before = ada.events.count
        try await grace.takeNow("budget")
        try await grace.claim("essay")
        let published = ada.events.dropFirst(before).filter { $0.name != .refreshed }
        try await watch.prints("essay")
        await ada.crash()
        try await ada.start()
        try await watch.prints("the daemon is back")
        let result = try await watch.result(interrupting: true)
        let events = try result.output.split(separator: "\n").map { line in
            try APICoding.decode(Event.self, from: Data(line.utf8))
        }
        #expect(events.first?.name == .snapshot && Array(events.dropFirst()) == published)
        #expect(events.count { $0.name == .lost } == 1 && result.status == 0)
        #expect(result.errors.contains("the daemon does not answer. This command continues"))
    }

    @Test func `watch prints one sentence per event, with the relevant command`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        try await ada.lose("essay", to: grace)
        try await ada.claim("budget")
        try await grace.perform(.ask, "budget")
        let watch = ada.spawn("watch")
        try await watch.prints("Held:")
        try ada.hub.publish(Event(EventName(rawValue: "weather"), "it rains"))
        try await watch.prints("It rains")
        let lines = try await watch.result(interrupting: true).output.split(separator: "\n")
        let texts = lines.map { String($0.dropFirst("14:03:07  ".count)) }
        try #require(texts.count == 4)
        #expect(texts[0].hasSuffix("Held: budget (you), mayor (Grace)."))
        #expect(texts[1].hasPrefix("You lost essay: Grace took over"))
        #expect(texts[2].hasPrefix("Grace would like budget"))
        #expect(
            texts[2].hasSuffix("keep it: `byline answer budget --decline`)")
                && texts[3] == "It rains.")
    }

    @Test func `the details of the protocol are shown only with --verbose`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let lock = try #require(try await ada.claim("budget").lock)
        let token = "\(lock.token)"
        for (words, details) in [
            (["locks"], [token, "SEEN BY", "Grace on host-2"]), (["claim", "budget"], [token]),
            (["why", "budget"], [token, "no competing claim"]),
            (["who"], [String(lock.holder.member.prefix(12)), "host-2"]),
            (["status"], [lock.holder.member, "state digest", "Lamport clock"]),
        ] {
            let plain = try await ada.command(words).output
            let verbose = try await ada.command(words + ["--verbose"]).output
            #expect(
                details.allSatisfy { verbose.contains($0) && !plain.contains($0) }, "\(verbose)")
        }
    }

    @Test func `a refusal lists the commands that can work, quoted for the shell`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        try await grace.byline("claim --reserve -- \"-a b\"")
        await ada.world.advance(by: .seconds(1))
        try await ada.byline(
            "claim mayor", exits: 3, saying: "Grace holds mayor\n  ask for it:    byline ask mayor")
        await grace.shutDown()
        await ada.world.advance(by: .seconds(30))
        let refused = try await ada.command("claim", "--", "-a b")
        #expect(refused.status == 3 && refused.output.isEmpty)
        #expect(
            refused.errors.replacing(/\s--home \S+/, with: "") == """
                byline: Grace has reserved -a b, and is offline
                  wait in line:  byline claim --wait -- '-a b'
                  take it over:  byline take -- '-a b'

                """)
        try await ada.byline("locks", saying: "reserved, offline")
        #expect(try await ada.command("take", "--", "-a b").status == 0)
    }

    @Test func `an editor's message names a story by its title`() async throws {
        let (ada, grace) = try await TestOffice.pair()
        try await grace.claim("4711") { $0.title = "Ferry returns" }
        await ada.world.advance(by: .seconds(1))
        let answer = try await ada.perform(.claim, "4711")
        #expect(answer.editorText?.hasPrefix("Grace holds “Ferry returns”.") == true)
        #expect(answer.text == "Grace holds 4711")
    }

    @Test func `an interrupted watch exits with 0`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let watch = ada.spawn("watch")
        try await watch.prints("Held:")
        let result = try await watch.result(interrupting: true)
        #expect(result.status == 0 && result.errors.isEmpty)
    }

    @Test func `remote text cannot inject terminal control sequences`() async throws {
        let note = "\u{1B}]0;owned\u{7}\u{202E}"
        let held = [Sample.lock("mayor", Sample.grace, request: LockRequest { $0.note = note })]
        let routes = [
            Route(.locks) { _, _ in held },
            Route(.presence) { _, _ in [] },
        ]
        let locks = try await TestServer.run(routes: routes) {
            try await Command.run(["locks"], home: $0.home)
        }
        #expect(locks.output.contains("\u{FFFD}]0;owned\u{FFFD}\u{FFFD}"))
        #expect(!locks.output.unicodeScalars.contains("\u{1B}"))
        let json = try await Command.run(["locks", "--json"], reading: held, at: .locks)
        #expect(json.output.contains("\\u202e"), "the bidi control is escaped")
        #expect(try json.decoded([Lock].self).first?.note == note)
    }

    @Test func `check exits with 0 only for the current claim`() async throws {
        let (ada, _) = try await TestOffice.pair()
        let lock = try #require(try await ada.lock(of: "mayor"))
        let token = lock.token
        let holder = lock.holder.member
        let other = try await ada.member
        let checks: [(String, Int32)] = [
            ("mayor --token \(token)", 0), ("mayor --token \(token) --claim \(lock.claim)", 0),
            ("mayor --claim \(lock.claim)", 0), ("mayor --claim \(token)-\(other)", 3),
            ("mayor", 3), ("mayor --claim \(token - 1)-\(holder)", 3),
            ("budget --claim 1-\(holder)", 3), ("mayor --claim \(token + 1_000)-\(holder)", 6),
            ("mayor --token -1", 64), ("mayor --token x", 64), ("a\u{7F}", 64),
        ]
        for (line, status) in checks {
            let checked = try await ada.command(["check"] + line.components(separatedBy: " "))
            #expect(checked.status == status, "\(line): \(checked)")
            #expect(checked.errors.isEmpty == (status == 0))
            guard status == 0 else { continue }
            #expect(
                checked.output == "Grace holds mayor. For scripts, the lock's token is \(token)\n")
        }
    }
}
