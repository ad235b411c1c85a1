public import Replication

/// How much whoever takes an article over insists.
public enum Insistence: Int, Hashable, Comparable, Sendable, Codable {
    /// Not if that would interrupt somebody at work.
    case asking
    /// It knows that somebody may be at work.
    case confirmed
    /// A program may interrupt a person.
    case forced

    /// The less first.
    public static func < (left: Insistence, right: Insistence) -> Bool {
        left.rawValue < right.rawValue
    }
}

/// The manners of taking an article over. They bind the people and programs of this machine alone:
/// what another node's people did is decided by the lock policy.
extension NewsroomState {
    /// Why an article may not be taken over from whoever holds it, unless whoever asks insists.
    func objection(
        to details: ClaimDetails, taking lock: Claim, _ insistence: Insistence
    ) -> RefusalReason? {
        let isAutomatic = details.agent != nil || isAgent(member)
        // Only a person decides to leave a colleague's unsaved changes behind.
        if isAutomatic, lock.isUnsaved, !isAgents(lock), !isReachable(lock.member) {
            return .unsaved
        }
        // What nobody is at is anybody's, and programs can be interrupted.
        guard !isOrphaned(lock), !isAgents(lock), !goesOn(from: lock, details) else { return nil }
        if isAutomatic {
            return insistence < .forced ? .agentMustForce : nil
        }
        // It may have gone to somebody else while whoever asks made up its mind.
        let isMeant = details.from.map { $0 == lock.member } ?? true
        let isConfirmed = insistence >= .confirmed && isMeant
        return !isConfirmed && mayBeAtWork(lock.member) ? .needsConfirmation : nil
    }

    /// Whether an editor asks for what it holds on another device. Programs there ask as others do.
    func goesOn(from lock: Claim, _ details: ClaimDetails) -> Bool {
        details.agent == nil && isSameEditor(member, lock.member)
    }

    /// Whether a program made the claim, and no person.
    public func isAgents(_ claim: Claim) -> Bool { claim.agent != nil || isAgent(claim.member) }

    /// Whether a member is a machine on which nobody works.
    public func isAgent(_ member: MemberID) -> Bool {
        roster.members[member]?.names.isAgent ?? false
    }

    /// A daemon that does not say what its people do may be an older one.
    private func mayBeAtWork(_ holder: MemberID) -> Bool {
        guard detector.peers[holder]?.status == .here else { return false }
        return activity(of: holder)?.isIdle != true
    }

    /// The details with the program that asks: a session's, where it names none itself.
    func attributed(_ details: ClaimDetails) -> ClaimDetails {
        var details = details
        details.agent = details.agent ?? details.session.flatMap { workplace.sessions[$0]?.agent }
        return details
    }
}
