public import Replication

/// Identifies a local request. Its reply carries the same id.
public struct RequestID: Hashable, Sendable, Codable {
    /// The request's sequence number in this run.
    public let number: UInt64

    /// Creates an id.
    public init(_ number: UInt64) { self.number = number }
}

/// A request from a local client.
public enum Command: Hashable, Sendable, Codable {
    /// Claim a free or orphaned article. With `offline`, a node that is cut off can also claim an
    /// article that another member holds.
    case claim(ArticleID, ClaimDetails, offline: Bool)
    /// Take an article over from its holder.
    case take(ArticleID, ClaimDetails, offline: Bool, TakeoverMode = .asking)
    /// Release an article, with the last revision and a note for the next holder.
    case release(ArticleID, revision: Text? = nil, note: Text? = nil, session: SessionID? = nil)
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
    /// Claim an article, or join its line. A lasting claim outlives its session.
    case wait(ArticleID, ClaimDetails, isLasting: Bool)
    /// Leave the line for an article.
    case unwait(ArticleID)
    /// Hand an article that this member holds over to another.
    case give(ArticleID, MemberID, note: Text? = nil)
    /// Ask the holder of an article for it.
    case ask(ArticleID, AskParameters)
    /// Answer the only asker for an article, or the named one. A nil answer gives the article away.
    case answer(ArticleID, to: MemberID?, Answer.AnswerKind?, Text?)
    /// Merge a fact that this member signed outside the reducer, such as a key rotation.
    case adopt(Fact)
    /// Allow anyone with the invite's private key to join.
    case invite(Invite)
    /// Withdraw an invite, so that nobody else can join with it.
    case withdraw(FactID)
    /// Make a member an admin.
    case grant(MemberID)
    /// Remove a member permanently. The members it admitted and its decisions about others remain.
    case remove(MemberID, reason: Text? = nil)
    /// Revoke a member's key, and let its editor rejoin under a new key with this invite.
    case rekey(MemberID, Invite, reason: Text? = nil)
    /// Leave the newsroom permanently.
    case leave
    /// Set this member's editor and device names.
    case rename(Names)
    /// Broadcast an action, given as its type and payload, to every member's applications.
    case emit(Text, [UInt8])
    /// Open a session for a person's program or an agent, or add a connection to an open session.
    case openSession(SessionID, agent: Text? = nil, isExclusive: Bool? = nil)
    /// Report the activity of a session's user.
    case report(SessionID, ActivityReport)
    /// End a session, regardless of its connections, and release its claims.
    case endSession(SessionID)
    /// Add another member to this editor's devices, or remove it from them.
    case vouch(MemberID, isOwn: Bool)
    /// Mark notices as seen. Each is identified by the lost claim or by `ReceivedAnswer.id`.
    case see([StampID])
    /// Trust a network as the office, or forget it.
    case setNetwork(NetworkID, isKnown: Bool)
}

/// The preconditions that are checked before a command runs, and whether it counts as activity.
public struct Requirements: Hashable, Sendable {
    enum Role: Hashable, Sendable { case anyone, member, admin }

    /// Which machine may run the command when two machines use one key.
    enum Machine: Hashable, Sendable {
        case any
        /// Only the machine that acts for the member.
        case speaker
        /// Neither, until the other machine is gone.
        case single
    }

    /// The article that the command refers to, if there is exactly one.
    public internal(set) var article: ArticleID?
    /// The command's session, which must be open.
    public internal(set) var session: SessionID?
    let role: Role
    var machine = Machine.any
    /// Whether the command counts as a person's activity. It never does in an agent's session.
    var isWork = false
}

extension Command {
    /// The command's requirements. This is the only place that defines them.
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
                isWork: question.agent == nil)
        case .claimAll(_, let details, _):
            Requirements(
                session: details.session, role: .member, machine: .single,
                isWork: details.agent == nil)
        case .releaseAll: Requirements(role: .member, machine: .speaker, isWork: true)
        case .saved(let article, _), .reportChanges(let article, _):
            Requirements(article: article, role: .member, machine: .speaker)
        case .release(let article, _, _, _), .unwait(let article), .give(let article, _, _),
            .answer(let article, _, _, _):
            Requirements(article: article, role: .member, machine: .speaker, isWork: true)
        // Leaving would also remove the other machine that uses this key.
        case .leave: Requirements(role: .member, machine: .single, isWork: true)
        case .emit, .vouch, .rename, .setAway, .setFolders:
            Requirements(role: .member, machine: .speaker)
        case .invite, .withdraw, .grant, .remove, .rekey: Requirements(role: .admin, isWork: true)
        case .adopt, .openSession, .report, .endSession, .see, .setNetwork:
            Requirements(role: .anyone)
        }
    }

    /// The session that makes the request, even if the command does not require it to be open.
    var caller: SessionID? {
        if case .release(_, _, _, let session) = self { session } else { requirements.session }
    }

    /// The claim details of a command that may claim an article.
    var claimDetails: ClaimDetails? {
        switch self {
        case .claim(_, let details, _), .take(_, let details, _, _), .wait(_, let details, _):
            details
        default: nil
        }
    }

    /// Whether the command changes the roster, and so takes effect only once it is durable.
    package var signsFacts: Bool {
        switch self {
        case .adopt, .invite, .withdraw, .grant, .remove, .rekey, .leave, .rename: true
        case .claim, .take, .release, .wait, .unwait, .give, .ask, .answer, .emit, .openSession,
            .report, .endSession, .vouch, .see, .saved, .claimAll, .releaseAll, .reportChanges,
            .setAway, .setFolders, .setNetwork:
            false
        }
    }
}

