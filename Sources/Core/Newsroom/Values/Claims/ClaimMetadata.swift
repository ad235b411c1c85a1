/// What colleagues are told about a claim. It passes from the request to the wait line and to the
/// claim as one value.
public struct ClaimMetadata: Hashable, Sendable {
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

/// A value with the fields of ``ClaimMetadata``. It stores them one by one, because that is their
/// form in recordings.
package protocol HasClaimMetadata {
    var desk: Text? { get set }
    var title: Text? { get set }
    var note: Text? { get set }
    var agent: Text? { get set }
}

extension HasClaimMetadata {
    package var metadata: ClaimMetadata {
        get { ClaimMetadata(desk: desk, title: title, note: note, agent: agent) }
        set(new) { (desk, title, note, agent) = (new.desk, new.title, new.note, new.agent) }
    }
}
