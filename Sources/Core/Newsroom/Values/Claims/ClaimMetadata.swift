/// What colleagues are told about a claim. It passes from the request to the wait line and to the
/// claim as one value.
public struct ClaimMetadata: Hashable, Sendable, Codable {
    /// The article's desk, such as `sports`.
    public var desk: Text?
    /// The article's title.
    public var title: Text?
    /// A note for colleagues.
    public var note: Text?
    /// The name of the claiming program; nil for a person.
    public var agent: Text?

    /// Creates metadata.
    public init(desk: Text? = nil, title: Text? = nil, note: Text? = nil, agent: Text? = nil) {
        (self.desk, self.title, self.note, self.agent) = (desk, title, note, agent)
    }
}

/// A value whose ``ClaimMetadata`` can be read field by field, as in `claim.title`.
@dynamicMemberLookup public protocol HasClaimMetadata {
    var metadata: ClaimMetadata { get }
}

extension HasClaimMetadata {
    /// A field of the metadata.
    @inlinable public subscript<Value>(dynamicMember field: KeyPath<ClaimMetadata, Value>) -> Value
    {
        metadata[keyPath: field]
    }
}
