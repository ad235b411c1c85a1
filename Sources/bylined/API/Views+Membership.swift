internal import BylineClient
internal import LocalAPI
internal import Newsroom
internal import Replication

/// Who is a member, and as what: each change has its sentence from here, and so has the question
/// that comes before it.
extension Views {
    /// What a fact made of a member, which was something else before.
    func membership(of id: MemberID, by fact: Fact) -> Event? {
        let (who, author) = (holder(id), self.author(of: fact))
        let change: (name: EventName, text: String, why: Text?)
        switch fact.body {
        case .removal where fact.author == id:
            change = (.left, "\(who) left the newsroom", nil)
        case .removal(let removal)
        where removal.member == id && state.facts.isSucceeded(id, by: fact):
            change = (
                .rekeyed,
                "\(name(author)) gave \(who) a fresh key, and the old one is out"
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
                "\(who) \(who.isSelf ? "are" : "is") out of the newsroom with \(inviter), who had "
                    + "sent the invite, and whom \(name(author)) removed",
                removal.reason
            )
        case .grant where author == nil:
            change = (
                .promoted,
                "\(who) \(who.isSelf ? "are" : "is") an admin now, by the newsroom's recovery code",
                nil
            )
        case .grant: change = (.promoted, "\(name(author)) made \(who) an admin", nil)
        default: return nil
        }
        return Event(change.name, change.text) {
            $0.member = who
            $0.by = author
            $0.why = change.why?.description
            $0.notice = who.isSelf && author?.isSelf != true ? "\(fact.notice)" : nil
        }
    }

    /// That a member has another name than before.
    func renaming(of id: MemberID, from names: Names) -> Event {
        let who = holder(id)
        let text =
            who.isSelf
            ? "you are \(who.editor) on \(who.device) now"
            : "\(names.editor) on \(names.device) is \(who) now"
        return Event(.renamed, text) { $0.member = who }
    }

    /// Who signed a fact; nil for the recovery key.
    private func author(of fact: Fact) -> Holder? {
        fact.author.key == state.roster.genesis?.recoveryKey ? nil : holder(fact.author)
    }

    private func name(_ author: Holder?) -> String { author?.description ?? "the recovery code" }

    // MARK: Asking for it

    /// What it would mean, for whoever is to confirm it.
    func meaning(of change: RosterChange, of id: MemberID) -> String {
        let who = holder(id)
        switch change {
        case .promotion:
            return "\(who) would be an admin, who invites and removes members and names other "
                + "admins; only a removal takes that back"
        case .renaming: return "you would be called otherwise"
        case .recovery:
            return "\(who) would be an admin of longer standing than all others, and could remove "
                + "any of them\(recoveredVoters)"
        case .removal, .rekeying, .departure:
            let held = state.presence.first { $0.member.id == id }?.editing ?? []
            let locks =
                held.isEmpty
                ? "" : "; free at once: \(Self.list(held.map(\.description), "articles"))"
            if change == .rekeying {
                return "the key of \(who) would be out for good, and you get a code with which "
                    + "its editor goes on under a fresh one\(locks)\(majority(without: id))"
            }
            return "\(who) would be out of the newsroom for good, and could join again only with a "
                + "new code\(locks)\(majority(without: id))"
        }
    }

    /// "; a majority is then 3 of 4 members" where claims need one, or that none is left.
    private func majority(without id: MemberID) -> String {
        guard let current = state.facts.voters.current?.configuration else { return "" }
        let left = Set(state.roster.orderedIDs).subtracting([id])
        guard current.hasMajority(in: left) else {
            return "; no majority of the \(current.voters.count) members who vote is left then, so "
                + "nobody gets an article until `byline recover` is run, with the newsroom's "
                + "recovery code"
        }
        return blockedClaims(without: id)
            ?? "; a majority is then \(left.count / 2 + 1) of \(left.count) members"
    }

