public import Replication

/// One request from this machine; its answer carries the same number.
public struct RequestID: Hashable, Sendable, Codable {
    /// Counts the requests of this run.
    public let number: UInt64

    /// The request with this number.
    public init(_ number: UInt64) { self.number = number }
}

/// What people on this machine ask for.
public enum Command: Hashable, Sendable, Codable {
    /// Claim what is free or orphaned; while cut off, what others hold too if `offline` says so.
    case claim(ArticleID, ClaimDetails, offline: Bool)
    /// Take it over from whoever holds it.
    case take(ArticleID, ClaimDetails, offline: Bool, Insistence = .asking)
    /// Give up what this member holds, with the last revision and a note for the next holder.
    case release(ArticleID, revision: Text? = nil, note: Text? = nil)
    /// Claim all of these articles, or none.
    case claimAll([ArticleID], ClaimDetails, offline: Bool)
    /// Release all of these articles, or none.
    case releaseAll([ArticleID], note: Text?)
    /// Report whether a program has unsaved changes.
    case reportChanges(ArticleID, ChangeReport)
    /// Set this editor's away note, or clear it.
    case setAway(Text?)
    /// Announce the names of the folders that this machine watches, until a session ends.
    case setFolders([Text], SessionID?)
    /// Record a save without releasing the article.
    case saved(ArticleID, SaveReport)
    /// Claim an article, or stand in line for it; a lasting claim outlasts its session.
    case wait(ArticleID, ClaimDetails, isLasting: Bool)
    /// Leave the line for an article.
    case unwait(ArticleID)
    /// Hand an article that this member holds over to another.
    case give(ArticleID, MemberID, note: Text? = nil)
    /// Ask the holder of an article for it.
    case ask(ArticleID, Question)
    /// Answer the one who asks for an article, or this one of them; without a word, give it.
    case answer(ArticleID, to: MemberID?, Answer.Word?, Text?)
    /// Take in a fact that this member signed elsewhere, such as a rotation of the newsroom's key.
    case adopt(Fact)
    /// Let whoever has the invite's private key join.
    case invite(Invite)
    /// Take an invite back: nobody else joins with it.
    case withdraw(FactID)
    /// Make a member an admin.
    case grant(MemberID)
    /// Remove a member for good. Whom it let in stays, and what it decided about others.
    case remove(MemberID, reason: Text? = nil)
    /// End a member's key, and let its editor join under a fresh one with the invite's private key.
    case rekey(MemberID, Invite, reason: Text? = nil)
    /// Leave the newsroom for good.
    case leave
    /// Call this member's editor and machine so.
    case rename(Names)
    /// Tell the applications of all members an action, by its type and payload.
    case emit(Text, [UInt8])
    /// Open a session, of a person's program or of an agent, or one more connection of it.
    case openSession(SessionID, agent: Text? = nil)
    /// A session tells what its person does.
    case report(SessionID, ActivityReport)
    /// End a session, whatever connections it has, and release what it claimed.
    case endSession(SessionID)
    /// Say of another member that it is this editor's, too; or say it no more.
    case vouch(MemberID, isOwn: Bool)
    /// The editor has seen these notices, by the lost claim, or by `HeardAnswer.id`.
    case see([StampID])
}

/// What must hold before a command's own rule is asked, and what it tells of whoever asks.
public struct Requirements: Hashable, Sendable {
    enum Role: Hashable, Sendable { case anyone, member, admin }

    /// Which of two machines that run with one key may do it.
    enum Machine: Hashable, Sendable {
        case any
        /// The one that speaks for the member.
        case speaker
        /// None, until the other is gone.
        case single
    }

    /// The article that the command is about, if it is about one.
    public internal(set) var article: ArticleID?
    /// The session that it belongs to, which must be open.
    public internal(set) var session: SessionID?
    let role: Role
    var machine = Machine.any
    /// A person asks for it, unless the session is a program's: somebody is at work here.
    var isWork = false
}

extension Command {
    /// The one table of what commands require.
    public var requirements: Requirements {
        switch self {
        case .claim(let article, let details, _), .take(let article, let details, _, _),
            .wait(let article, let details, _):
            Requirements(
                article: article, session: details.session, role: .member, machine: .single,
                isWork: details.agent == nil)
        case .ask(let article, let question):
            Requirements(
                article: article, session: question.session, role: .member, machine: .single,
                isWork: true)
        case .claimAll(_, let details, _):
            Requirements(
                session: details.session, role: .member, machine: .single,
                isWork: details.agent == nil)
        case .releaseAll: Requirements(role: .member, machine: .speaker, isWork: true)
        case .saved(let article, _), .reportChanges(let article, _):
            Requirements(article: article, role: .member, machine: .speaker)
        case .release(let article, _, _), .unwait(let article), .give(let article, _, _),
            .answer(let article, _, _, _):
            Requirements(article: article, role: .member, machine: .speaker, isWork: true)
        // Whoever leaves takes the other of two machines with one key along.
        case .leave: Requirements(role: .member, machine: .single, isWork: true)
        case .emit, .vouch, .rename, .setAway, .setFolders:
            Requirements(role: .member, machine: .speaker)
        case .invite, .withdraw, .grant, .remove, .rekey: Requirements(role: .admin, isWork: true)
        case .adopt, .openSession, .report, .endSession, .see: Requirements(role: .anyone)
        }
    }

