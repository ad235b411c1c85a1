/// How an editor's copy relates to the last known revision of its article.
public enum CopyStatus: Hashable, Sendable {
    /// The copy is the last revision, or there is nothing to compare it with.
    case current
    /// This node has never seen the revision, but may have missed its save. Saving is permitted.
    case possiblyNewer(last: Revision)
    /// This node has never seen the revision, and knows of no period in which it could have missed
    /// the save.
    case unknown(last: Revision)
    /// A later revision was saved.
    case superseded(by: Revision)

    /// The revision that forbids a save from this copy; nil if nothing does.
    public var missedRevision: Revision? {
        switch self {
        case .current, .possiblyNewer: nil
        case .unknown(let last), .superseded(let last): last
        }
    }
}
