public import Replication

public enum Reply: Hashable, Sendable {
    /// This member holds the article.
    case held(Claim)
    /// This member's claim is waiting for acks from a majority (policy `quorum`).
    case pending(Claim)
    /// This claim prevents the command; nothing changed.
    case refused(Claim, RefusalReason)
    /// This member released the article. The claim names the next holder if the line was not empty.
    /// It is still held if an agent has left it to the user.
    case released(Claim)
    /// The save under this claim was recorded.
    case saved(Claim)
    /// The report about unsaved changes under this claim was accepted.
    case reported(Claim)
    /// This member has not lost the article recently; nothing changed.
    case nothingToUndo
    /// A claim or release of several articles succeeded.
    case batch([BatchItem])
    /// These articles prevent a claim or release of several articles; nothing changed.
    case blocked([BatchItem])
    /// The named claim has ended and a later one was made; nothing changed.
    case superseded
    /// This member's position in the line for the article, counted from 1.
    case waiting(ArticleID, place: Int)
    /// This member already holds the article; nothing changed.
    case mine(Claim)
    /// The article is free but kept for the member whose turn it is; nothing changed.
    case kept(for: MemberID)
    case leftLine
    /// Another program on this machine waits for the article, and cannot share its place in line.
    case awaitedHere
    /// This member was not in line; nothing changed.
    case notWaiting
    /// The recipient of the article is not here; nothing changed.
    case absent(MemberID)
    /// There is no such member; nothing changed.
    case noMember
    /// The recipient has reached the limit of articles given by this member; nothing changed.
    case enoughGifts(to: MemberID)
    /// An ask was sent to the holder of this claim.
    case asked(Claim)
    /// The holder answered this member's ask.
    case heard(ReceivedAnswer)
    /// This member answered the asker and keeps the claim.
    case answered(Claim, to: MemberID)
    /// Nobody, or not the named member, is asking for this member's article; nothing changed.
    case notAsked(Claim)
    /// Several members are asking for the article, and the command named none; nothing changed.
    case askedByMany([MemberID])
    /// Nobody held the article; nothing changed.
    case free
    /// The fact is durable and in effect.
    case adopted
    /// There is no such invite; nothing changed.
    case noInvite
    /// The application action is durable and is being broadcast.
    case emitted(StampID)
    /// The token to exceed is further ahead than peers accept; nothing changed.
    case tokenTooHigh(limit: LamportStamp)
    /// A limit was reached; nothing changed.
    case full(limit: Int)
    /// This member lacks permission: it was removed, is not an admin, or is not senior to the
    /// target.
    case forbidden
    /// The articles that the session holds, or that it held when it ended.
    case session([ArticleID])
    /// Two machines are using this member's key; nothing changed.
    case cloned
    /// No such session is open; nothing changed.
    case noSession
    /// The members that this member lists as its editor's other devices.
    case devices([MemberID])
    /// The report was accepted.
    case noted
    /// These previously unseen notices are now durably marked as seen.
    case seen([StampID])
    /// A disk write failed. If `isDone`, the command took effect and is persisted when the disk
    /// recovers. Otherwise nothing changed.
    case diskRefused(isDone: Bool)
}

/// The reason why a claim or release was refused.
public enum RefusalReason: String, Hashable, Sendable, CaseIterable {
    /// Another member holds the article.
    case heldByOther
    /// This node is cut off, or alone without knowing that the holder has left.
    case cutOff
    /// Another member's claim is waiting for acks from a majority.
    case pendingOther
    /// The holder may be working on the article, or may have unsaved changes in it.
    case needsConfirmation
    /// An agent requested an article that a person holds.
    case agentMustForce
    /// The holder has unsaved changes, so only a take-over gets the article.
    case unsaved
    /// Another program on this machine has the claim. One of the two sessions is exclusive, or an
    /// agent has asked for the user's lock.
    case exclusive
}
