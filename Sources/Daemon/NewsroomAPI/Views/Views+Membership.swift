internal import BylineClient
internal import LocalAPI
internal import Newsroom
internal import Replication

/// The events, confirmation prompts, results and errors of membership changes.
extension Views {
    /// Returns the event for a fact that changed a member's role or membership.
    func membership(of id: MemberID, by fact: Fact) -> Event? {
        let who = holder(id)
        let author = self.author(of: fact)
        let change: (name: EventName, text: String, why: Text?)
        switch fact.body {
        case .removal where fact.author == id:
            change = (.left, "\(who) left the newsroom", nil)
        case .removal(let removal)
        where removal.member == id && state.facts.isSucceeded(id, by: fact):
            change = (
                .rekeyed,
                "\(name(author)) gave \(who) a new key and revoked the old one"
                    + saying(removal.reason),
                removal.reason
            )
        case .removal(let removal) where removal.member == id:
            change = (
                .removed,
                "\(name(author)) removed \(who) from the newsroom\(saying(removal.reason))",
                removal.reason
            )
        case .removal(let removal):
            let inviter = holder(removal.member)
            change = (
                .removed,
                "\(who) \(who.isSelf ? "are" : "is") no longer in the newsroom, because "
                    + "\(name(author)) removed \(inviter), who had sent the invite",
                removal.reason
            )
        case .grant where author == nil:
            change = (
                .promoted,
                "\(who) \(who.isSelf ? "are" : "is") an admin now, appointed with the "
                    + "newsroom's recovery code",
                nil
            )
        case .grant: change = (.promoted, "\(name(author)) made \(who) an admin", nil)
        default: return nil
        }
        return Event(change.name, change.text) {
            $0.member = who
            $0.by = author
            $0.why = change.why?.description
            let isNewsForHer = who.isSelf && author?.isSelf != true
            let isNewsForAdmins = author == nil && state.membership.isAdmin
            $0.notice = isNewsForHer || isNewsForAdmins ? "\(fact.notice)" : nil
        }
    }

    /// Returns the event for a member's change of name.
    func renaming(of id: MemberID, from names: Names) -> Event {
        let who = holder(id)
        let text =
            who.isSelf
            ? "you are now \(who.editor) on \(who.device)"
            : "\(names.editor) on \(names.device) is now \(who)"
        return Event(.renamed, text) { $0.member = who }
    }

    /// Returns the member who signed a fact, or nil if the recovery key signed it.
    private func author(of fact: Fact) -> Holder? {
        fact.author.key == state.roster.genesis?.recoveryKey ? nil : holder(fact.author)
    }

    private func name(_ author: Holder?) -> String { author?.description ?? "the recovery code" }

    // MARK: Requests

    /// Describes the consequences of a change, for the confirmation prompt.
    func consequences(of change: RosterChange, of id: MemberID) -> String {
        let who = holder(id)
        switch change {
        case .promotion:
            return "\(who) would become an admin, who can invite and remove members and "
                + "appoint other admins; only removing the member undoes this"
        case .renaming: return "your name would change"
        case .recovery:
            return "\(who) would become the most senior admin, and could remove any other "
                + "admin\(recoveredVoters)"
        case .removal, .rekeying, .departure:
            let held = state.locking.presence.first { $0.member.id == id }?.editing ?? []
            let kept = held.filter {
                change == .rekeying && state.heldClaim(of: $0)?.isReserved == true
            }
            func list(_ fate: String, _ articles: [ArticleID]) -> String {
                articles.isEmpty
                    ? "" : "; \(fate): \(Self.list(articles.map(\.description), "articles"))"
            }
            var locks = list("released immediately", held.filter { !kept.contains($0) })
            locks += list("reserved again on the new machine", kept)
            if !kept.isEmpty { locks += "; \(Self.limitsOfRekey)" }
            let guests = state.roster.seats(of: id).map { holder($0).editor }
            if !guests.isEmpty {
                locks += ". Its guest accounts end too: \(Self.list(guests, "guests"))"
            }
            if change == .rekeying {
                return """
                    the key of \(who) would be revoked permanently, and you would get a code \
                    with which its editor rejoins under a new key\(locks)
                    """
            }
            return "\(who) would be removed from the newsroom permanently, and could join "
                + "again only with a new code\(locks)"
        }
    }

    private static let limitsOfRekey =
        "reserved articles lose their headlines and notes, and a colleague can claim them until "
        + "the new machine has joined"

    /// Describes the majority after a member is removed, such as "a majority would then be 3 of 4
    /// members", or warns that none would remain. Returns nil if no majority changes.
    func majority(after change: RosterChange, of id: MemberID) -> String? {
        guard [.removal, .rekeying, .departure].contains(change),
            let current = state.facts.voters.current?.configuration
        else { return nil }
        let left = Set(state.roster.orderedIDs).subtracting([id])
        guard current.hasMajority(in: left) else {
            return """
                the remaining members would not be a majority of the \(current.voters.count) \
                voters, so nobody could claim an article until someone runs `byline recover` \
                with the newsroom's recovery code
                """
        }
        return blockedClaims(without: id)
            ?? "a majority would then be \(left.count / 2 + 1) of \(left.count) members"
    }

