public import Replication

/// Whom a released claim leaves its article to. It travels in the release itself, so that no node
/// ever knows the article as free without knowing of the offer.
public struct Offer: Hashable, Sendable, Codable {
    /// Who is to have the article next.
    public let member: MemberID
    /// The stamp of the wish that is met; nil when the holder gave the article unasked.
    public let wish: LamportStamp?

    /// An offer by its parts.
    public init(to member: MemberID, wish: LamportStamp?) {
        self.member = member
        self.wish = wish
    }

    /// Whether this leaves the article to a member that did not ask for it.
    func isGift(to heir: MemberID) -> Bool { member == heir && wish == nil }
}

/// An article without a holder at work that is kept for somebody: since when this node knows it.
struct Vacancy: Hashable, Sendable {
    /// The claim that decides it: released, or of a holder who is gone; nil if none is known.
    let claim: StampID?
    let offer: Offer?
    let since: Moment

    /// Whose turn it is: first whom the release named, if that stands, then the line.
    ///
    /// Each successor has its turn, and then the next: should a daemon not take what it is offered,
    /// the article is nobody's for some seconds, and not for ever. As with orphans, each node
    /// counts from what it heard itself.
    func heir(by offer: Offer?, then line: [Wish], at moment: Moment) -> MemberID? {
        let turn = max(0, (moment - since).milliseconds) / NewsroomLimits.offerTurn.milliseconds
        let others = line.map(\.member).filter { $0 != offer?.member }
        return ((offer.map { [$0.member] } ?? []) + others).dropFirst(Int(turn)).first
    }
}