/// The entry point of commands: `begin` orders them, `perform` checks their requirements, and
/// `execute` dispatches them.
extension NewsroomState {
    /// Executes a command, or defers it until the stamps it may need are durably reserved.
    ///
    /// This node's output waits for that reservation. If the command ran earlier and the
    /// reservation failed, it would be reported as failed although it had taken effect.
    mutating func begin(_ command: Command, _ request: RequestID, _ out: inout Outbox) {
        if let token = command.claimDetails?.above, !raiseClock(to: token) {
            let limit = clock.now.advanced(by: NewsroomLimits.clockAdvance)
            return out.add(.answer(request, .tokenTooHigh(limit: limit)))
        }
        // Commands are executed in the order in which they arrive.
        let isNext = !gate.defersCommands && out.deferred.isEmpty
        let awaitsFacts = staged != nil && command.signsFacts
        guard isNext && !awaitsFacts && out.common.hasRoomForStamps(clock, stampsOfACommand) else {
            if let ceiling = clock.reserve(for: stampsOfACommand) {
                out.write([.ceiling(ceiling)])
            }
            return out.deferred.append((request, command))
        }
        perform(command, request, &out)
    }

    /// The stamps to reserve for a command. Ending a session or removing a member may rewrite each
    /// of this member's entries twice.
    private var stampsOfACommand: UInt64 {
        64 + 2 * UInt64(replica.namespaces[member]?.current?.count ?? 0)
    }

    /// Executes a command, or answers with the requirement that it does not meet.
    private mutating func perform(_ command: Command, _ request: RequestID, _ out: inout Outbox) {
        out.request = request
        defer { out.request = nil }
        let required = command.requirements
        if let refusal = refusal(for: required) { return out.answer(refusal) }
        if required.isWork, command.caller.flatMap({ sessionTable.sessions[$0]?.agent }) == nil {
            sessionTable.recordActivity(at: moment)
        }
        if let article = required.article, let details = command.claimDetails,
            isSuperseded(details, of: article)
        {
            return out.answer(.superseded)
        }
        if let reply = resolveExclusivity(for: command, &out) { return out.answer(reply) }
        if let article = required.article, let details = command.claimDetails {
            renewOwnClaim(of: article, sessionTable.attributed(details), &out)
        }
        let claimed = ownAway == nil ? [] : articlesClaimedByHand(in: command)
        execute(command, &out)
        if claimed.contains(where: { lockTable.claim(of: $0, by: member)?.isHeld == true }) {
            setAway(nil, &out)
        }
    }

    /// Returns the articles whose claim shows that the editor is back. An agent's claim, or a claim
    /// that a program repeats after reconnecting, does not count.
    private func articlesClaimedByHand(in command: Command) -> [ArticleID] {
        var (articles, details) = (
            command.requirements.article.map { [$0] } ?? [], command.claimDetails
        )
        if case .claimAll(let all, let common, _) = command { (articles, details) = (all, common) }
        guard let details = details.map(sessionTable.attributed), details.agent == nil,
            details.resumes == nil
        else { return [] }
        return articles.filter {
            details.session == nil || lockTable.claim(of: $0, by: member)?.isHeld != true
        }
    }

    private mutating func execute(_ command: Command, _ out: inout Outbox) {
        switch command {
        case .claim(let article, let details, let offline):
            claim(article, sessionTable.attributed(details), offline: offline, &out)
            setLeases(of: [article], details)
        case .take(let article, let details, let offline, let takeoverMode):
            take(article, sessionTable.attributed(details), offline: offline, takeoverMode, &out)
            setLeases(of: [article], details)
        case .release(let article, let revision, let note, _):
            release(article, revision, note: note, &out)
        case .claimAll(let articles, let details, let offline):
            claimAll(articles, sessionTable.attributed(details), offline: offline, &out)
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
            wait(for: article, sessionTable.attributed(details), isLasting: isLasting, &out)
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
        case .openSession(let id, let agent, let isExclusive):
            openSession(id, agent: agent, isExclusive: isExclusive, &out)
        case .report(let id, let activity):
            let isApplied = sessionTable.applyReport(activity, of: id, at: moment)
            out.answer(isApplied ? .noted : .noSession)
        case .endSession(let id): endSession(id, &out)
        case .vouch(let other, let isOwn): setDeviceLink(for: other, isOwn, &out)
        case .see(let notices): markNoticesSeen(notices, &out)
        case .setNetwork(let network, let isKnown): setNetwork(network, isKnown: isKnown, &out)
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
        guard sessionTable.isOpen(required.session) else { return .noSession }
        let isBarred =
            switch required.machine {
            case .any: false
            case .speaker: cloneWatch.isYielding
            case .single: isCloned(member)
            }
        return isBarred ? .cloned : nil
    }
}
