internal import BylineClient

/// How many versions of files are kept.
public struct VersionLimits: Codable, Hashable, Sendable {
    /// Days until a version is deleted.
    public var days = Limits.versionDays
    /// The size of all versions together, in MiB.
    public var totalMiB = 1_024
    /// The size of the largest file that is copied, in MiB.
    public var fileMiB = 50
    /// Nil in the settings of releases before 0.22.0, which also stored a default of ``days``.
    private var areDaysChosen: Bool? = true

    public init() {}

    /// Replaces the default of 14 days, which was stored whenever she changed another limit.
    mutating func migrate() {
        let usual = VersionLimits()
        let hasOtherChange = totalMiB != usual.totalMiB || fileMiB != usual.fileMiB
        if areDaysChosen == nil, days == 14, hasOtherChange { days = usual.days }
        areDaysChosen = true
    }
}
