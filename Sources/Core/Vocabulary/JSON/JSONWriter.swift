/// Encodes any value as compact JSON with sorted keys, and writes a ``JSONText`` into it as it is.
///
/// Foundation's encoder cannot do the latter, and is slower: it allocates an object for each value,
/// and tests each for several types with dynamic casts.
package final class JSONWriter {
    /// Returns the JSON of a value that has no `Encodable` form of its own; nil for all others.
    package typealias Substitute = (Any.Type) -> ((any Encodable) throws -> JSONText)?

    /// One value. An `Encodable` may fill its containers in any order, so they are linked first and
    /// written last.
    struct Node {
        enum Content { case unset, literal(Range<Int>), array, object }

        var content = Content.unset
        let key: String
        let previousSibling: Int?
        var lastChild: Int?
    }

    private var nodes = [Node(key: "", previousSibling: nil)]
    /// The JSON of all values other than arrays and objects.
    private var literals: [UInt8] = []
    private let substitute: Substitute

    private init(substitute: @escaping Substitute) {
        self.substitute = substitute
        nodes.reserveCapacity(64)
        literals.reserveCapacity(1_024)
    }

    package static func text(
        of value: some Encodable, substituting substitute: @escaping Substitute = { _ in nil }
    ) throws -> JSONText {
        let writer = JSONWriter(substitute: substitute)
        try writer.set(0, to: value)
        var output: [UInt8] = []
        output.reserveCapacity(writer.literals.count + 16 * writer.nodes.count)
        writer.write(0, to: &output)
        return JSONText(checked: output)
    }

    // MARK: Collecting

    func addChild(of parent: Int, key: String = "") -> Int {
        nodes.append(Node(key: key, previousSibling: nodes[parent].lastChild))
        nodes[parent].lastChild = nodes.count - 1
        return nodes.count - 1
    }

    /// Returns the newest child with this key, or else a new one.
    func child(of parent: Int, key: String) -> Int {
        children(of: parent).last { nodes[$0].key == key } ?? addChild(of: parent, key: key)
    }

    func children(of parent: Int) -> [Int] {
        var children: [Int] = []
        children.reserveCapacity(16)
        var next = nodes[parent].lastChild
        while let child = next {
            children.append(child)
            next = nodes[child].previousSibling
        }
        children.reverse()
        return children
    }

    func begin(_ content: Node.Content, at node: Int) { nodes[node].content = content }

    func set<Value: Encodable>(_ node: Int, to value: Value) throws {
        // Comparing types is much faster than a cast that fails.
        if Value.self == String.self, let string = value as? String {
            set(node, toString: string)
        } else if Value.self == JSONText.self, let text = value as? JSONText {
            set(node, toLiteral: text.bytes)
        } else if let text = try substitute(Value.self)?(value) {
            set(node, toLiteral: text.bytes)
        } else {
            try value.encode(to: JSONWriterSlot(writer: self, node: node))
        }
    }

    func set(_ node: Int, toString string: String) {
        let start = literals.count
        literals.appendJSONString(string)
        nodes[node].content = .literal(start..<literals.count)
    }

    func set(_ node: Int, toLiteral literal: some Sequence<UInt8>) {
        let start = literals.count
        literals += literal
        nodes[node].content = .literal(start..<literals.count)
    }

    // MARK: Writing

    private func write(_ node: Int, to output: inout [UInt8]) {
        switch nodes[node].content {
        case .literal(let range): output += literals[range]
        case .array:
            output.append(JSONByte.openBracket)
            for (place, child) in children(of: node).enumerated() {
                if place > 0 { output.append(JSONByte.comma) }
                write(child, to: &output)
            }
            output.append(JSONByte.closeBracket)
        case .object, .unset:
            output.append(JSONByte.openBrace)
            for (place, child) in members(of: node).enumerated() {
                if place > 0 { output.append(JSONByte.comma) }
                output.appendJSONString(nodes[child].key)
                output.append(JSONByte.colon)
                write(child, to: &output)
            }
            output.append(JSONByte.closeBrace)
        }
    }

    /// Returns an object's children, sorted by key. Of those with one key, the newest counts.
    private func members(of node: Int) -> [Int] {
        var members = children(of: node)
        members.sort { [nodes] in nodes[$0].key < nodes[$1].key }
        for place in members.indices.dropLast().reversed()
        where nodes[members[place]].key == nodes[members[place + 1]].key {
            members.remove(at: place)
        }
        return members
    }
}

