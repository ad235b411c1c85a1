import BylineClient
import Foundation
import Testing

/// Every code that the API declares has sentences for an editor.
@Suite struct EditorTextTests {
    private let grace = Holder(member: "aa", editor: "Grace", device: "host-2", isSelf: false)
    private let wording = Wording(
        about: "News/a.md", members: [("Grace", "host-2")], folders: ["News"])

    /// The values that BylineClient declares for an open enumeration.
    private func codes<Code: OpenEnum>(_ type: String) throws -> [Code] {
        let sources = URL(filePath: #filePath).appending(
            path: "../../../../Sources/Client/BylineClient"
        ).standardized
        let text = try FileManager.default.subpathsOfDirectory(atPath: sources.path).filter {
            $0.hasSuffix(".swift")
        }
        .map { try String(contentsOf: sources.appending(path: $0), encoding: .utf8) }.joined()
        let heads = ["extension \(type) {", "public struct \(type): OpenEnum {"]
        let lines = text.split(separator: "\n").drop { !heads.contains(String($0)) }.prefix {
            $0 != "}"
        }
        let names = lines.compactMap { $0.firstMatch(of: /static var (\w+): Self/)?.1 }
        try #require(!names.isEmpty)
        return names.map { Code(rawValue: String($0)) }
    }

    private func expectPlain(_ text: String?, _ code: some RawRepresentable<String>) {
        let isTechnical = text?.contains(/\x60|--|daemon|token|unverified|News\/|Grace on/)
        #expect(
            text?.hasSuffix(".") == true && isTechnical == false,
            "\(code.rawValue): \(text ?? "none")")
    }

    @Test func `every warning and every problem has a text without a command`() throws {
        for code: WarningCode in try codes("WarningCode") {
            expectPlain(wording.text(of: code, about: grace), code)
        }
        for code in Problem.Code.allCases {
            expectPlain(Problem(code, "a.md", detail: "it").editorText, code)
        }
    }

    @Test func `every outcome and every refusal has a text without a command`() throws {
        for code: Outcome in try codes("Outcome") where code != .refused {
            expectPlain(wording.text(of: LockAnswer(code, "", lock: nil, next: grace)), code)
        }
        for code: RefusalWord in try codes("RefusalWord") {
            expectPlain(wording.text(of: LockAnswer(.refused, "", lock: nil, refusal: code)), code)
        }
    }

    @Test func `every notice has a text without a command`() throws {
        for code: LossReason in try codes("LossReason") {
            expectPlain(
                wording.text(
                    of: Event(.lost, "") {
                        $0.reason = code
                        $0.by = grace
                    }), code)
        }
        for code: AnswerWord in try codes("AnswerWord") where code != .give {
            expectPlain(
                wording.text(
                    of: Event(.answered, "") {
                        $0.answer = code
                        $0.by = grace
                    }), code)
        }
        let save = Revision(revision: "1", by: grace, at: Timestamp(milliseconds: 0))
        let notices: [EventName] = [.revisionForked, .cloned, .promoted, .removed, .rekeyed]
        let personal = try codes("EventName").filter {
            Event($0, "").isPersonal && !FileAlert.names.contains($0) && $0 != .unprotected
        }
        for name in notices + personal {
            expectPlain(
                wording.text(
                    of: Event(name, "") {
                        $0.by = grace
                        $0.saves = [save, save]
                    }),
                name)
        }
    }

    @Test func `a colleague's message is quoted unchanged`() {
        let event = Event(.answered, "") {
            $0.answer = .decline
            $0.by = grace
            $0.message = "the daemon; `ls`"
        }
        #expect(
            wording.text(of: event)
                == #"Grace declined your request for a.md, saying "the daemon; `ls`"."#)
    }

    @Test func `a message names the folder or the editor's machine only if there are several`() {
        let event = Event(.asked, "") { $0.by = grace }
        #expect(
            wording.text(of: event) == "Grace would like a.md. You keep it unless you hand it over."
        )
        let larger = Wording(
            about: "News/a.md", members: [("Grace", "host-2"), ("Grace", "laptop")],
            folders: ["News", "Sport"])
        #expect(larger.text(of: event)?.hasPrefix("Grace on host-2 would like News/a.md.") == true)
        #expect(wording.text(of: LockAnswer(.free, "", lock: nil)) == "Nobody holds a.md.")
    }

    @Test(arguments: ["ნინო", "de Vries"])
    func `a name keeps its case at the beginning of a sentence`(editor: String) {
        let wording = Wording(about: "a.md", members: [(editor, "desk")])
        let giver = Holder(member: "aa", editor: editor, device: "desk", isSelf: false)
        #expect(
            wording.text(of: Event(.given, "") { $0.by = giver })
                == "\(editor) gave a.md to you.")
    }

    @Test func `a Georgian word gets no capital`() {
        #expect("ნინო has it".asSentence == "ნინო has it.")
    }
}
