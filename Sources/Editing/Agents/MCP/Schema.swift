/// The part of JSON Schema that describes the tools' arguments and results.
struct Schema: Encodable, Sendable {
    let type: String
    var description: String?
    var properties: [String: Schema]?
    var required: [String]?
    var additionalProperties: Bool?
    var minimum: Int?
    var maximum: Int?
    /// An array's element; a list only because a struct cannot contain itself.
    private var element: [Schema] = []

    private enum CodingKeys: CodingKey {
        case type, description, properties, required, additionalProperties, minimum, maximum, items
    }

    static func string(_ text: String) -> Schema { Schema(type: "string", description: text) }

    static func boolean(_ text: String) -> Schema { Schema(type: "boolean", description: text) }

    static func integer(_ text: String, in range: ClosedRange<Int>? = nil) -> Schema {
        Schema(
            type: "integer", description: text, minimum: range?.lowerBound,
            maximum: range?.upperBound)
    }

    static func array(_ text: String, of element: Schema) -> Schema {
        Schema(type: "array", description: text, element: [element])
    }

    static func object(
        _ text: String? = nil, _ properties: [String: Schema], required: [String] = []
    ) -> Schema {
        Schema(type: "object", description: text, properties: properties, required: required)
    }

    func encode(to encoder: any Encoder) throws {
        var fields = encoder.container(keyedBy: CodingKeys.self)
        try fields.encode(type, forKey: .type)
        try fields.encodeIfPresent(description, forKey: .description)
        try fields.encodeIfPresent(properties, forKey: .properties)
        try fields.encodeIfPresent(required, forKey: .required)
        try fields.encodeIfPresent(additionalProperties, forKey: .additionalProperties)
        try fields.encodeIfPresent(minimum, forKey: .minimum)
        try fields.encodeIfPresent(maximum, forKey: .maximum)
        try fields.encodeIfPresent(element.first, forKey: .items)
    }
}
