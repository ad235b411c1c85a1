/// The checks of an application's JSON. A daemon makes them once, where the JSON enters it from a
/// client, a peer or its own disk. Every client can read what passes them.
extension JSONText {
    /// The key in an action's `meta` under which Byline names the author.
    package static let reservedMetaKey = "byline"

    /// The content of an action without a payload.
    package static let noContent = JSONText(object: [])

    /// Returns an action's `error`, `meta` and `payload` as one object, without its other fields
    /// and without the reserved key.
    package func actionContent() throws(Problem) -> JSONText {
        guard kind == .object else { throw .notJSON(expected: "an object", line: 1) }
        let fields = members
        func field(_ name: String) -> JSONText? { fields.first { $0.key == name }?.value }
        var content: [(key: String, value: JSONText)] = []
        if let error = field("error"), error.kind != .null {
            guard error.kind == .bool else {
                throw .wrongType(field: "error", expected: "true or false")
            }
            content.append(("error", error))
        }
        if let meta = field("meta"), meta.kind != .null {
            guard meta.kind == .object else {
                throw .wrongType(field: "meta", expected: "an object")
            }
            let own = meta.members.filter { $0.key != Self.reservedMetaKey }
            if !own.isEmpty { content.append(("meta", JSONText(object: own))) }
        }
        if let payload = field("payload") { content.append(("payload", payload)) }
        for (_, value) in content { try value.requireDepth(VocabularyLimits.actionDepth) }
        return JSONText(object: content)
    }

    /// Returns the text if it may be a claim's context.
    package func claimContext() throws(Problem) -> JSONText {
        try requireDepth(VocabularyLimits.contextDepth)
        var tokens: [ArraySlice<UInt8>] = []
        var start = 0
        forEachPunctuation { index, _ in
            tokens.append(bytes[start..<index])
            start = index + 1
        }
        for token in tokens + [bytes[start...]] where !token.isEmpty {
            let value = JSONText(checked: Array(token))
            if value.kind == .number, value.double == nil { throw .numberOutOfRange }
        }
        return self
    }

    /// The value of a number; nil if it is too large or too small for a `Double`.
    package var double: Double? {
        guard let value = Double(description), value.isFinite else { return nil }
        let mantissa = bytes.prefix { $0 != UInt8(ascii: "e") && $0 != UInt8(ascii: "E") }
        let hasUnderflowed = value == 0 && mantissa.contains { $0 > UInt8(ascii: "0") }
        return hasUnderflowed ? nil : value
    }

    private func requireDepth(_ limit: Int) throws(Problem) {
        guard depth <= limit else { throw .tooDeep(limit: limit) }
    }
}
