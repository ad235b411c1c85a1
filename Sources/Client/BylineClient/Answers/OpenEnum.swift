/// An open enumeration of API strings. A newer daemon may send a value that this program does not
/// know.
///
/// `Vocabulary` is a phantom type that only keeps the different enumerations apart.
public struct OpenEnum<Vocabulary>: RawRepresentable, Codable, Hashable, Sendable {
    /// The string that represents the value in JSON.
    public let rawValue: String

    /// Creates a value from its JSON string.
    public init(rawValue: String) { self.rawValue = rawValue }

    /// Returns the value whose string is the name of the calling property.
    static func named(_ name: String = #function) -> Self { Self(rawValue: name) }
}
