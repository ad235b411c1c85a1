internal import FoundationEssentials

/// Parses a stream of server-sent events (HTML Living Standard, section 9.2.6). It ignores event
/// names, because Byline's events include their name in the JSON.
struct ServerSentEventParser {
    /// An event, or only an id, which marks the position after all earlier events.
    struct Message: Equatable {
        var id: String?
        var data: Data?
    }

    private var line: [UInt8] = []
    private var message = Message()

    /// Parses `bytes`, and returns the messages that they complete.
    ///
    /// - Throws: ``ClientError/badAnswer(_:)`` if an event exceeds the size limit.
    mutating func feed(_ bytes: some Collection<UInt8>) throws(ClientError) -> [Message] {
        var messages: [Message] = []
        var rest = bytes[...]
        while let end = rest.firstIndex(of: UInt8(ascii: "\n")) {
            line.append(contentsOf: rest[..<end])
            rest = rest[rest.index(after: end)...]
            if let message = endLine() { messages.append(message) }
        }
        line.append(contentsOf: rest)
        guard line.count + (message.data?.count ?? 0) <= Limits.eventBytes else {
            throw .badAnswer("an event has more than \(Limits.eventBytes) bytes")
        }
        return messages
    }

    private mutating func endLine() -> Message? {
        defer { line.removeAll(keepingCapacity: true) }
        if line.last == UInt8(ascii: "\r") { line.removeLast() }
        guard !line.isEmpty else {
            defer { message = Message() }
            return message == Message() ? nil : message
        }
        if let id = value(of: "id:") { message.id = String(decoding: id, as: UTF8.self) }
        if let data = value(of: "data:") {
            message.data = (message.data.map { $0 + [UInt8(ascii: "\n")] } ?? Data()) + data
        }
        return nil
    }

    private func value(of field: String) -> ArraySlice<UInt8>? {
        guard line.starts(with: field.utf8) else { return nil }
        let value = line.dropFirst(field.utf8.count)
        return value.first == UInt8(ascii: " ") ? value.dropFirst() : value
    }
}
