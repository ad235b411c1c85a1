import BylineClient
import Foundation
import Testing

@testable import Documents

/// How a conflict's record stores who wrote a text.
@Suite struct TextAuthorTests {
    private func decode(_ json: String) throws -> ConflictText {
        try APICoding.decode(ConflictText.self, from: Data(json.utf8))
    }

    @Test(arguments: [
        ("you", TextAuthor.thisEditor), ("your agent linter", .ownAgent(name: "linter")),
        ("Ada on host-1", .colleague(name: "Ada on host-1")),
    ])
    func `a released record keeps its author, and a new one has no pronoun`(
        name: String, author: TextAuthor
    ) throws {
        #expect(try decode(#"{"revision":"a1","author":"\#(name)"}"#).author == author)
        let json = String(
            decoding: try APICoding.encode(ConflictText("a1", author: author)), as: UTF8.self)
        #expect(!json.contains("you"))
        #expect(try decode(json).author == author)
        #expect("\(author)" == name)
    }

    @Test func `a released title and a new origin can name the same source`() throws {
        let released = try decode(#"{"revision":"a1","name":"the text that you had"}"#)
        var new = ConflictText("a2")
        new.origin = .held(by: .thisEditor)
        #expect(released.hasSameSource(as: new))
        new.origin = .writtenHere
        #expect(!released.hasSameSource(as: new))
    }
}
