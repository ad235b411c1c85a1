import BylineClient
import Foundation
import TestSupport
import Testing

/// Keeps the recorded snapshots equal to what real daemons report.
@Suite(.long, .timeLimit(.minutes(5))) struct SituationRecordTests {
    /// The values that differ from run to run, with their replacements.
    private let fixed: [String: any Sendable] = [
        "since": "2026-01-05T09:00:00.000Z", "lastActive": "2026-01-05T09:10:00.000Z",
        "lastHeard": "2026-01-05T09:12:00.000Z", "token": 7, "instance": "1-a", "version": "1.0.0",
        "term": 7, "claim": "7-" + String(repeating: "1", count: 64),
    ]

    private func normalized(_ value: Any) -> Any {
        if let list = value as? [Any] { return list.map(normalized) }
        guard var fields = value as? [String: Any] else { return value }
        for (key, field) in fields where !(field is NSNull) {
            fields[key] = fixed[key].map { $0 as Any } ?? normalized(field)
        }
        // It depends on which acks came first.
        fields["seenBy"] = nil
        return fields
    }

    private func record(_ situation: Situation) async throws -> Any {
        let office = try await situation.makeOffice()
        var snapshot = try await office.ada.snapshot
        // Members are listed by their random keys.
        snapshot.presence?.sort { $0.editor < $1.editor }
        var json = String(decoding: try APICoding.encode(snapshot), as: UTF8.self)
        for member in snapshot.presence ?? [] {
            let key = String(repeating: String(member.device.suffix(1)), count: 64)
            json = json.replacingOccurrences(of: member.member, with: key)
        }
        let object = normalized(try JSONSerialization.jsonObject(with: Data(json.utf8)))
        var fields = try #require(object as? [String: Any])
        fields["text"] = "a snapshot"
        return fields
    }

    @Test func `the file of snapshots is what the daemons report`() async throws {
        var all: [String: Any] = [:]
        for situation in Situation.allCases {
            all[situation.rawValue] = try await record(situation)
        }
        let json = try JSONSerialization.data(
            withJSONObject: all, options: [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes])
        let text = String(decoding: json, as: UTF8.self).split(separator: "\n").joined(
            separator: "\n")
        if ProcessInfo.processInfo.environment["BYLINE_RECORD"] != nil {
            try (text + "\n").write(to: Situation.file, atomically: true, encoding: .utf8)
        }
        let recorded = try String(contentsOf: Situation.file, encoding: .utf8)
        let changes = text.split(separator: "\n").difference(from: recorded.split(separator: "\n"))
        #expect(changes.isEmpty, "to record it again, run this test with BYLINE_RECORD=1")
    }
}
