internal import Replication

/// The limits on the work of one action, during which the node sends no beacon.
extension NewsroomLimits {
    /// Claims of an ending session that one action releases.
    package static let releasesAtOnce = 64
    /// Claims that one step of a collection signs again.
    package static let claimsRewrittenAtOnce = 96
    /// With more waits, an action other than a tick reviews only those whose article it changed.
    package static let waitsReviewedAlways = 32
    /// With more held claims, tombstones are collected only when the room is needed.
    package static let claimsRewrittenFreely = 256
    /// The entries of a member from which it is. The rest is for the writes until the collection.
    package static let nearlyFullNamespace = ReplicationLimits.entriesPerMember - 1_536
    /// Releases of one action that go on every link as well as by multicast. Nobody waits for each
    /// article of a mass release.
    package static let urgentReleases = 16
}
