package import BylineClient

/// One machine's message to the others that a person has resolved a text of a conflict. It travels
/// as an application's action.
package struct Resolution: Codable, Hashable, Sendable {
    package static let actionType = "byline-folder/resolved"

    package let article: String
    /// The merged or discarded text, and its ancestors that the file's text does not share.
    package let ended: [String]
    /// The file's text before the resolution, followed by its ancestors.
    package let continued: [String]
    /// The revision that the file has afterwards.
    package let result: String?
    package let at: Timestamp

    /// Nil if the text was discarded, so that the file is unchanged.
    package var merge: Merge? {
        guard let result, let file = continued.first, result != file else { return nil }
        // If the other text equals the result, it is listed in `continued` instead of `ended`.
        let other = continued.contains(result) ? result : ended.first
        return other.map { Merge(result: result, file: file, other: $0) }
    }
}
