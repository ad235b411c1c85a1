import APITestSupport
import BylineClient
import TestSupport
import Testing

/// How `byline who --links` shows newsrooms that are too large or too varied for the lab.
@Suite(.long, .timeLimit(.minutes(3))) struct LinksCommandTests {
    private func lines(_ members: [MemberLinks]) async throws -> [String] {
        let who = try await Command.run(["who", "--links"], reading: members, at: .links)
        return who.output.split(separator: "\n").map(String.init)
    }

    @Test(arguments: [(32, 1), (40, 2)])
    func `the table of links fits 80 columns, and one sentence describes a faulty machine`(
        count: Int, blocks: Int
    ) async throws {
        let lines = try await lines(
            (1...count).map { number in
                let others = (1...count).filter { $0 != number }
                return Sample.member(
                    number, "E\(100 + number) with a long name",
                    hears: others.map { Sample.path($0, $0 == 7 ? .unheard : .multicast) })
            })
        let rows = lines.filter { $0.hasPrefix(" 2 E102") }
        #expect(rows.count == blocks)
        #expect(rows.first?.contains(#" . \ . . . . X ."#) == true, "\(rows)")
        #expect(rows.joined().count { $0 == "." } == count - 2)
        #expect(lines.dropLast(2).allSatisfy { $0.count <= 80 })
        #expect(lines.count { $0.hasPrefix("One-way hearing") } == 1)
        #expect(lines.dropLast().last?.hasSuffix("and \(count - 3) others.") == true)
        #expect(lines.contains { $0.hasPrefix("X  NOT HEARD") })
        #expect(lines.last == "Run `byline doctor` to find the cause.")
    }

    @Test func `an old version and an absent member are unknown, not faults`() async throws {
        let lines = try await lines([
            Sample.member(2, "Bo", state: .gone), Sample.member(3, "Cy", version: "0.4.0"),
            Sample.member(1, hears: [Sample.path(2, .unheard), Sample.path(3, .multicast)]),
        ])
        #expect(lines[1] == "Ada on pc1 (you)  -          multicast  offline")
        #expect(lines[2] == "Cy on pc3         unknown    -          unknown")
        #expect(lines.contains("Cy: version 0.4.0 does not report whom it hears."))
        #expect(lines.contains { $0.hasPrefix("Bo: offline") })
        #expect(lines.last == "The known paths show no fault.")
    }

    @Test func `loss, failed connections and a failed sync are named`() async throws {
        let lines = try await lines([
            Sample.member(1, hears: [Sample.path(2, .multicast, loss: 35, dialFails: true)]),
            Sample.member(
                2, "B\u{1B}o", unsynced: true, hears: [Sample.path(1, .multicast, loss: 7)]),
        ]).map { $0.replacing("\u{FFFD}", with: "") }
        #expect(lines[1].hasSuffix("lossy, 35% lost") && lines[2].contains("multicast, 7% lost"))
        #expect(!lines.joined().contains("\u{1B}"))
        #expect(
            lines.suffix(4) == [
                "Up to 35% of multicast is lost from Bo to Ada.",
                "TCP connections fail from Ada to Bo.", "Your daemon cannot sync with Bo.",
                "Run `byline doctor` to find the cause.",
            ])
    }
}