    /// Warns that claims block until absent voters return; nil if they do not. The present voters
    /// must agree to the change, and the member that goes no longer counts among them.
    private func blockedClaims(without id: MemberID) -> String? {
        guard let current = state.facts.voters.current?.configuration else { return nil }
        let voters = current.voters.filter { $0 != id && state.roster.members[$0] != nil }
        let here = state.membersHere
        let absent = voters.filter { !here.contains($0) }
        let missing = current.majority - (voters.count - absent.count)
        guard missing > 0, missing <= absent.count else { return nil }
        let names = absent.map { "\(holder($0))" }
        let who =
            missing == absent.count
            ? names.joined(separator: " and ") : "\(missing) of \(names.joined(separator: ", "))"
        return "; all new claims will block until \(who) \(missing == 1 ? "is" : "are") back, "
            + "because this change needs \(current.majority) of the \(current.voters.count) "
            + "current voters and only \(voters.count - absent.count) can agree now"
    }

    /// That others vote once a majority is lost, where it is.
    private var recoveredVoters: String {
        guard let voters = state.votersToRecover?.voters.count else { return "" }
        return "; and as no majority of those who vote is here, all \(voters) members would vote "
            + "from now on. If a machine that is missing still runs somewhere, two editors may "
            + "hold one article until it meets the others"
    }

    /// What is so now.
    func outcome(of change: RosterChange, of id: MemberID) -> String {
        let who = holder(id)
        let blocked = blockedClaims(without: id) ?? ""
        switch change {
        case .promotion, .recovery: return "\(who) \(who.isSelf ? "are" : "is") an admin now"
        case .removal:
            return "\(who) is removed; who is away learns of it as soon as it meets a colleague"
                + blocked
        case .rekeying:
            return "the key of \(who) is out; hand the code to its editor in person, for whoever "
                + "has it goes on in their place\(blocked)"
        case .departure:
            return "you left the newsroom; let this daemon run until a colleague's has heard of it"
                + blocked
        case .renaming: return "you are \(who.editor) on \(who.device) now"
        }
    }

    /// Why this member may not do it.
    func error(_ refusal: RosterRefusal, _ change: RosterChange, of id: MemberID) -> APIError {
        let who = holder(id)
        switch refusal {
        case .notAdmin where state.isOutsider:
            return .forbidden(
                "this machine is no member of the newsroom any more; ask an admin for a code, move "
                    + "the home aside, and join anew")
        case .notAdmin:
            let verb =
                switch change {
                case .removal: "remove a member"
                case .rekeying: "give somebody a fresh key"
                default: "name another admin"
                }
            return .forbidden("only an admin can \(verb); \(whomToAsk)")
        case .oneself where change == .rekeying:
            return .forbidden(
                "nobody can end their own key; an admin of longer standing can, or one whom the "
                    + "newsroom's recovery code names")
        case .oneself:
            return .forbidden(
                "nobody can remove themselves; you can be removed only by an admin of longer "
                    + "standing, or by one whom the newsroom's recovery code names")
        case .isAdmin where change == .departure:
            return .forbidden(
                "you are an admin, and an admin does not leave but is removed: by one of longer "
                    + "standing, or by one whom the newsroom's recovery code names")
        case .isAdmin: return .forbidden("\(who) \(who.isSelf ? "are" : "is") an admin already")
        case .isSenior:
            return .forbidden(
                "\(who) was an admin before you, and can be removed only by an admin of longer "
                    + "standing, or by one whom the newsroom's recovery code names")
        case .notAMember where who.isSelf:
            return .forbidden(
                "this machine is no member any more; to come back, ask an admin for a code")
        case .notAMember: return .forbidden("\(who) is no member; name one of the newsroom's")
        }
    }

    /// Which admin to ask.
    var whomToAsk: String {
        let admins = members.filter { $0.role == Role.admin.rawValue && !$0.isSelf }
        guard !admins.isEmpty else { return "the newsroom's recovery code names another admin" }
        return "ask " + admins.map { "\($0.editor) on \($0.device)" }.joined(separator: " or ")
    }
}
