internal import Replication

/// The limits on what a claim knows of its rivals.
extension NewsroomLimits {
    /// Claims that one claim may supersede. A take-over names one, and a `quorum` claim names the
    /// few that conflict with it.
    public static let supersedes = 8
    /// The rivals that a tenure lists as passed. An advisory claim supersedes at most three claims,
    /// and the tenure's numbers take the room of an eighth id.
    public static let passedRivals = 4
    /// The longest time for which a rival's claim keeps a holder from renewing or establishing.
    package static let contest = Span.seconds(5)
}
