/// A Boolean field of the API's JSON that is false if it is absent or null, and is omitted if it is
/// false.
@propertyWrapper public struct DefaultFalse: Codable, Hashable, Sendable {
    /// The field's value.
    public var wrappedValue: Bool

    /// Creates a field.
    public init(wrappedValue: Bool) { self.wrappedValue = wrappedValue }
}

extension KeyedDecodingContainer {
    /// Synthesized decoders call this for a ``DefaultFalse`` field.
    public func decode(_ type: DefaultFalse.Type, forKey key: Key) throws -> DefaultFalse {
        DefaultFalse(wrappedValue: try decodeIfPresent(Bool.self, forKey: key) ?? false)
    }
}

extension KeyedEncodingContainer {
    /// Synthesized encoders call this for a ``DefaultFalse`` field.
    public mutating func encode(_ field: DefaultFalse, forKey key: Key) throws {
        if field.wrappedValue { try encode(true, forKey: key) }
    }
}
