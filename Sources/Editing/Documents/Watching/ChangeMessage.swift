/// One machine's message to the others that a held file has changed without a save by its holder.
/// It is broadcast as an application action, which daemons of every version relay.
package struct ChangeMessage: Codable, Hashable, Sendable {
    package enum Kind: String, Codable, Sendable { case written, renamed, deleted }

    package static let actionType = "byline-folder/changed"
    /// The value of ``outcome`` for a rename or a deletion, which has no new content.
    static let nothing = ""

    package let article: String
    package let kind: Kind
    /// The new content's revision, if the file was written.
    package var revision: String?
    /// The new content's size, if the file was written on a share where it cannot be read.
    var bytes: Int64?
    /// The article's new id, if the file was renamed.
    package var to: String?
    /// Whether the sender knows that its editor made the change, and not a sync tool. Nil if the
    /// change has ignored no lock.
    var byEditor: Bool?
    /// The newer revision that the sender's editor overwrote by saving an outdated text.
    package var replaced: String?
    /// The revision that the new content was made from, if the sender knows that.
    package var base: String?

    var isByEditor: Bool { byEditor == true }

    /// Whether the sender held the article when she renamed it.
    var isRenameByHolder: Bool { kind == .renamed && byEditor == nil }

    func hasWritten(_ text: String?) -> Bool { text != nil && text == revision }

    /// Identifies the change by its result, so that each change is reported only once.
    var outcome: String { revision ?? bytes.map(String.init) ?? Self.nothing }
}
