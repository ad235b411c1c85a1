internal import BylineClient
internal import FoundationEssentials

/// Writes JSON (RFC 8259) in one pass, with fields in the order of their declaration.
///
/// Foundation's encoder builds a tree first, and asks the runtime about the type of each value.
/// That took as long for an event as verifying its claim did. Streams and claims are answered so.
final class JSONWriter {
    private var bytes: [UInt8] = []
    /// What closes each open object or array, the outermost first.
    private var closers: [UInt8] = []

    /// A value as one line of JSON.
    ///
    /// - Throws: `EncodingError` for a number that is not finite.
    static func bytes(of value: some Encodable) throws -> [UInt8] {
        let writer = JSONWriter()
        writer.bytes.reserveCapacity(960)
        try Place(writer: writer, depth: 0).encode(value)
        writer.close(to: 0)
        return writer.bytes
    }

    /// Codable does not say when a container ends: it has, once one around it goes on.
    private func close(to depth: Int) {
        while closers.count > depth { bytes.append(closers.removeLast()) }
    }

    /// Begins the next member of the container at `depth`.
    private func next(at depth: Int, named name: String? = nil) -> Place {
        close(to: depth)
        if bytes.last != UInt8(ascii: "{"), bytes.last != UInt8(ascii: "[") { write(",") }
        if let name {
            write(quoted: name)
            write(":")
        }
        return Place(writer: self, depth: depth)
    }

    private func write(_ sign: Unicode.Scalar) { bytes.append(UInt8(ascii: sign)) }

    private func write(quoted text: String) {
        func isPlain(_ byte: UInt8) -> Bool {
            byte >= 0x20 && byte != UInt8(ascii: "\"") && byte != UInt8(ascii: "\\")
        }
        var text = text
        write("\"")
        text.withUTF8 { utf8 in
            guard !utf8.allSatisfy(isPlain) else { return bytes += utf8 }
            for byte in utf8 {
                if !isPlain(byte) { write("\\") }
                if byte < 0x20 {
                    bytes += ((byte < 0x10 ? "u000" : "u00") + String(byte, radix: 16)).utf8
                } else {
                    bytes.append(byte)
                }
            }
        }
        write("\"")
    }

    /// Where one value goes.
    private struct Place: Encoder, SingleValueEncodingContainer {
        let writer: JSONWriter
        let depth: Int
        var codingPath: [any CodingKey] { [] }
        var userInfo: [CodingUserInfoKey: Any] { [:] }

        func container<Key>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
            KeyedEncodingContainer(Fields(writer: writer, depth: open("{", "}")))
        }

        func unkeyedContainer() -> any UnkeyedEncodingContainer {
            Items(writer: writer, depth: open("[", "]"))
        }

        func singleValueContainer() -> any SingleValueEncodingContainer { self }

        func encodeNil() { writer.bytes += "null".utf8 }

        func encode(_ text: String) { writer.write(quoted: text) }

        func encode<Value: Encodable>(_ value: Value) throws {
            if Value.self == Bool.self, let truth = value as? Bool {
                writer.bytes += truth.description.utf8
            } else if Value.self == UInt64.self, let number = value as? UInt64 {
                writer.bytes += String(number).utf8
            } else if Value.self == Int.self, let number = value as? Int {
                writer.bytes += String(number).utf8
            } else if Self.rare.contains(where: { $0 == Value.self }) {
                writer.bytes += try APICoding.encode(value)
            } else {
                try value.encode(to: self)
            }
        }

        /// Foundation writes these. It sorts an action's keys, so every member tells them alike.
        private static let rare: [Any.Type] = [
            EmittedAction.self, Double.self, Float.self, Int8.self, Int16.self, Int32.self,
            Int64.self, Int128.self, UInt.self, UInt8.self, UInt16.self, UInt32.self, UInt128.self,
        ]

        /// Gives the depth within; a value may ask for its container twice.
        private func open(_ opener: Unicode.Scalar, _ closer: Unicode.Scalar) -> Int {
            if writer.closers.count == depth {
                writer.write(opener)
                writer.closers.append(UInt8(ascii: closer))
            }
            return depth + 1
        }
    }

    private struct Fields<Key: CodingKey>: KeyedEncodingContainerProtocol {
        let writer: JSONWriter
        let depth: Int
        var codingPath: [any CodingKey] { [] }

        private func next(_ key: Key) -> Place { writer.next(at: depth, named: key.stringValue) }

        func encodeNil(forKey key: Key) { next(key).encodeNil() }
        func encode(_ text: String, forKey key: Key) { next(key).encode(text) }
        func encode(_ value: some Encodable, forKey key: Key) throws { try next(key).encode(value) }
        func superEncoder() -> any Encoder { writer.next(at: depth, named: "super") }
        func superEncoder(forKey key: Key) -> any Encoder { next(key) }

        func nestedContainer<Inner>(
            keyedBy type: Inner.Type, forKey key: Key
        ) -> KeyedEncodingContainer<Inner> { next(key).container(keyedBy: type) }

        func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer {
            next(key).unkeyedContainer()
        }
    }

    private struct Items: UnkeyedEncodingContainer {
        let writer: JSONWriter
        let depth: Int
        var count = 0
        var codingPath: [any CodingKey] { [] }

        private mutating func next() -> Place {
            count += 1
            return writer.next(at: depth)
        }

        mutating func encodeNil() { next().encodeNil() }
        mutating func encode(_ value: some Encodable) throws { try next().encode(value) }
        mutating func superEncoder() -> any Encoder { next() }

        mutating func nestedContainer<Key>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
            next().container(keyedBy: type)
        }

        mutating func nestedUnkeyedContainer() -> any UnkeyedEncodingContainer {
            next().unkeyedContainer()
        }
    }
}
