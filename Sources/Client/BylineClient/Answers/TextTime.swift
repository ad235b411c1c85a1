/// Where a sentence names a time of day. The daemon writes it in its own time zone, and a reader in
/// another one can replace it.
public struct TextTime: Codable, Hashable, Sendable {
    /// The time that is named.
    public let at: Timestamp
    /// The number of Unicode scalars before it.
    public let offset: Int
    /// The number of Unicode scalars that it takes.
    public let length: Int
    /// In a list of sentences, the index of the one that names it.
    public package(set) var sentence: Int?

    package init(_ at: Timestamp, offset: Int, length: Int) {
        self.at = at
        self.offset = offset
        self.length = length
    }

    /// Returns the sentence with the time in this process's time zone.
    public func localize(_ text: String, now: Timestamp) -> String {
        guard offset >= 0, length >= 0 else { return text }
        let scalars = text.unicodeScalars
        return String(scalars.prefix(offset)) + at.minute(now: now)
            + String(scalars.dropFirst(offset).dropFirst(length))
    }
}
