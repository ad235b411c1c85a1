internal import NewsroomValues

/// A message that carries a claim's metadata. An empty string stands for a missing value.
protocol MetadataFields {
    var desk: String { get set }
    var title: String { get set }
    var note: String { get set }
    var agent: String { get set }
}

extension Byline_V1_Claim: MetadataFields {}
extension Byline_V1_Wish: MetadataFields {}

extension MetadataFields {
    mutating func set(_ metadata: ClaimMetadata) {
        desk = metadata.desk?.description ?? ""
        title = metadata.title?.description ?? ""
        note = metadata.note?.description ?? ""
        agent = metadata.agent?.description ?? ""
    }

    func metadata() throws(WireError) -> ClaimMetadata {
        ClaimMetadata(
            desk: try .optional(field: desk, limit: VocabularyLimits.deskBytes),
            title: try .optional(field: title, limit: NewsroomLimits.titleBytes),
            note: try .optional(field: note, limit: NewsroomLimits.noteBytes),
            agent: try .optional(field: agent, limit: NewsroomLimits.agentBytes))
    }
}