/// The encoder of one value of a ``JSONWriter``. It tracks no coding path.
package struct JSONWriterSlot: Encoder, SingleValueEncodingContainer {
    let writer: JSONWriter
    let node: Int

    package var codingPath: [any CodingKey] { [] }
    package var userInfo: [CodingUserInfoKey: Any] { [:] }

    package func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
        writer.begin(.object, at: node)
        return KeyedEncodingContainer(ObjectSlot<Key>(writer: writer, node: node))
    }

    package func unkeyedContainer() -> any UnkeyedEncodingContainer {
        writer.begin(.array, at: node)
        return ArraySlot(writer: writer, node: node)
    }

    package func singleValueContainer() -> any SingleValueEncodingContainer { self }

    package func encodeNil() { writer.set(node, toLiteral: "null".utf8) }
    package func encode(_ value: String) { writer.set(node, toString: value) }
    package func encode(_ value: Bool) { writer.set(node, toLiteral: value.description.utf8) }
    package func encode(_ value: Double) throws { try encode(real: value) }
    package func encode(_ value: Float) throws { try encode(real: value) }
    package func encode(_ value: some Encodable) throws { try writer.set(node, to: value) }

    package func encode(_ value: some BinaryInteger & Encodable) {
        writer.set(node, toLiteral: value.description.utf8)
    }

    private func encode(real value: some FloatingPoint & CustomStringConvertible) throws {
        guard value.isFinite else {
            throw EncodingError.invalidValue(
                value, .init(codingPath: [], debugDescription: "JSON has no number \(value)"))
        }
        let digits = value.description
        writer.set(node, toLiteral: digits.utf8.dropLast(digits.hasSuffix(".0") ? 2 : 0))
    }
}

private struct ObjectSlot<Key: CodingKey>: KeyedEncodingContainerProtocol {
    let writer: JSONWriter
    let node: Int

    var codingPath: [any CodingKey] { [] }

    private func slot(_ key: String) -> JSONWriterSlot {
        JSONWriterSlot(writer: writer, node: writer.addChild(of: node, key: key))
    }

    /// A nested container may be asked for twice, and then continues.
    private func existingSlot(_ key: Key) -> JSONWriterSlot {
        JSONWriterSlot(writer: writer, node: writer.child(of: node, key: key.stringValue))
    }

    func encodeNil(forKey key: Key) { slot(key.stringValue).encodeNil() }

    func encode(_ value: some Encodable, forKey key: Key) throws {
        try writer.set(slot(key.stringValue).node, to: value)
    }

    func nestedContainer<Nested: CodingKey>(
        keyedBy type: Nested.Type, forKey key: Key
    ) -> KeyedEncodingContainer<Nested> { existingSlot(key).container(keyedBy: type) }

    func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer {
        existingSlot(key).unkeyedContainer()
    }

    func superEncoder() -> any Encoder { slot("super") }
    func superEncoder(forKey key: Key) -> any Encoder { slot(key.stringValue) }
}

private struct ArraySlot: UnkeyedEncodingContainer {
    let writer: JSONWriter
    let node: Int

    var codingPath: [any CodingKey] { [] }
    var count: Int { writer.children(of: node).count }

    private func slot() -> JSONWriterSlot {
        JSONWriterSlot(writer: writer, node: writer.addChild(of: node))
    }

    func encodeNil() { slot().encodeNil() }
    func encode(_ value: some Encodable) throws { try writer.set(slot().node, to: value) }

    func nestedContainer<Nested: CodingKey>(
        keyedBy type: Nested.Type
    ) -> KeyedEncodingContainer<Nested> { slot().container(keyedBy: type) }

    func nestedUnkeyedContainer() -> any UnkeyedEncodingContainer { slot().unkeyedContainer() }
    func superEncoder() -> any Encoder { slot() }
}
