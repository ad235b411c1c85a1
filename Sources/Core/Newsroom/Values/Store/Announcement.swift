public import Replication

/// An event for local subscribers.
///
/// To add one, declare it here, name it in `EventName`, and word it in `Views+Events.swift`. A rule
/// emits it with `.notify`. If it concerns an editor, add its sentences to `BylineClient/Wording`.
public enum Announcement: Hashable, Sendable {
    /// The article has a new holder, without a take-over.
    case claimed(Claim)
    /// The article is now free. This was its last claim.
    case released(Claim)
    /// The article has no holder although it was not released: the claim's certificate is no longer
    /// valid, and the claim is waiting for acks again (policy `quorum`).
    case uncertified(Claim)
    /// The article is now free, and its last holder offered it to the given member.
    case offered(Claim, to: MemberID)
    /// This member received the article from the given member, or, if that is nil, by waiting for
    /// it.
    case given(Claim, by: MemberID?)
    /// A member is asking for an article that this member holds.
    case asked(WaitEntry)
    /// This member's ask was answered.
    case answered(ReceivedAnswer)
    case line(ArticleID)
    /// A member took the article over from the holder of the second claim.
    case taken(Claim, from: Claim)
    /// The holder is unchanged, but the lock's revision, details, lifetime or changes are new.
    case amended(Claim)
    /// This member's programs must save now, because the lock is about to pass to the given member.
    case yield(Claim, to: MemberID)
    /// This member is waiting for an article whose holder is gone with unsaved changes.
    case blocked(Claim)
    /// A claim is waiting for acks from a majority (policy `quorum`).
    case pending(Claim)
    /// A pending claim was withdrawn before it was certified.
    case withdrawn(Claim)
    /// This member lost the article.
    case lost(Notice)
    /// This member keeps an article that a colleague has held meanwhile, under this released claim.
    case overlapped(Claim, at: WallTime)
    /// Something has happened to one of this member's locks while the editor was not looking.
    case lockNotice(LockNotice)
    /// The editor has seen these notices. The ids are those of `Command.see`.
    case seen([StampID])
    /// Two machines are using one key. Announced to admins and to both machines.
    case cloned(DuplicateNotice)
    /// This member and a colleague saved different texts from one revision.
    case revisionForked(RevisionFork)
    /// A member signed two different entries with the same version.
    case forked(MemberID)
    /// An invite was redeemed more often than allowed. Announced to admins and to those machines.
    case inviteOverused(by: [MemberID])
    /// This member can no longer confirm that it holds the article.
    case unverified(Claim)
    /// This member has confirmed that it still holds the article.
    case verified(Claim)
    /// This run has caught up with the newsroom's current state. Announced once.
    case caughtUp
    /// An article that a local session claimed has moved elsewhere, solely by this member's action.
    case moved(ArticleID, of: SessionID, to: SessionPlacement)
    /// The holder has been gone for the grace period.
    case orphaned(Claim)
    /// The holder returned before anyone else claimed the article.
    case restored(Claim)
    /// This fact removed a member or made it an admin.
    case membership(MemberID, Fact)
    /// A member was renamed. These are its previous names.
    case renamed(MemberID, from: Names)
    case memberHere(MemberID)
    case memberGone(MemberID)
    /// An application action from any member, including this one.
    case action(ApplicationAction)
}
