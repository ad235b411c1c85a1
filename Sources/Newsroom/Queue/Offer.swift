public import Replication

/// The next holder named by a released claim. It is part of the release, so that no node sees the
/// article as free without also seeing the offer.
public struct Offer: Hashable, Sendable, Codable {
    /// The recipient.
    public let member: MemberID
    /// The stamp of the recipient's wait request; nil if the holder gave the article unasked.
    public let wish: LamportStamp?

    /// Creates an offer.
    public init(to member: MemberID, wish: LamportStamp?) {
        self.member = member
        self.wish = wish
    }

    /// Returns whether this offers the article to `heir` without a wait request from it.
    func isGift(to heir: MemberID) -> Bool { member == heir && wish == nil }
}

/// A free or orphaned article that is reserved for a member, and when this node learned of it.
struct Vacancy: Hashable, Sendable {
    /// The deciding claim, which is released or orphaned; nil if none is known.
    let claim: StampID?
    let offer: Offer?
    let since: Moment

    /// Returns the member whose turn it is: first the recipient of a valid offer, then the line.
    ///
    /// Each turn has a time limit, so a daemon that does not claim blocks the article for seconds
    /// rather than forever. As with orphans, each node measures the time from its own observation.
    func heir(by offer: Offer?, then line: [WaitEntry], at moment: Moment) -> MemberID? {
        let turn = max(0, (moment - since).milliseconds) / NewsroomLimits.offerTurn.milliseconds
        let others = line.map(\.member).filter { $0 != offer?.member }
        return ((offer.map { [$0.member] } ?? []) + others).dropFirst(Int(turn)).first
    }
}
