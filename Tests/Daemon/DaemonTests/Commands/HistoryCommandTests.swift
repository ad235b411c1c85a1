import APITestSupport
import BylineClient
import Foundation
import Newsroom
import Node
import TestSupport
import Testing

@testable import LocalAPI
@testable import NewsroomAPI

/// Tests the history route and the output of `byline history`.
@Suite(.long, .timeLimit(.minutes(3))) struct HistoryCommandTests {
    private let ada, grace: TestDaemon

    /// Ada gives "mayor" to Grace at noon, learns of her claim 90 s later, and takes it back.
    init() async throws {
        let office = try await TestOffice("Ada", "Grace")
        ada = office.ada
        grace = office.grace
        func setClocks(_ machines: [TestDaemon], toNoonPlus seconds: Int64) {
            let time = Timestamp(milliseconds: Sample.noon.milliseconds + seconds * 1_000)
            for machine in machines { machine.setClock(showing: time) }
        }
        // In a single step, a daemon would take its clock for corrected, and move its claims.
        func passHour(from start: Int64) async {
            for seconds in stride(from: start + 60, through: start + 3_600, by: 60) {
                setClocks(office.machines, toNoonPlus: seconds)
                for machine in office.machines { await machine.run?.newsroom.node.dispatch(.tick) }
            }
        }
        setClocks(office.machines, toNoonPlus: -3_600)
        try await ada.claim("mayor") { $0.desk = "politics" }
        try await ada.saved("mayor") { $0.revision = "42" }
        try await grace.perform(.wait, "mayor") {
            $0.desk = "politics"
            $0.title = "The \"big\" one, again"
        }
        await passHour(from: -3_600)
        await office.cut([ada], from: [grace])
        _ = try await ada.client.perform(.give, "mayor", GiveRequest(to: "Grace"))
        await office.settle()
        setClocks([ada], toNoonPlus: 90)
        await office.heal()
        await office.advance(by: .seconds(3))
        await passHour(from: 0)
        try await ada.takeNow("mayor")
    }

    @Test func `a query reaches the service unchanged`() async throws {
        var query = HistoryQuery()
        query.article = "a/b & c=d"
        query.editor = "Gra+ce é"
        query.desk = "a?b#c"
        query.at = Sample.noon
        query.since = Timestamp(milliseconds: 1_000)
        query.evidence = true
        #expect(try await ada.command("rename", "Gra+ce é").status == 0)
        let calls = try await ada.serve { server in
            #expect(try await server.client.history(query).tenures.isEmpty)
            let all = try await server.client.history()
            #expect(all.tenures.map(\.holder.isSelf) == [true, false, true])
            #expect(!all.isCut && all.begins == all.tenures.first?.learned)
        }
        #expect(try calls.flatMap { try $0.historyQueries() } == [query, HistoryQuery()])
    }

    @Test(arguments: [
        ("?at=yesterday", "400", "badRequest", "at is not an RFC 3339 time"),
        ("?since=", "400", "badRequest", "since is not an RFC 3339 time"),
        (
            "?editr=Ada", "400", "badRequest",
            "article, at, desk, editor, evidence, limit, page, since, until"
        ),
        ("?desk", "400", "badRequest", "name=value"), ("?desk=%ff", "400", "badRequest", "UTF-8"),
        ("?desk=", "400", "badRequest", "the query's desk is empty"),
        ("?evidence=yes", "400", "badRequest", "true or false"),
        ("?desk=a&desk=b", "400", "badRequest", "twice"),
        ("?article=", "400", "badArticle", "article id"),
        ("?editor=Eve", "404", "noEditor", "names: Ada, Grace"),
        ("?desk=sport", "404", "noDesk", "use one of politics"),
    ])
    func `an invalid query is rejected with the cause`(
        query: String, status: String, code: String, words: String
    ) async throws {
        let raw = try await ada.http("GET /v1/history\(query)")
        #expect(raw.hasPrefix("HTTP/1.1 \(status) "))
        #expect(raw.contains("\"error\":\"\(code)\"") && raw.contains(words), "\(raw)")
    }

    @Test func `the table fits 80 columns and lists the newest entry last`() async throws {
        let all = try await ada.command("history")
        #expect(
            all.output == """
                FROM              UNTIL  ARTICLE  EDITOR  HOW IT ENDED
                2025-11-23 11:00  12:00  mayor    you     given to Grace
                2025-11-23 12:00  13:00  mayor    Grace   taken by you
                2025-11-23 13:00  now    mayor    you     -

                mayor, 12:00: You saved it as revision 42.

                """)
        let one = try await ada.command("history", "mayor", "--verbose")
        #expect(
            one.output == """
                FROM              UNTIL  LEARNED           EDITOR  HOW IT ENDED
                2025-11-23 11:00  12:00  2025-11-23 11:00  you     given to Grace
                2025-11-23 12:00  13:00  2025-11-23 12:01  Grace   taken by you
                2025-11-23 13:00  now    2025-11-23 13:00  you     -

                mayor, 12:00: You saved it as revision 42.

                """)
        #expect(one.status == 0 && one.errors.isEmpty)
    }

    @Test func `--at prints sentences`() async throws {
        // The daemon's time zone is that of this process.
        let times = try await ada.client.history().tenures.map(\.since.dayAndMinute)
        try #require(times.count == 3)
        var sentences = ""
        for hour in 11...13 {
            sentences += try await ada.command("history", "mayor", "--at", "2025-11-23 \(hour):30")
                .output
        }
        #expect(
            sentences == """
                you had mayor from \(times[0]) until \(times[1]): \
                given to Grace on host-2, revision 42; you saved it as revision 42
                Grace on host-2 had mayor from \(times[1]) until \(times[2]): taken over by you
                you have had mayor since \(times[2])

                """)
        let calls = try await ada.serve { server in
            for time in ["2025-11-23 12:30", "2025-11-23T12:30:00Z"] {
                let nobody = try await Command.run(
                    ["history", "budget", "--at", time], home: server.home)
                #expect(nobody.status == 0)
                #expect(
                    nobody.output.contains(
                        "Nobody held budget at that time, as far as this machine knows. "
                            + "Its history begins on 2025-11-23 11:00"))
            }
        }
        let query = HistoryQuery(article: "budget", at: Timestamp("2025-11-23T12:30:00Z"))
        let asked = calls.filter { $0.request.path == "/v1/history" }
        #expect(try asked.flatMap { try $0.historyQueries() } == [query, query])
    }

    @Test func `--json and --csv print every tenure`() async throws {
        let json = try await ada.command("history", "mayor", "--json")
        let tenures = try await ada.client.history().tenures
        #expect(try json.decoded(History.self).tenures == tenures)
        let csv = try await ada.command("history", "mayor", "--csv")
        let records = csv.output.components(separatedBy: "\r\n")
        try #require(records.count == 5 && records.last == "")
        let own = tenures[0].holder.member
        let hers = tenures[1]
        #expect(records[0].hasPrefix("article,desk,title,note,editor,device,member,token,"))
        #expect(
            records[1].hasSuffix(
                ",given,2025-11-23T12:00:00.250Z,2025-11-23T12:00:00.250Z,"
                    + "Grace,host-2,\(hers.holder.member),42"))
        #expect(
            records[2] == "mayor,politics,\"The \"\"big\"\" one, again\",,Grace,host-2,"
                + "\(hers.holder.member),\(hers.token),\(hers.since),\(hers.learned),takenOver,"
                + "2025-11-23T13:00:00.250Z,2025-11-23T13:00:00.250Z,Ada,host-1,\(own),")
        #expect(records[3].hasSuffix(",,,,,,,"))
    }

    @Test(
        arguments: [
            (["--at", "teatime"], 64, "--at \"teatime\" is not a valid time"),
            (["--at", "25:00"], 64, "yesterday 15:00"),
            (["--at", "2025-02-30 15:00"], 64, "is not a valid time"),
            (["--at", "2999-01-01 15:00"], 64, "is in the future"),
            (["--at", "2025-11-23"], 64, "is not a valid time"),
            (["--since", "7"], 64, "is not valid"), (["--since", "0d"], 64, "is not valid"),
            (["--since", "11y"], 64, "is not valid"),
            (["--since", "2999-01-01"], 64, "is in the future"),
            (["--since", "9999d"], 64, "ten years"),
            (["--desk", ""], 64, "the desk's name is empty"),
            (["--editor", " "], 64, "empty"), (["a\nb"], 64, "article id"),
            (["--csv", "--json"], 64, "--csv and --json cannot be combined"),
            (["--evidence"], 64, "--json"),
            (["a", "b"], 64, "b"),
            (["--editor", "Eve"], 1, "no member is called \"Eve\""),
            (["--desk", "sport"], 1, "use one of politics"),
        ] as [([String], Int32, String)])
    func `invalid arguments give the cause and the documented exit status`(
        arguments: [String], status: Int32, words: String
    ) async throws {
        let result = try await ada.command(["history"] + arguments)
        #expect(result.status == status)
        #expect(result.errors.contains(words), "\(result.errors)")
        let wantsJSON = arguments.contains("--json")
        #expect(wantsJSON ? result.output.contains("\"error\":") : result.output.isEmpty)
    }

    @Test func `--since counts durations and days back from now`() async throws {
        let before = Timestamp(Date())
        let asked = try await ada.serve { server in
            for since in ["2w", "yesterday", "2025-11-23"] {
                let result = try await Command.run(
                    ["history", "--since", since], home: server.home)
                #expect(result.status == 0, "\(result.errors)")
            }
        }.compactMap { try $0.historyQueries()[0].since }
        try #require(asked.count == 3)
        let fortnight = asked[0]
        let yesterday = asked[1]
        let length = before.milliseconds - fortnight.milliseconds
        #expect(length <= 14 * 86_400_000 && length > 14 * 86_400_000 - 60_000)
        #expect(yesterday.milliseconds % 86_400_000 == 0)
        #expect(before.milliseconds - yesterday.milliseconds >= 86_400_000 - 60_000)
        #expect(asked[2] == Timestamp("2025-11-23T00:00:00Z"))
    }
}
