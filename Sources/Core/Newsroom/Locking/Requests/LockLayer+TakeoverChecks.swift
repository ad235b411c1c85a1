internal import Replication

/// Local checks before a take-over. They apply only to people and programs on this machine. Claims
/// from other nodes are decided by the lock policy alone.
extension LockLayer {
    /// Returns the reason for refusing a take-over in this mode; nil if it is allowed.
    func objection(
        to details: ClaimDetails, taking lock: Claim, _ takeoverMode: TakeoverMode
    ) -> RefusalReason? {
        let isAutomatic = details.agent != nil || membership.isAgent(member)
        // Only a person decides to leave a colleague's unsaved changes behind.
        if isAutomatic, claims.mayBeUnsaved(lock), !isAgentClaim(lock),
            !peers.detector.isReachable(lock.member)
        {
            return .unsaved
        }
        // No confirmation is needed for an agent's lock or the editor's own lock.
        guard !isAgentClaim(lock), !continuesOnThisDevice(from: lock, details) else { return nil }
        if isAutomatic {
            return takeoverMode < .forced && !claims.isOrphaned(lock) ? .agentMustForce : nil
        }
        // The holder may have changed while the caller was confirming.
        let isMeant = details.from.map { $0 == lock.member } ?? true
        let isConfirmed = takeoverMode >= .confirmed && isMeant
        let mayLoseWork = mayBeActive(lock.member) || claims.mayBeUnsaved(lock)
        return !isConfirmed && mayLoseWork ? .needsConfirmation : nil
    }

    /// Returns whether an editor requests a lock that she holds on another device. Agents do not
    /// get this exemption.
    func continuesOnThisDevice(from lock: Claim, _ details: ClaimDetails) -> Bool {
        details.agent == nil && claims.isSameEditor(member, lock.member)
    }

    /// Returns whether the claim was made by a program rather than a person.
    public func isAgentClaim(_ claim: Claim) -> Bool {
        claim.agent != nil || membership.isAgent(claim.member)
    }

    /// Returns whether a holder is here and not known to be idle. A beacon need not report
    /// activity.
    private func mayBeActive(_ holder: MemberID) -> Bool {
        guard peers[holder]?.status == .here else { return false }
        return activity(of: holder)?.isIdle != true
    }
}
