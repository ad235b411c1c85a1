public import Replication

/// What became of a command.
public enum Reply: Hashable, Sendable {
    /// This member holds the article.
    case held(Claim)
    /// This member's claim waits for the acks of a majority (policy `quorum`).
    case pending(Claim)
    /// Somebody else does; nothing changed.
    case refused(Claim, RefusalReason)
    /// This member gave it up; the claim says to whom, if somebody was first in line for it.
    case released(Claim)
    /// The save under this claim is recorded.
    case saved(Claim)
    /// The report about changes under this claim is taken.
    case reported(Claim)
    /// This member has not lost the article lately; nothing changed.
    case nothingToUndo
    /// A claim or release of several articles is done.
    case batch([BatchItem])
    /// These articles are in the way of a claim or release of several; nothing changed.
    case blocked([BatchItem])
    /// The named claim is over, and a later one was made; nothing changed.
    case superseded
    /// This member has this place in the line for the article, from 1.
    case waiting(ArticleID, place: Int)
    /// This member holds the article already; nothing changed.
    case mine(Claim)
    /// Nobody holds the article, and it is that member's turn; nothing changed.
    case kept(for: MemberID)
    /// This member left the line.
    case leftLine
    /// This member was not in line; nothing changed.
    case notWaiting
    /// The member to whom the article was to be given is not here; nothing changed.
    case absent(MemberID)
    /// There is no such member; nothing changed.
    case noMember
    /// That member has as many articles that this one gave as it may; nothing changed.
    case enoughGifts(to: MemberID)
    /// The holder of this claim is asked for the article.
    case asked(Claim)
    /// The holder answered what this member asked.
    case heard(HeardAnswer)
    /// That member has its answer; the claim stays this member's.
    case answered(Claim, to: MemberID)
    /// Nobody, or not that member, asks for this member's article; nothing changed.
    case notAsked(Claim)
    /// Several members ask for the article: which is meant? Nothing changed.
    case askedByMany([MemberID])
    /// Nobody held it; nothing changed.
    case free
    /// The fact is on disk and in effect.
    case adopted
    /// There is no such invite; nothing changed.
    case noInvite
    /// The action is on disk, and being said.
    case emitted(StampID)
    /// The token to exceed is further ahead than peers accept; nothing changed.
    case tokenTooHigh(limit: LamportStamp)
    /// A cap was reached; nothing changed.
    case full(limit: Int)
    /// This member may not: it is none any more, no admin, or not senior to whom it means.
    case forbidden
    /// The session is open and holds these articles, or ended and held them.
    case session([ArticleID])
    /// Two machines run with this member's key; nothing changed.
    case cloned
    /// There is no such session open; nothing changed.
    case noSession
    /// The other members that this editor is, too, by this member's word.
    case devices([MemberID])
    /// The report was taken in.
    case noted
    /// These notices, unseen until now, are on disk as seen.
    case seen([StampID])
    /// The disk took nothing. What was asked for is done all the same, and is written once there is
    /// room; or nothing was changed.
    case diskRefused(isDone: Bool)
}

/// Why a claim or release was refused.
public enum RefusalReason: String, Hashable, Sendable, CaseIterable {
    /// Somebody else holds the article.
    case heldByOther
    /// This node is cut off, or alone without knowing that the holder has left.
    case cutOff
    /// Somebody else's claim waits for the acks of a majority.
    case pendingOther
    /// Somebody holds it who is here, and may be at work on it.
    case needsConfirmation
    /// A program asks for what a person holds.
    case agentMustForce
    /// The holder has unsaved changes, so only a take-over gets the article.
    case unsaved
}
