import BylineClient
import Foundation
import Testing

@testable import NewsroomAPI

/// Every reply and every event, with its status, its fields and both of its texts.
///
/// After a deliberate change, run it with `RECORD_WORDING=1`, and read the diff of wording.txt.
@Suite struct WordingTableTests {
    private let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .appendingPathComponent("wording.txt")

    /// Brackets mark what `textTime` points to.
    private func row(_ title: String, _ value: some Encodable, _ time: TextTime?) throws -> String {
        let json = try JSONSerialization.jsonObject(with: APICoding.encode(value))
        var fields = try #require(json as? [String: Any])
        var text = Array(((fields["text"] ?? fields["detail"]) as? String ?? "").unicodeScalars)
        if let time {
            text.insert("]", at: time.offset + time.length)
            text.insert("[", at: time.offset)
        }
        let texts = [String(String.UnicodeScalarView(text)), fields["editorText"] as? String]
        for key in ["text", "detail", "editorText", "article", "event"] { fields[key] = nil }
        let listed = fields.filter { !($0.value is NSNull) }.map { key, value in
            let word = (value as? String).flatMap { $0.count < 20 ? $0 : nil }
            return word.map { "\(key)=\($0)" } ?? key
        }
        let heading = ([title] + listed.sorted()).joined(separator: " ")
        return ([heading] + texts.compactMap(\.self)).joined(separator: "\n    ")
            .replacing(/(\d{4}-\d\d-\d\d )?\d\d:\d\d/, with: "HH:MM")
    }

    private func rows(of scene: Scene) throws -> [String] {
        var rows = try scene.announcements.compactMap(scene.views.event).map {
            try row("event \($0.name.rawValue)", $0, $0.textTime)
        }
        for reply in scene.replies {
            for command in scene.commands {
                do {
                    let answer = try scene.views.answer(to: command, reply)
                    rows.append(try row("\(answer.status)", answer, answer.textTime))
                } catch let error as APIError {
                    rows.append(try row("\(error.status)", error, nil))
                }
            }
        }
        return rows
    }

    @Test func `all messages are those of the table`() throws {
        var seen: Set<String> = []
        var table = ""
        for kind in Scene.Kind.allCases {
            let new = try rows(of: Scene(kind)).filter { seen.insert($0).inserted }
            table += (["# \(kind)"] + new).joined(separator: "\n") + "\n"
        }
        if ProcessInfo.processInfo.environment["RECORD_WORDING"] != nil {
            try table.write(to: file, atomically: true, encoding: .utf8)
        }
        let expected = try String(contentsOf: file, encoding: .utf8).split(separator: "\n")
        let changes = Array(table.split(separator: "\n").difference(from: expected))
        #expect(changes.isEmpty)
    }
}
