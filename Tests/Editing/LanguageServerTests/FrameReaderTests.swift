import Foundation
import Testing

@testable import JSONRPC

@Suite struct FrameReaderTests {
    /// Returns the messages, and "!" with the code for each error.
    private func read(_ text: String, _ framing: Framing, inPartsOf size: Int) -> [String] {
        var reader = FrameReader(framing, limit: 8)
        var found = [String]()
        var rest = Array(text.utf8)[...]
        while !rest.isEmpty {
            reader.append(rest.prefix(size))
            rest = rest.dropFirst(size)
            while true {
                do {
                    guard let frame = try reader.next() else { break }
                    found.append(String(decoding: frame, as: UTF8.self))
                } catch {
                    found.append("!\(error.code)")
                }
            }
        }
        return found
    }

    @Test(arguments: [1, 2, 7, 1_000])
    func `the same lines are read however the input is split`(size: Int) {
        let text = "one\n\n \r\n123456789012345678901\n12345678\nincomplete"
        #expect(read(text, .lines, inPartsOf: size) == ["one", "!-32600", "12345678", "!-32600"])
    }

    @Test(arguments: [1, 2, 7, 1_000])
    func `a damaged or oversized frame does not affect the other frames`(size: Int) {
        let frames = [
            "Content-Type: x\r\ncontent-length:3\r\n\r\none",
            "Content-Length: 21\r\n\r\nContent-Length: 1\r\n\r\n",
            "Content-Length: 3\r\n\r\ntwo and more than it announced",
            "Content-Length: 5\r\n\r\nthree",
            "Content-Length: 99999999999999999999\r\n\r\n{}",
            String(repeating: "x", count: 10_000),
            "Content-Length: 4\r\n\r\nfour",
        ]
        #expect(
            read(frames.joined(), .headers, inPartsOf: size)
                == ["one", "!-32600", "two", "!-32700", "three", "!-32700", "four"])
    }
}
