internal import BylineClient

/// A message that tells other machines which saves led to this editor's texts in a conflict. Their
/// daemons may lack some of those saves: one made without the lock, or one whose claim was replaced
/// before it reached them. The report is broadcast as an application action.
package struct AncestryReport: Codable, Hashable, Sendable {
    package static let actionType = "byline-folder/ancestry"

    package let article: String
    /// The sender's own texts. The report is sent again when they change.
    package let texts: [ConflictText]
    let ancestry: Ancestry
    /// The texts whose changes an editor has removed again; nil if there are none.
    var undone: [String]?

    /// Whether this report must be sent, given the last report that was sent.
    ///
    /// A change of the ancestry alone does not count, because that grows with every report.
    package func isNews(after sent: Self?) -> Bool {
        texts != sent?.texts || undone != sent?.undone
    }

    /// Whether a received report is within the size limits that Byline's own reports obey.
    package var isPlausible: Bool {
        let saves = ancestry.records.flatMap { [$0.save, $0.base, $0.origin] }
        let names =
            [article] + texts.map(\.revision) + (undone ?? [])
            + saves.flatMap { [$0?.revision, $0?.run] }
        return ancestry.records.count <= 2 * DocumentLimits.lineage
            && names.compactMap(\.self).allSatisfy { $0.utf8.count <= Limits.articleBytes }
    }
}