    /// What a command that may claim an article says besides the article.
    var claimDetails: ClaimDetails? {
        switch self {
        case .claim(_, let details, _), .take(_, let details, _, _), .wait(_, let details, _):
            details
        default: nil
        }
    }

    /// Whether it changes the roster, and so takes effect only once it is on disk.
    package var signsFacts: Bool {
        switch self {
        case .adopt, .invite, .withdraw, .grant, .remove, .rekey, .leave, .rename: true
        case .claim, .take, .release, .wait, .unwait, .give, .ask, .answer, .emit, .openSession,
            .report, .endSession, .vouch, .see, .saved, .claimAll, .releaseAll, .reportChanges,
            .setAway, .setFolders:
            false
        }
    }
}

extension NewsroomState {
    /// Carries a command out, or answers what it lacks.
    mutating func perform(_ command: Command, _ request: RequestID, _ out: inout Outbox) {
        out.request = request
        defer { out.request = nil }
        let required = command.requirements
        if let refusal = refusal(for: required) { return out.answer(refusal) }
        if required.isWork, required.session.flatMap({ workplace.sessions[$0]?.agent }) == nil {
            workplace.noteWork(at: moment)
        }
        if let article = required.article, let details = command.claimDetails {
            if isSuperseded(details, of: article) { return out.answer(.superseded) }
            renewOwnClaim(of: article, attributed(details), &out)
        }
        let claimed = ownAway == nil ? [] : articlesClaimedByHand(in: command)
        carryOut(command, &out)
        if claimed.contains(where: { lockTable.claim(of: $0, by: member)?.isHeld == true }) {
            setAway(nil, &out)
        }
    }

    /// The articles whose claim shows that the editor is back. A program that claims for itself, or
    /// repeats a claim after reconnecting, shows nothing.
    private func articlesClaimedByHand(in command: Command) -> [ArticleID] {
        var (articles, details) = (
            command.requirements.article.map { [$0] } ?? [], command.claimDetails
        )
        if case .claimAll(let all, let common, _) = command { (articles, details) = (all, common) }
        guard let details = details.map(attributed), details.agent == nil, details.resumes == nil
        else { return [] }
        return articles.filter {
            details.session == nil || lockTable.claim(of: $0, by: member)?.isHeld != true
        }
    }

    private mutating func carryOut(_ command: Command, _ out: inout Outbox) {
        switch command {
        case .claim(let article, let details, let offline):
            claim(article, attributed(details), offline: offline, &out)
        case .take(let article, let details, let offline, let insistence):
            take(article, attributed(details), offline: offline, insistence, &out)
        case .release(let article, let revision, let note):
            release(article, revision, note: note, &out)
        case .claimAll(let articles, let details, let offline):
            claimAll(articles, attributed(details), offline: offline, &out)
        case .releaseAll(let articles, let note): releaseAll(articles, note: note, &out)
        case .reportChanges(let article, let report): reportChanges(of: article, report, &out)
        case .setAway(let note):
            setAway(note, &out)
            out.answer(.noted)
        case .setFolders(let names, let session):
            setFolders(names, of: session, &out)
            out.answer(.noted)
        case .saved(let article, let report): recordSave(of: article, report, &out)
        case .wait(let article, let details, let isLasting):
            wait(for: article, attributed(details), isLasting: isLasting, &out)
        case .unwait(let article): unwait(article, &out)
        case .give(let article, let heir, let note): give(article, to: heir, note: note, &out)
        case .ask(let article, let question): ask(article, question, &out)
        case .answer(let article, let asker, let word, let message):
            answer(article, to: asker, word, message, &out)
        case .adopt(let fact): stage([fact], &out)
        case .invite(let invite): self.invite(invite, &out)
        case .withdraw(let invite): withdraw(invite, &out)
        case .grant(let other): grant(other, &out)
        case .remove(let other, let reason): remove(other, reason, &out)
        case .rekey(let other, let invite, let reason): rekey(other, invite, reason, &out)
        case .leave: leave(&out)
        case .rename(let names): rename(to: names, &out)
        case .emit(let type, let payload): emit(type, payload, &out)
        case .openSession(let id, let agent): openSession(id, agent: agent, &out)
        case .report(let id, let activity):
            let isHeeded = workplace.heed(activity, of: id, at: moment)
            out.answer(isHeeded ? .noted : .noSession)
        case .endSession(let id): endSession(id, &out)
        case .vouch(let other, let isOwn): vouch(for: other, isOwn, &out)
        case .see(let notices): see(notices, &out)
        }
    }

    private func refusal(for required: Requirements) -> Reply? {
        let isAllowed =
            switch required.role {
            case .anyone: true
            case .member: !isOutsider
            case .admin: isAdmin
            }
        guard isAllowed else { return .forbidden }
        guard workplace.isOpen(required.session) else { return .noSession }
        let isBarred =
            switch required.machine {
            case .any: false
            case .speaker: cloneWatch.isYielding
            case .single: isCloned(member)
            }
        return isBarred ? .cloned : nil
    }
}
