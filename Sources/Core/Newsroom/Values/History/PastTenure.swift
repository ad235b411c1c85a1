public import Replication

/// A tenure in the history: who held an article, from when, and how the tenure ended.
public struct PastTenure: Hashable, Sendable {
    /// The tenure's latest claim. A repeated claim continues the same tenure.
    public let claim: Claim
    /// The claim that started the tenure.
    public let first: StampID
    /// The time at which this node learned of the tenure, by its wall clock.
    public let learned: WallTime
    /// The tenure's journal entries, in the order in which this node learned of them.
    public let changes: [JournalEntry]
    /// The tenure's end, or nil if none is known.
    public var end: End?
    /// The highest stamp of another member's claim that can change this tenure.
    package let reach: LamportStamp

    /// How many claims with lower stamps are searched for the winner over a released claim.
    package static let earlierRivals = 16

    package init(
        claim: Claim, first: StampID, learned: WallTime, changes: [JournalEntry], end: End?,
        reach: LamportStamp
    ) {
        self.reach = reach
        self.claim = claim
        self.first = first
        self.learned = learned
        self.changes = changes
        self.end = end
    }

    /// When the claimant got the article, by its wall clock.
    public var since: WallTime { claim.began }

    public struct End: Hashable, Sendable {
        public let way: Way
        /// The claim that replaced it, if any.
        public let by: Claim?
        /// The member that the holder gave the article to, if any.
        public let recipient: MemberID?
        /// The end time, by the wall clock of the member who ended the tenure if known, or else by
        /// this node's.
        public let at: WallTime?
        /// The time at which this node learned of the end, by its wall clock.
        public let learned: WallTime?
        /// The last save that the holder recorded in this tenure.
        public let revision: Text?
        /// The state of the holder's text at the end, and the holder's note. It is nil if there is
        /// neither.
        public var handover: Handover?

        public init(
            _ way: Way, by claim: Claim?, at: WallTime?, learned: WallTime?,
            recipient: MemberID? = nil, revision: Text? = nil
        ) {
            self.way = way
            by = claim
            self.recipient = recipient
            self.at = at
            self.learned = learned
            self.revision = revision
        }
    }

    /// The ways in which a tenure ends.
    public enum Way: String, Hashable, Sendable, CaseIterable {
        /// The holder released the article.
        case released
        /// The holder gave the article to a chosen member, a member who asked, or the first in
        /// line.
        case given
        /// Another member took the article over.
        case takenOver
        /// Two members claimed without knowing of each other, and the other claim won.
        case lost
        /// Another member held the article next. She claimed it as an orphan, or this node does not
        /// know how she got it.
        case succeeded
        /// The holder left the newsroom, was removed, or got a new key.
        case departed
        /// The holder was away beyond the horizon.
        case expired
        /// Nothing is known about how the tenure ended.
        case unknown
    }

    /// The end of a claim that its holder did not release in time.
    public struct Drop: Hashable, Sendable {
        package let way: Way
        /// The latest time at which the claim can have ended, by this node's wall clock.
        package var at: WallTime
        /// The stamp of the holder's removal, if that was the cause.
        package let removal: LamportStamp?

        package init(_ way: Way, at: WallTime, removal: LamportStamp? = nil) {
            self.way = way
            self.at = at
            self.removal = removal
        }
    }

    /// Returns whether the tenure includes a time, according to the members' wall clocks.
    package func covers(_ time: WallTime) -> Bool {
        since <= time && (end?.at.map { time < $0 } ?? true)
    }
}
