internal import Newsroom
internal import Replication
internal import Wire

// Machines that join during a run, with a code from an admin's daemon.
extension Simulation {
    /// Sends an admin the command that `inviting` builds, and returns `joiners` stopped machines
    /// that hold the code, each with its own key. Returns none if the admin's daemon did not sign
    /// the invite immediately. The invite's disk write can still fail.
    func invite(
        _ joiners: Int, by admin: Host, using random: inout SplitMix64,
        _ inviting: (Invite) -> Command
    ) -> [Host] {
        guard hosts.count < SimulatorLimits.hosts else { return [] }
        let code = JoinCode(newsroom: admin.newsroom, secret: InviteSecret(using: &random))
        let terms = code.invite(
            by: admin.member, until: WallTime(millisecondsSinceEpoch: .max / 2))
        ask(inviting(terms), admin)
        let isSigned = admin.process?.state.membership.stagedFacts.contains { fact in
            guard case .invite(let invite) = fact.body else { return false }
            return invite.inviteKey == terms.inviteKey
        }
        guard isSigned == true else { return [] }
        return (0..<joiners).map { _ in
            let joiner = addHost(
                identity: Wire.Identity(using: &random), newsroom: admin.newsroom,
                disk: Disk(facts: [], newsroomKey: nil), signatures: options.signatures)
            invite(joiner, with: code)
            return joiner
        }
    }

    /// Asks an admin to replace a member's key, and returns the machine that continues with the new
    /// key.
    func rekey(_ member: MemberID, by admin: Host, using random: inout SplitMix64) -> Host? {
        invite(1, by: admin, using: &random) { .rekey(member, $0) }.first
    }
}
