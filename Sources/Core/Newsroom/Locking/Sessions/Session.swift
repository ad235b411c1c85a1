internal import Replication

/// A program running on this machine, such as a browser tab or `byline edit`. Its claims are
/// released `NewsroomLimits.sessionGrace` after its last connection closes.
public struct Session: Hashable, Sendable {
    public internal(set) var connections = 0
    /// When the last connection closed, or this run started without one; nil while connected.
    public internal(set) var disconnectedAt: Moment?
    /// The session's lost claims whose notices have not been seen.
    var losses: Set<StampID> = []
    /// The agent that owns the session; nil if a person uses it.
    public internal(set) var agent: Text?
    /// Whether it shares no claim with another program. Nil from a restart until it reconnects.
    public internal(set) var isExclusive: Bool?
    /// When its claims with a lease end. Until then they last even without a connection.
    var leases: [ArticleID: Moment] = [:]
    /// The articles that the user has open.
    public internal(set) var viewing: [ArticleID] = []
    /// When the session last reported user activity; nil if it has since reported being idle.
    var lastActive: Moment?

    /// Whether the session has an open connection.
    public var isOpen: Bool { connections > 0 }

    func isActive(at moment: Moment) -> Bool {
        lastActive.map { moment - $0 < NewsroomLimits.activeFor } ?? false
    }
}
