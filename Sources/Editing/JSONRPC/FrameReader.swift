internal import FoundationEssentials

/// How messages are separated in a byte stream.
public enum Framing: Sendable {
    /// Each message follows a header with its `Content-Length`, as in the Language Server Protocol.
    case headers
    /// Each message is one line, as in the Model Context Protocol.
    case lines
}

/// Splits a byte stream into messages. After a damaged or oversized frame it reports one error and
/// continues with the next frame.
struct FrameReader {
    private enum State {
        case header
        case body(count: Int)
        /// Discarding an oversized body.
        case skipping(count: Int)
        /// Discarding bytes up to the next line or header.
        case recovering
    }

    /// The longest header block: real ones have two short lines.
    private static let headerBytes = 4_096
    private static let lengthField = Array("content-length:".utf8)

    private let framing: Framing
    private let limit: Int
    private var state = State.header
    private var buffer: [UInt8] = []
    /// Where the unread bytes begin.
    private var start = 0
    /// How many unread bytes are known to contain no line break.
    private var scanned = 0

    /// - Parameter limit: the size of the largest message, in bytes.
    init(_ framing: Framing, limit: Int) {
        self.framing = framing
        self.limit = limit
    }

    mutating func append(_ bytes: some Collection<UInt8>) {
        buffer.removeFirst(exchange(&start, with: 0))
        buffer.append(contentsOf: bytes)
    }

    /// Returns the next message; nil if more bytes are needed.
    mutating func next() throws(RPCError) -> Data? {
        try framing == .lines ? nextLine() : nextBody()
    }

    private var tooLarge: RPCError {
        .invalidRequest("the message is larger than \(limit >> 20) MiB and was ignored")
    }

    private mutating func nextLine() throws(RPCError) -> Data? {
        while let end = buffer[(start + scanned)...].firstIndex(of: 10) {
            let line = buffer[start..<end]
            start = end + 1
            scanned = 0
            if case .recovering = exchange(&state, with: .header) { continue }
            guard line.count <= limit else { throw tooLarge }
            if line.contains(where: { $0 > 32 }) { return Data(line) }
        }
        scanned = buffer.count - start
        guard scanned > limit else { return nil }
        start = buffer.count
        scanned = 0
        if case .recovering = exchange(&state, with: .recovering) { return nil }
        throw tooLarge
    }

    private mutating func nextBody() throws(RPCError) -> Data? {
        while true {
            let available = buffer.count - start
            switch state {
            case .header:
                guard let count = try readHeader() else { return nil }
                state = count <= limit ? .body(count: count) : .skipping(count: count)
                guard count <= limit else { throw tooLarge }
            case .body(let count):
                guard available >= count else { return nil }
                defer {
                    start = start + count
                    state = .header
                }
                return Data(buffer[start..<start + count])
            case .skipping(let count):
                start += min(count, available)
                state = count <= available ? .header : .skipping(count: count - available)
                if count > available { return nil }
            case .recovering:
                guard let field = lengthField(in: buffer[start...]) else {
                    start = max(start, buffer.count - Self.lengthField.count)
                    return nil
                }
                start = field
                state = .header
            }
        }
    }

    /// Consumes a header block and returns its length field; nil if the block is incomplete.
    private mutating func readHeader() throws(RPCError) -> Int? {
        let window = buffer[start...].prefix(Self.headerBytes)
        let end = window.firstRange(of: [13, 10, 13, 10])
        guard end != nil || window.count == Self.headerBytes else { return nil }
        let header = window[..<(end?.lowerBound ?? window.endIndex)]
        let field = lengthField(in: header)
        // Bytes before the field on its line are the rest of a message with a wrong length.
        if let end, let field, field == start || buffer[field - 1] == 10 {
            let value = header[(field + Self.lengthField.count)...].prefix { $0 != 13 }
            let digits = String(decoding: value.drop { $0 == 32 }, as: UTF8.self)
            if let count = Int(digits), count >= 0 {
                start = end.upperBound
                return count
            }
        }
        start = start + 1
        state = .recovering
        throw .parse("the message has no valid Content-Length header and was ignored")
    }

    private func lengthField(in bytes: ArraySlice<UInt8>) -> Int? {
        bytes.indices.first { index in
            bytes[index...].starts(with: Self.lengthField) { $0 | 0x20 == $1 }
        }
    }
}
