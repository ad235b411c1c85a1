import Testing
import Vocabulary

/// Finding a code in text as people paste it.
@Suite struct CodeSearchTests {
    private static let secret = (0..<32).map { UInt8($0 * 7) }
    private static let code = CodeText.encode(secret, as: .join)
    private static let head = code.prefix(27)
    private static let tail = code.dropFirst(27)

    @Test(arguments: [
        code, "\(code).", "Here it is: \"\(code.lowercased())\", see you!", "`\(code)`",
        "\u{FEFF}\(code)\r\n", "> \(head)\r\n> \(tail)\r\n", "\(head)=\n\(tail)",
        "One more editor joins, until 2026-01-01 09:00:\n█▀▀▀█ ▄▀\n\(code)\n",
        "{\"code\":\"\(code)\"}", "\(code)\n\n> \(code)", code.filter { $0 != "-" },
        code.map { "\($0)\0" }.joined(),
    ])
    func `a code is found inside pasted text`(text: String) throws {
        #expect(try CodeText.find(in: text, as: .join) == Self.secret)
    }

    @Test func `two different codes are refused`() {
        let other = CodeText.encode(Self.secret.reversed(), as: .join)
        #expect(throws: CodeError.several(2)) {
            try CodeText.find(in: "\(Self.code)\n> \(other)", as: .join)
        }
    }

    @Test func `the expected kind selects between an invite code and a recovery code`() throws {
        let recovery = "Keep this: \(CodeText.encode(Self.secret.reversed(), as: .recovery))."
        let both = "\(recovery) \(Self.code)"
        #expect(try CodeText.find(in: both, as: .recovery) == Self.secret.reversed())
        #expect(throws: CodeError.recovery) { try CodeText.find(in: recovery, as: .join) }
    }

    @Test func `a typo is located in a code that is pasted inside a sentence`() {
        let wrong = (Self.code.first == "Z" ? "Y" : "Z") + Self.code.dropFirst()
        #expect(throws: CodeError.typo(in: ["\(wrong.prefix(7)) (group 1)"])) {
            try CodeText.find(in: "The code is \(wrong).", as: .join)
        }
        let short = Self.code.dropFirst()
        #expect(throws: CodeError.length(55, of: 56, oddGroup: String(short.prefix(6)))) {
            try CodeText.find(in: "The code is \(short).", as: .join)
        }
    }

    @Test func `a mail without a code is reported as such`() {
        let mail = String(repeating: "I will send you the code tomorrow. ", count: 20)
        #expect(throws: CodeError.notFound) { try CodeText.find(in: mail, as: .join) }
    }

    @Test func `a code may be typed in full-width letters`() throws {
        let scalars = Self.code.unicodeScalars.compactMap { Unicode.Scalar($0.value + 0xFEE0) }
        let wide = String(String.UnicodeScalarView(scalars))
        #expect(try CodeText.find(in: "コード：\(wide)。", as: .join) == Self.secret)
        #expect(try CodeText.decode(wide.lowercased(), as: .join) == Self.secret)
    }
}
