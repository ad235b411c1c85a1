package import BylineClient

/// A message that tells other machines that a person has merged or discarded a text of a conflict.
/// It is broadcast as an application action.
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
    /// The text that was merged into the result; nil if the text was discarded, and in resolutions
    /// stored before 0.11.0.
    let merged: String?

    /// The merge that this resolution records; nil if the text was discarded.
    package var merge: Merge? {
        guard let result, let file = continued.first else { return nil }
        if let merged { return Merge(result: result, file: file, other: merged) }
        // Resolutions stored before 0.11.0 lack `merged`. Assume a merge if the file has changed.
        guard result != file, let other = ended.first else { return nil }
        return Merge(result: result, file: file, other: other)
    }
}
