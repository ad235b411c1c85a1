public import FoundationEssentials

@available(*, deprecated, message: "use encode(_:isPretty:)")
extension APICoding {
    /// Returns indented JSON with sorted keys.
    public static func encodePretty(_ value: some Encodable) throws -> Data {
        try encode(value, isPretty: true)
    }
}
