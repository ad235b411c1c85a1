import BylineClient
import Foundation
import LocalAPI
import TestSupport
import Testing

/// Tests the output and exit status of the real program against a real server.
@Suite(.timeLimit(.minutes(1))) struct CommandLineTests {
    @Test func `who and locks print one JSON array`() async throws {
        try await TestServer.run { server async throws in
            let who = try await Command.run(["who", "--json"], home: server.home)
            #expect(who.status == 0)
            #expect(try await who.decoded([Presence].self) == server.newsroom.presence())
            let locks = try await Command.run(["locks", "--json"], home: server.home)
            #expect(try await locks.decoded([Lock].self) == server.newsroom.locks())
        }
    }

    @Test func `the default output is a table`() async throws {
        try await TestServer.run { server async throws in
            let who = try await Command.run(["who"], home: server.home)
            let lines = who.output.split(separator: "\n")
            #expect(
                lines[0] == "EDITOR     DEVICE  STATE  ACTIVITY  EDITING  VIEWING  LAST HEARD")
            #expect(lines[1] == "Ada (you)  host-1  here   active    -        -        -")
            let locks = try await Command.run(["locks"], home: server.home)
            #expect(locks.output.contains("mayor    held   Grace on host-2"))
            let status = try await Command.run(["status"], home: server.home)
            #expect(status.output.contains("newsroom       Gazette (advisory)\n"))
            let members = try await Command.run(["members"], home: server.home)
            #expect(members.output.hasPrefix("EDITOR"))
        }
    }

    @Test func `claim and release exit with 0 on success and 3 on refusal`() async throws {
        try await TestServer.run { server async throws in
            let claim = try await Command.run(
                ["claim", "e\u{301}", "--desk", "d", "--title", "t", "--note", "n", "--json"],
                home: server.home)
            #expect(claim.status == 0)
            let lock = try #require(try claim.decoded(LockAnswer.self).lock)
            #expect(Array(lock.article.utf8) == Array("\u{E9}".utf8))
            #expect([lock.desk, lock.title, lock.note] == ["d", "t", "n"])
            let release = try await Command.run(["release", "\u{E9}"], home: server.home)
            #expect(release.status == 0)
            #expect(release.output == "You released \u{E9}; it is free.\n")
            for arguments in [["release", "\u{E9}"], ["release", "mayor"], ["claim", "mayor"]] {
                let refused = try await Command.run(arguments, home: server.home)
                #expect(refused.status == 3)
                #expect(refused.output.isEmpty && !refused.errors.isEmpty)
            }
            let refused = try await Command.run(["claim", "mayor", "--json"], home: server.home)
            #expect(refused.status == 3)
            #expect(try refused.decoded(LockAnswer.self).outcome == .refused)
        }
    }

    @Test func `a claim that is still pending at the timeout exits with 4`() async throws {
        try await TestServer.run { server async throws in
            let waiting = ["claim", "budget", "--note", "pending", "--wait"]
            let said = try await Command.run(waiting + ["0s"], home: server.home)
            #expect(said.status == 4)
            #expect(said.output.isEmpty)
            #expect(said.errors == "byline: it waits for 1 more ack\n")
            let json = try await Command.run(waiting + ["0", "--json"], home: server.home)
            #expect(json.status == 4)
            #expect(try json.decoded(LockAnswer.self).outcome == .pending)
            let wrong = try await Command.run(waiting + ["soon"], home: server.home)
            #expect(wrong.status == 64)
        }
    }

    @Test func `waiting in line prints the position, and exits with 3 at the timeout`() async throws
    {
        try await TestServer.run { server async throws in
            let late = try await Command.run(["claim", "mayor", "--wait", "1s"], home: server.home)
            #expect(late.status == 3)
            #expect(late.errors.contains("you are number 1 in line"))
            #expect(late.output.isEmpty)
            let held = try await Command.run(["claim", "budget", "--wait"], home: server.home)
            #expect(held.status == 0, "\(held)")
            #expect(held.output.hasPrefix("You hold budget (token 4711).\n"))
        }
    }

    @Test func `a waiter gets the article, or is notified that it left the line`() async throws {
        try await TestServer.run { server async throws in
            var waits = server.newsroom.waits.makeAsyncIterator()
            async let waiting = Command.run(["claim", "mayor", "--wait"], home: server.home)
            let request = await waits.next()
            #expect(request?.lasting == true && request?.session?.count == 32)
            server.newsroom.tell(
                FakeNewsroom.held(FakeNewsroom.lock("mayor", FakeNewsroom.ada)))
            let held = try await waiting
            #expect(
                held.status == 0 && held.output.hasPrefix("You hold mayor (token 4711)."), "\(held)"
            )
            #expect(held.errors.contains("you are number 1 in line"), "\(held)")

            async let leaving = Command.run(["claim", "mayor", "--wait"], home: server.home)
            _ = await waits.next()
            server.newsroom.tell(
                LockAnswer(
                    .refused, "you left the line for mayor", lock: nil, refusal: .notInLine))
            let left = try await leaving
            #expect(left.status == 3 && left.errors.contains("you left the line"), "\(left)")
        }
    }

    @Test func `ask --wait prints the answer, and succeeds only if it gets the article`()
        async throws
    {
        try await TestServer.run { server async throws in
            let newsroom = server.newsroom
            var waits = newsroom.waits.makeAsyncIterator()
            let asked = try await Command.run(
                ["ask", "mayor", "please", "--within", "90s"], home: server.home)
            #expect(asked.status == 0, "\(asked)")
            #expect(
                asked.output.contains("Grace on host-2 for mayor") && asked.output.contains("90 s"))
            async let declined = Command.run(["ask", "mayor", "--wait"], home: server.home)
            #expect(await waits.next()?.question == "q1")
            newsroom.tell(
                LockAnswer(
                    .refused, "Grace says no", lock: nil, refusal: .declined, question: "q1"))
            let no = try await declined
            #expect(no.status == 3 && no.errors.contains("Grace says no"))

            async let waiting = Command.run(["ask", "mayor", "--wait"], home: server.home)
            _ = await waits.next()
            newsroom.tell(LockAnswer(.asked, "Grace says later", lock: nil), isLast: false)
            newsroom.tell(FakeNewsroom.held(FakeNewsroom.lock("mayor", FakeNewsroom.ada)))
            let yes = try await waiting
            #expect(yes.status == 0 && yes.errors.contains("Grace says later"), "\(yes)")
        }
    }

    @Test func `answer takes exactly one of --give, --decline and --in`() async throws {
        try await TestServer.run { server async throws in
            for (arguments, status, words) in [
                (["answer", "mayor", "--decline"], Int32(3), "nobody asks you"),
                (["answer", "mayor"], 64, "specify exactly one"),
                (["answer", "mayor", "--give", "--decline"], 64, "specify exactly one"),
                (["answer", "mayor", "--in", "soon"], 64, "soon"),
                (["ask", "mayor", "--within", "x"], 64, "x"),
                (["ask", "budget"], 3, "nobody to ask"),
                (["answer", "budget", "--in", "20m"], 0, "You answered Grace on host-2.\n"),
                (["answer", "budget", "--give"], 0, "You gave budget to Grace on host-2.\n"),
            ] {
                let said = try await Command.run(arguments, home: server.home)
                #expect(said.status == status, "\(arguments): \(said)")
                #expect((said.output + said.errors).contains(words), "\(arguments): \(said)")
            }
        }
    }

    @Test func `unwait and give report their outcome`() async throws {
        try await TestServer.run { server async throws in
            for (arguments, status, words) in [
                (["unwait", "mayor"], Int32(0), "You left the line for mayor.\n"),
                (["unwait", "budget"], 3, "you are not in line (see `byline claim --wait`)\n"),
                (["give", "mayor", "Grace"], 3, "byline: Grace holds it (see `byline locks`)\n"),
                (["give", "budget", "Grace"], 3, "nobody holds budget"),
                (["give", "mayor", "Linus"], 1, "was removed"),
                (["give", "mayor", "Eve"], 1, "nobody here is called \"Eve\"; name Grace"),
                (["give", "mayor"], 64, "name an article and a recipient"),
            ] {
                let said = try await Command.run(arguments, home: server.home)
                #expect(said.status == status, "\(arguments): \(said)")
                #expect((said.output + said.errors).contains(words), "\(arguments): \(said)")
            }
            _ = try await server.client.perform(.claim, "budget")
            let given = try await Command.run(["give", "budget", "Grace"], home: server.home)
            #expect(given.output == "You gave budget to Grace on host-2.\n")
        }
    }

    @Test(
        arguments: [
            ("mayor --token 4711", 0), ("mayor --token 4711 --claim 4711-bb", 0),
            ("mayor --claim 4711-bb", 0), ("mayor --claim 4711-cc", 3), ("mayor", 3),
            ("mayor --claim 4710-bb", 3),
            ("budget --claim 1-bb", 3), ("mayor --claim 4712-bb", 6),
            ("mayor --token -1", 64),
            ("mayor --token x", 64), ("a\u{7F}", 64),
        ] as [(String, Int32)])
    func `check exits with 0 only for the current claim`(
        arguments: String, status: Int32
    ) async throws {
        try await TestServer.run { server async throws in
            let words = arguments.split(separator: " ").map(String.init)
            let checked = try await Command.run(["check"] + words, home: server.home)
            #expect(checked.status == status)
            #expect(checked.errors.isEmpty == (status == 0))
            guard status == 0 else { return }
            #expect(checked.output == "Grace on host-2 holds mayor under token 4711\n")
        }
    }

    @Test func `take requires --yes if it cannot prompt for confirmation`()
        async throws
    {
        try await TestServer.run { server async throws in
            let refused = try await Command.run(["take", "mayor"], home: server.home)
            #expect(refused.status == 3)
            #expect(refused.errors.contains("--yes"))
            let taken = try await Command.run(
                ["take", "mayor", "--yes", "--json"], home: server.home)
            #expect(taken.status == 0)
            #expect(try taken.decoded(LockAnswer.self).outcome == .held)
        }
    }

    @Test(arguments: [("n\n", Int32(1)), ("\n", 1), ("y\n", 0)])
    func `take prompts on a terminal and follows the reply`(reply: String, status: Int32)
        async throws
    {
        try await TestServer.run { server async throws in
            let terminal = try PseudoTerminal()
            try terminal.type(reply)
            let result = try await Command(
                ["take", "mayor"], home: server.home, input: terminal.user
            )
            .result()
            #expect(result.status == status)
            #expect(result.errors.contains("mayor is held by Grace on host-2 since"))
            let lock = try await server.newsroom.lock(of: "mayor")
            #expect(lock?.holder.isSelf == (status == 0))
        }
    }

    @Test func `the invite code is the last word of the output`() async throws {
        try await TestServer.run { server async throws in
            let invited = try await Command.run(["invite", "--expires", "2h"], home: server.home)
            #expect(invited.output.split(whereSeparator: \.isWhitespace).last == "code-7200")
            let wrong = try await Command.run(["invite", "--expires", "soon"], home: server.home)
            #expect(wrong.status == 64)
        }
    }

    @Test func `watch prints one object per event, and continues when the daemon is back`()
        async throws
    {
        try await TestServer.run { server async throws in
            let command = Command(["watch", "--json"], home: server.home)
            async let watched = command.result()
            for await _ in server.newsroom.subscriptions { break }
            let loss = FakeNewsroom.lost("budget", .takenOver, "n1")
            server.newsroom.hub.publish(loss)
            await server.watchersAreBack()
            command.interrupt()
            let result = try await watched
            let events = try result.output.split(separator: "\n").map { line in
                try APICoding.decode(Event.self, from: Data(line.utf8))
            }
            #expect(events.map(\.name) == [.snapshot, .lost])
            #expect(events.last == loss)
            #expect(result.status == 0)
            #expect(
                result.errors.contains("lost the connection to the daemon; this command continues"))
        }
    }

    @Test func `watch prints one sentence per event, with the relevant command`() async throws {
        let question = Event(.asked, "Grace asks you for budget", of: "budget") {
            $0.by = FakeNewsroom.grace
        }
        let events = [
            FakeNewsroom.lost("budget", .tie, "n"), question,
            Event(EventName(rawValue: "weather"), "it rains"),
        ]
        try await TestServer.run { server async throws in
            let command = Command(["watch"], home: server.home)
            async let watched = command.result()
            for await _ in server.newsroom.subscriptions { break }
            for event in events { server.newsroom.hub.publish(event) }
            await server.watchersAreBack()
            command.interrupt()
            let lines = try await watched.output.split(separator: "\n")
            let texts = lines.map { String($0.dropFirst("14:03:07  ".count)) }
            #expect(
                texts == [
                    "held: mayor", "you lost budget: tie",
                    "Grace asks you for budget (see `byline answer`)", "it rains",
                ])
        }
    }

    @Test func `an interrupted watch exits with 0`() async throws {
        try await TestServer.run { server async throws in
            let command = Command(["watch"], home: server.home)
            async let watched = command.result()
            for await _ in server.newsroom.subscriptions { break }
            command.interrupt()
            let result = try await watched
            #expect(result.status == 0)
            #expect(result.errors.isEmpty)
        }
    }

    @Test func `remote text cannot inject terminal control sequences`() async throws {
        try await TestServer.run { server async throws in
            let note = "\u{1B}]0;owned\u{7}\u{202E}"
            _ = try await server.client.perform(
                .take, "mayor",
                LockRequest {
                    $0.note = note
                    $0.confirmed = true
                })
            let locks = try await Command.run(["locks"], home: server.home)
            #expect(locks.output.contains("\u{FFFD}]0;owned\u{FFFD}\u{FFFD}"))
            #expect(!locks.output.unicodeScalars.contains("\u{1B}"))
            let json = try await Command.run(["locks", "--json"], home: server.home)
            #expect(json.output.contains("\\u202e"), "the bidi control is escaped")
            #expect(try json.decoded([Lock].self).first?.note == note)
        }
    }

    @Test func `without a daemon, commands exit with 5 and say how to start one`()
        async throws
    {
        let home = TestServer.freshHome()
        for arguments in [
            ["who"], ["locks"], ["members"], ["status"], ["watch"], ["invite"], ["claim", "a"],
            ["release", "a"], ["take", "a", "--yes"], ["who", "--json"],
        ] {
            let result = try await Command.run(arguments, home: home)
            #expect(result.status == 5)
            #expect(result.output.isEmpty)
            #expect(result.errors.contains("no daemon answers at \(home)/byline.sock"))
            #expect(result.errors.contains("bylined --home \(home)"))
        }
    }

    @Test(arguments: ["", "a\nb", "a\u{7F}", String(repeating: "a", count: 257)])
    func `a bad article id exits with 64`(article: String) async throws {
        for command in ["claim", "release"] {
            let result = try await Command.run([command, article], home: "/nowhere")
            #expect(result.status == 64)
            #expect(result.errors.contains("article id"))
        }
    }

    @Test func `bytes that are not UTF-8 exit with 64 and name the argument`() async throws {
        let script = #"exec "$0" claim "$(printf 'a\377b')""#
        let result = try await Command([], home: "/nowhere", script: script).result()
        #expect(result.status == 64)
        #expect(result.errors.contains("argument 2, \"a\u{FFFD}b\", is not UTF-8"))
    }

    @Test func `a home that is too long exits with 64`() async throws {
        let home = "/tmp/" + String(repeating: "a", count: 100)
        let result = try await Command.run(["who"], home: home)
        #expect(result.status == 64)
        #expect(result.errors.contains("107"))
    }
}
