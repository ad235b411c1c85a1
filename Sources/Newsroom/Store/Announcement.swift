public import Replication

/// What whoever watches is told.
public enum Announcement: Hashable, Sendable {
    /// Somebody has the article who had it not before; nobody's word was broken.
    case claimed(Claim)
    /// Nobody has the article any more; this was the last claim.
    case released(Claim)
    /// Nobody has the article, though its holder did not give it up: the claim's certificate counts
    /// no more, and it waits for acks again (policy `quorum`).
    case uncertified(Claim)
    /// Nobody has the article any more, and its last holder left it to this member.
    case offered(Claim, to: MemberID)
    /// This member has the article, which that one left to it; or which it waited for, and which is
    /// nobody's gift.
    case given(Claim, by: MemberID?)
    /// Somebody asks this member for its article.
    case asked(Wish)
    /// This member's question was answered.
    case answered(HeardAnswer)
    /// The line for the article changed.
    case line(ArticleID)
    /// Somebody took the article over from the holder of the second claim.
    case taken(Claim, from: Claim)
    /// The holder stays, but the lock's revision, context or changes are new.
    case amended(Claim)
    /// This member's programs must save now, because the lock is about to go to that member.
    case yield(Claim, to: MemberID)
    /// This member waits for an article whose holder is gone with unsaved changes.
    case blocked(Claim)
    /// A claim waits for the acks of a majority (policy `quorum`).
    case pending(Claim)
    /// A claim that waited was given up before it was certified.
    case withdrawn(Claim)
    /// This member lost the article.
    case lost(Notice)
    /// The editor has seen these notices, by `Command.see`'s ids.
    case seen([StampID])
    /// Two machines run with one key: told to admins and to the two.
    case cloned(CloneNotice)
    /// This member and a colleague saved different texts from one revision.
    case revisionForked(RevisionFork)
    /// A member signed two writes of one version.
    case forked(MemberID)
    /// More machines redeemed an invite than may: told to admins and to those machines.
    case inviteOverused(by: [MemberID])
    /// This member cannot tell any more whether it still holds the article.
    case unverified(Claim)
    /// It can again, and holds it.
    case verified(Claim)
    /// This run knows the newsroom as it is; told once.
    case caughtUp
    /// An article that a session of this member claimed goes on in another place, by doing of this
    /// member alone.
    case moved(ArticleID, of: SessionID, to: Whereabouts)
    /// The holder is gone for the grace time.
    case orphaned(Claim)
    /// The holder is back before anyone else claimed.
    case restored(Claim)
    /// This fact changed a member's place in the newsroom: it is out, or an admin.
    case membership(MemberID, Fact)
    /// A member is called otherwise than so from now on.
    case renamed(MemberID, from: Names)
    /// A member is here.
    case memberHere(MemberID)
    /// A member is gone.
    case memberGone(MemberID)
    /// An application action, of any member, this one included.
    case action(ApplicationAction)
}
