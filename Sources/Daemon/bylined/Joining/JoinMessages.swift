internal import Newsroom
internal import NewsroomAPI
internal import Transport

/// The progress and error messages of `byline join`.
enum JoinMessages {
    /// Returns a progress message, or nil if the join has finished.
    static func wait(_ progress: JoinProgress, for limit: Duration) -> String? {
        switch progress {
        case .searching:
            "looking for a member of the newsroom on this network, for up to \(seconds(limit))"
        case .met(nil): "a member has answered; waiting to be admitted"
        case .met(let rejection?):
            // Omit the address: one machine may have several, and refuses at each of them.
            "\(refusal(rejection.refusal, by: nil)); looking for another member"
        case .refused, .joined: nil
        }
    }

    /// Returns the reason that the join failed, and the next step.
    static func failure(_ progress: JoinProgress, after limit: Duration) -> String {
        switch progress {
        case .searching, .joined:
            return
                """
                no member of the newsroom answered within \(seconds(limit)); check that bylined \
                is running on the machine that invited you, that both machines are on the same \
                network, and that the firewall allows UDP and TCP port \
                \(TransportConfiguration.usualPort). If multicast is blocked, specify that \
                machine with --peer HOST:PORT. `byline doctor` examines the network
                """
        case .met(nil):
            return
                "a member answered, but did not admit this machine within "
                + "\(seconds(limit)); try again"
        case .met(let rejection?):
            return failure(.refused(rejection.refusal, rejection), after: limit)
        case .refused(let reason, let rejection):
            return refusal(reason, by: rejection) + "; " + remedy(reason) + clock(rejection)
        }
    }

    /// Returns an error for configured interfaces that are down, or nil if all are up.
    static func missing(_ interfaces: [String]) -> String? {
        interfaces.isEmpty
            ? nil
            : "no interface \(interfaces.joined(separator: ", ")) is up; check `ip link`, "
                + "and specify another with --interface"
    }

    private static func refusal(_ refusal: Refusal, by rejection: JoinRejection?) -> String {
        let member = rejection.map { "the machine at \($0.endpoint.host)" } ?? "a member"
        return switch refusal {
        case .inviteExpired: "\(member) refused this machine: the code has expired"
        case .inviteUsed: "\(member) refused this machine: the code has already been used"
        case .inviteWithdrawn: "\(member) refused this machine: an admin withdrew the invite"
        case .removed:
            "\(member) refused this machine: this machine's key was removed from the newsroom"
        case .inviteUnknown: "\(member) has no record of this invite"
        case .factsMissing:
            "\(member) has not yet received the member removals that came before your invite"
        case .notAMember, .otherNewsroom, .enoughLinks: "\(member) did not admit this machine"
        }
    }

    private static func remedy(_ refusal: Refusal) -> String {
        switch refusal {
        case .inviteExpired, .inviteWithdrawn: "ask an admin for a new code (`byline invite`)"
        case .inviteUsed:
            "if you did not use it, tell an admin; ask for a new code (`byline invite`)"
        case .removed: "move the data directory aside and join with a new code (`byline invite`)"
        case .inviteUnknown, .factsMissing:
            "start bylined on the machine that invited you, and try again"
        case .notAMember, .otherNewsroom, .enoughLinks: "try again"
        }
    }

    /// Returns a hint if clock skew may have caused an expiry, or else an empty string.
    private static func clock(_ rejection: JoinRejection?) -> String {
        guard let rejection, rejection.refusal == .inviteExpired, let lead = rejection.clockLead,
            lead.milliseconds.magnitude > NewsroomLimits.clockTolerance.milliseconds
        else { return "" }
        return
            """
            . The clock of that machine is \(Warnings.difference(lead.milliseconds)) this \
            machine's: correct the clock that is wrong, for example with `timedatectl`, and try \
            again
            """
    }

    private static func seconds(_ limit: Duration) -> String { "\(limit.components.seconds) s" }
}
