internal import Newsroom
internal import Replication
internal import Wire

// Machines that join in the course of a run, with a code that an admin's daemon made.
extension Simulation {
    /// Has an admin invite, by the command that `inviting` makes of the invite's terms; gives so
    /// many machines that hold the code, each with a key of its own, their daemons off. None where
    /// the admin's daemon did not sign the invite at once. Its disk may still refuse it.
    func invite(
        _ joiners: Int, by admin: Host, using random: inout SplitMix64,
        _ inviting: (Invite) -> Command
    ) -> [Host] {
        guard hosts.count < SimulatorLimits.hosts else { return [] }
        let code = JoinCode(newsroom: admin.newsroom, secret: InviteSecret(using: &random))
        let terms = code.invite(
            by: admin.member, until: WallTime(millisecondsSinceEpoch: .max / 2))
        ask(inviting(terms), admin)
        let isSigned = admin.process?.state.stagedFacts.contains { fact in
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

    /// Has an admin give a member's editor a fresh key; gives the machine that goes on with it.
    func rekey(_ member: MemberID, by admin: Host, using random: inout SplitMix64) -> Host? {
        invite(1, by: admin, using: &random) { .rekey(member, $0) }.first
    }
}
