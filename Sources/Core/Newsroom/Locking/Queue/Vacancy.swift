internal import Replication

/// A free or orphaned article that is kept for a member, and when the first turn begins.
struct Vacancy: Hashable, Sendable {
    /// The deciding claim, which is released or orphaned; nil if none is known.
    let claim: StampID?
    let offer: Offer?
    /// Whether that claim is a release after a loss, which may arrive before the winner's claim.
    var namesWinner = false
    var since: Moment

    /// Returns the member whose turn it is: first the recipient of a valid offer, then the line.
    ///
    /// Each turn has a time limit, so a daemon that does not claim blocks the article for seconds
    /// rather than forever. As with orphans, each node measures the time from its own observation.
    func recipient(by offer: Offer?, then line: [WaitEntry], at moment: Moment) -> MemberID? {
        let turn = max(0, (moment - since).milliseconds) / NewsroomLimits.offerTurn.milliseconds
        let others = line.map(\.member).filter { $0 != offer?.member }
        return ((offer.map { [$0.member] } ?? []) + others).dropFirst(Int(turn)).first
    }
}
