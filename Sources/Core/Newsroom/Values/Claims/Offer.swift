public import Replication

/// The next holder named by a released claim. It is part of the release, so that no node sees the
/// article as free without also seeing the offer.
public struct Offer: Hashable, Sendable, Codable {
    public let member: MemberID
    /// The stamp of the recipient's wait request; nil if the holder gave the article unasked.
    public let waitID: LamportStamp?

    private enum CodingKeys: String, CodingKey {
        case member
        case waitID = "wish"
    }

    public init(to member: MemberID, waitID: LamportStamp?) {
        self.member = member
        self.waitID = waitID
    }

    /// Returns whether this offers the article to `recipient` without a wait request from it.
    package func isGift(to recipient: MemberID) -> Bool {
        member == recipient && waitID == nil
    }
}
