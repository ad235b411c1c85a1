/// A setting of the daemon and its origin, as `bylined settings` lists it.
public struct Setting: Codable, Hashable, Sendable {
    /// The daemon's option without dashes, such as `log-level`.
    public let name: String
    /// The value as text. The values of a repeatable option are separated by commas.
    public let value: String
    /// Where the value comes from: a variable, a file with its line, or the default.
    public let origin: String

    /// Creates a setting.
    public init(_ name: String, _ value: String, from origin: String) {
        self.name = name
        self.value = value
        self.origin = origin
    }
}
