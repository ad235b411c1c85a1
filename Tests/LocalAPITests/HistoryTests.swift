import BylineClient
import Foundation
import Synchronization
import TestSupport
import Testing

/// Tests the history route and the output of `byline history`.
@Suite struct HistoryTests {
    @Test func `a query reaches the service unchanged`() async throws {
        try await TestServer.run { server async throws in
            var query = HistoryQuery()
            (query.article, query.editor, query.desk) = ("a/b & c=d", "Gra+ce é", "a?b#c")
            (query.at, query.since) = (FakeNewsroom.noon, Timestamp(milliseconds: 1_000))
            query.evidence = true
            #expect(try await server.client.history(query).tenures.isEmpty)
            let all = try await server.client.history()
            #expect(all.tenures == FakeNewsroom.tenures)
            #expect(all.isCut && all.begins == FakeNewsroom.noon)
            var asked = server.newsroom.queries.makeAsyncIterator()
            #expect(await asked.next() == query)
            #expect(await asked.next() == HistoryQuery())
        }
    }

    @Test(arguments: [
        ("?at=yesterday", "400", "badRequest", "at is not an RFC 3339 time"),
        ("?since=", "400", "badRequest", "since is not an RFC 3339 time"),
        ("?editr=Ada", "400", "badRequest", "article, at, desk, editor, evidence, since"),
        ("?desk", "400", "badRequest", "name=value"), ("?desk=%ff", "400", "badRequest", "UTF-8"),
        ("?desk=", "400", "badRequest", "the query's desk is empty"),
        ("?evidence=yes", "400", "badRequest", "true or false"),
        ("?desk=a&desk=b", "400", "badRequest", "twice"),
        ("?article=", "400", "badArticle", "article id"),
        ("?editor=Eve", "404", "noEditor", "name Ada, Grace"),
        ("?desk=sport", "404", "noDesk", "ask for one of politics"),
    ])
    func `an invalid query is rejected with the cause`(
        query: String, status: String, code: String, words: String
    ) async throws {
        try await TestServer.run { server async throws in
            let raw = try await RawConnection.exchange(
                server.socket, RawConnection.request("GET /v1/history\(query)"))
            #expect(raw.hasPrefix("HTTP/1.1 \(status) "))
            #expect(raw.contains("\"error\":\"\(code)\"") && raw.contains(words), "\(raw)")
        }
    }

