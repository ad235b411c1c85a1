internal import BylineClient

/// Follows the caveat through a stream of events, for the lines of `byline watch`.
struct CaveatChanges {
    private var hasColleagues = false
    private var reported: Caveat?

    /// Returns an event to report if the caveat begins, ends or changes its code.
    mutating func news(_ event: Event) -> [Event] {
        if event.name == .snapshot { hasColleagues = false }
        if let members = event.presence, !members.allSatisfy(\.isSelf) { hasColleagues = true }
        guard let daemon = event.daemon else { return [] }
        let caveat = Caveat(
            warnings: daemon.warningDetails, isCutOff: daemon.cutOff, hasColleagues: hasColleagues)
        let isSame = (caveat == nil) == (reported == nil) && caveat?.code == reported?.code
        guard !isSame else { return [] }
        reported = caveat
        let end =
            daemon.connectivity == .alone
            ? "you are alone in the office" : "you are connected to your colleagues again"
        return [Event(.refreshed, caveat?.text ?? end) { $0.daemon = daemon }]
    }
}
