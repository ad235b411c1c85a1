package import BylineClient

/// One machine's message to the others that its editor has saved over a text whose changes her save
/// lacks. It is broadcast as an application action.
package struct ReplacedText: Codable, Hashable, Sendable {
    package static let actionType = "byline-folder/replaced"

    package let article: String
    package let revision: String
    package let at: Timestamp

    package init(article: String, revision: String, at: Timestamp) {
        self.article = article
        self.revision = revision
        self.at = at
    }
}