    @Test func `the table fits 80 columns and lists the newest entry last`() async throws {
        try await TestServer.run { server async throws in
            let all = try await Command.run(["history"], home: server.home)
            #expect(
                all.output == """
                    FROM              UNTIL  ARTICLE  EDITOR  HOW IT ENDED
                    2025-11-23 11:00  12:00  mayor    you     given to Grace
                    2025-11-23 12:00  13:00  mayor    Grace   taken by you
                    2025-11-23 13:00  now    mayor    you     -

                    """)
            #expect(all.errors.contains("older entries were omitted"))
            let one = try await Command.run(["history", "mayor"], home: server.home)
            #expect(
                one.output == """
                    FROM              UNTIL  LEARNED           EDITOR  HOW IT ENDED
                    2025-11-23 11:00  12:00  2025-11-23 11:00  you     given to Grace
                    2025-11-23 12:00  13:00  2025-11-23 12:01  Grace   taken by you
                    2025-11-23 13:00  now    2025-11-23 13:00  you     -

                    """)
            #expect(one.status == 0 && one.errors.isEmpty)
        }
    }

    @Test func `--at prints sentences`() async throws {
        try await TestServer.run { server async throws in
            let said = try await Command.run(
                ["history", "mayor", "--at", "2025-11-23 12:30"], home: server.home)
            // The daemon's time zone is that of this process.
            let times = FakeNewsroom.tenures.map(\.since.dayAndMinute)
            #expect(
                said.output == """
                    you had mayor from \(times[0]) until \(times[1]): \
                    given to Grace on host-2, revision 42
                    Grace on host-2 had mayor from \(times[1]) until \(times[2]): taken over by you
                    you have had mayor since \(times[2])

                    """)
            let nobody = try await Command.run(
                ["history", "budget", "--at", "2025-11-23T12:30:00Z"], home: server.home)
            #expect(nobody.status == 0)
            #expect(
                nobody.output.contains(
                    "Nobody held budget at that time, as far as this machine knows; "
                        + "your daemon's journal begins on 2025-11-23 12:00"))
            var asked = server.newsroom.queries.makeAsyncIterator()
            for article in ["mayor", "budget"] {
                var query = HistoryQuery()
                query.article = article
                query.at = Timestamp("2025-11-23T12:30:00Z")
                #expect(await asked.next() == query)
            }
        }
    }

    @Test func `--json and --csv print every tenure`() async throws {
        try await TestServer.run { server async throws in
            let json = try await Command.run(["history", "mayor", "--json"], home: server.home)
            #expect(try json.decoded(History.self).tenures == FakeNewsroom.tenures)
            let csv = try await Command.run(["history", "mayor", "--csv"], home: server.home)
            let records = csv.output.components(separatedBy: "\r\n")
            #expect(records.count == 5 && records.last == "")
            #expect(records[0].hasPrefix("article,desk,title,note,editor,device,member,token,"))
            #expect(
                records[1].hasSuffix(
                    ",given,2025-11-23T12:00:00.250Z,2025-11-23T12:00:00.250Z,Grace,host-2,bb,42"))
            #expect(
                records[2] == "mayor,politics,\"The \"\"big\"\" one, again\",,Grace,host-2,bb,7,"
                    + "2025-11-23T12:00:00.250Z,2025-11-23T12:01:30.250Z,takenOver,"
                    + "2025-11-23T13:00:00.250Z,2025-11-23T13:00:00.251Z,Ada,host-1,aa,")
            #expect(records[3].hasSuffix(",,,,,,,"))
        }
    }

    @Test(
        arguments: [
            ("=1+1", "'=1+1"), ("+1", "'+1"), ("-1", "'-1"), ("@SUM(A1)", "'@SUM(A1)"),
            ("\u{FF1D}1", "'\u{FF1D}1"), ("\t=1", "\u{FFFD}=1"), ("a\u{202E}b", "a\u{FFFD}b"),
            ("1-1=0", "1-1=0"), ("a;=1", "\"a;'=1\""), ("\"=1", "\"\"\"'=1\""),
            ("\"\u{301},=1", "\"\"\"\u{301},=1\""),
        ])
    func `a CSV cell cannot inject a formula, reorder its line or escape its quotes`(
        note: String, cell: String
    ) async throws {
        try await TestServer.run { server async throws in
            let tenure = PastTenure(
                article: "a", note: note, holder: FakeNewsroom.ada, claim: "5-aa", token: 5,
                since: FakeNewsroom.noon, learned: FakeNewsroom.noon, end: nil)
            server.newsroom.past.withLock { $0 = [tenure] }
            let csv = try await Command.run(["history", "mayor", "--csv"], home: server.home)
            let record = csv.output.components(separatedBy: "\r\n")[1]
            #expect(Array(record.utf8).starts(with: Array("a,,,\(cell),Ada,".utf8)), "\(record)")
        }
    }

    @Test(
        arguments: [
            (["--at", "teatime"], 64, "--at \"teatime\" is not a valid time"),
            (["--at", "25:00"], 64, "yesterday 15:00"),
            (["--at", "2025-02-30 15:00"], 64, "is not a valid time"),
            (["--at", "2999-01-01 15:00"], 64, "is in the future"),
            (["--at", "2025-11-23"], 64, "is not a valid time"),
            (["--since", "7"], 64, "is not valid"), (["--since", "0d"], 64, "is not valid"),
            (["--since", "7y"], 64, "is not valid"),
            (["--since", "2999-01-01"], 64, "is in the future"),
            (["--since", "9999d"], 64, "ten years"),
            (["--desk", ""], 64, "the desk's name is empty"),
            (["--editor", " "], 64, "empty"), (["a\nb"], 64, "article id"),
            (["--csv", "--json"], 64, "--csv and --json cannot be combined"),
            (["--evidence"], 64, "--json"),
            (["a", "b"], 64, "b"),
            (["--editor", "Eve"], 1, "nobody here is called \"Eve\""),
            (["--desk", "sport"], 1, "ask for one of politics"),
        ] as [([String], Int32, String)])
    func `invalid arguments give the cause and the documented exit status`(
        arguments: [String], status: Int32, words: String
    ) async throws {
        try await TestServer.run { server async throws in
            let result = try await Command.run(["history"] + arguments, home: server.home)
            #expect(result.status == status)
            #expect(result.output.isEmpty && result.errors.contains(words), "\(result.errors)")
        }
    }

    @Test func `--since counts durations and days back from now`() async throws {
        try await TestServer.run { server async throws in
            let before = Timestamp(Date())
            for since in ["2w", "yesterday", "2025-11-23"] {
                let result = try await Command.run(
                    ["history", "--since", since], home: server.home)
                #expect(result.status == 0, "\(result.errors)")
            }
            var asked = server.newsroom.queries.makeAsyncIterator()
            let fortnight = try #require(await asked.next()?.since)
            let length = before.milliseconds - fortnight.milliseconds
            #expect(length <= 14 * 86_400_000 && length > 14 * 86_400_000 - 60_000)
            let yesterday = try #require(await asked.next()?.since)
            #expect(yesterday.milliseconds % 86_400_000 == 0)
            #expect(before.milliseconds - yesterday.milliseconds >= 86_400_000 - 60_000)
            #expect(await asked.next()?.since == Timestamp("2025-11-23T00:00:00Z"))
        }
    }
}