    /// Returns a warning that claims will block until absent voters return, or nil if they will
    /// not. The current voters must agree to the change, and the departing member no longer counts.
    private func blockedClaims(without id: MemberID) -> String? {
        guard let current = state.facts.voters.current?.configuration else { return nil }
        let voters = current.voters.filter { $0 != id && state.roster.members[$0] != nil }
        let here = state.peers.membersHere
        let absent = voters.filter { !here.contains($0) }
        let missing = current.majority - (voters.count - absent.count)
        guard missing > 0, missing <= absent.count else { return nil }
        let names = absent.map { "\(holder($0))" }
        let who =
            missing == absent.count
            ? names.joined(separator: " and ") : "\(missing) of \(names.joined(separator: ", "))"
        return "all new claims will block until \(who) \(missing == 1 ? "is" : "are") back, "
            + "because this change needs \(current.majority) of the \(current.voters.count) "
            + "current voters and only \(voters.count - absent.count) can agree now"
    }

    /// A warning that recovery will replace the voters; empty unless their majority is lost.
    private var recoveredVoters: String {
        guard let voters = state.locking.claims.votersToRecover?.voters.count else { return "" }
        return """
            ; because a majority of the voters is not reachable, all \(voters) members would \
            become voters. If a missing machine is still running somewhere, two editors may hold \
            the same article until it reconnects
            """
    }

    /// Describes the result of a completed change.
    func outcome(of change: RosterChange, of id: MemberID) -> String {
        let who = holder(id)
        let blocked = blockedClaims(without: id).map { "; \($0)" } ?? ""
        switch change {
        case .promotion, .recovery: return "\(who) \(who.isSelf ? "are" : "is") an admin now"
        case .removal:
            return "\(who) is removed; machines that are offline find out as soon as they "
                + "connect to a colleague"
                + blocked
        case .rekeying:
            return "the key of \(who) is revoked; give the code to its editor in person, "
                + "because anyone who has the code can take their place; only reserved articles "
                + "pass to the new machine; \(Self.limitsOfRekey)\(blocked)"
        case .departure:
            return "you left the newsroom; keep this daemon running until it has notified a "
                + "colleague's daemon"
                + blocked
        case .renaming:
            let warning = namesakes.first.map { "; " + holder($0).namesakeWarning } ?? ""
            return "you are now \(who.editor) on \(who.device)\(warning)"
        }
    }

    /// Returns the error for a change that this member may not make.
    func error(_ refusal: RosterRefusal, _ change: RosterChange, of id: MemberID) -> APIError {
        let who = holder(id)
        switch refusal {
        case .notAdmin where state.membership.isOutsider:
            return .forbidden(
                "this machine is no longer a member of the newsroom; ask an admin for an "
                    + "invite code, and join again")
        case .notAdmin:
            let verb =
                switch change {
                case .removal: "remove a member"
                case .rekeying: "replace a member's key"
                default: "appoint another admin"
                }
            return .forbidden("only an admin can \(verb); \(whomToAsk)")
        case .oneself where change == .rekeying:
            return .forbidden(
                "you cannot replace your own key; ask a more senior admin, or an admin "
                    + "appointed with the newsroom's recovery code")
        case .oneself:
            return .forbidden(
                "you cannot remove yourself; ask a more senior admin, or an admin "
                    + "appointed with the newsroom's recovery code")
        case .isAdmin where change == .departure:
            return .forbidden(
                "you are an admin, and admins cannot leave; ask a more senior admin, or an "
                    + "admin appointed with the newsroom's recovery code, to remove you; "
                    + "or move to another newsroom with `byline join --replace`")
        case .isAdmin: return .forbidden("\(who) \(who.isSelf ? "are" : "is") an admin already")
        case .isSeat where change == .rekeying:
            return .forbidden(
                "\(who) is a guest. To sign a guest out, run `byline seats link` on the machine "
                    + "that hosts the account"
            )
        case .isSeat:
            return .forbidden(
                "\(who) is a guest, and so cannot be an admin. Choose a member with a machine")
        case .isSenior:
            return .forbidden(
                "\(who) was an admin before you, and can be removed only by a more senior "
                    + "admin. With the newsroom's recovery code, run `byline recover` first; "
                    + "without it, start afresh with `byline init --replace`")
        case .notAMember where who.isSelf:
            return .forbidden(
                "this machine is no longer a member; to rejoin, ask an admin for an invite code")
        case .notAMember:
            return .forbidden("\(who) is not a member; name a current member of the newsroom")
        }
    }

    /// Advice on which admin to ask.
    var whomToAsk: String {
        let admins = members.filter { $0.role == Role.admin.rawValue && !$0.isSelf }
        guard !admins.isEmpty else {
            return "use the newsroom's recovery code to appoint another admin"
        }
        return "ask " + admins.map { "\($0.editor) on \($0.device)" }.joined(separator: " or ")
    }
}
