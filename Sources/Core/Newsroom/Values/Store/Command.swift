public import Replication

/// Identifies a local request. Its reply carries the same id.
public struct RequestID: Hashable, Sendable, Codable {
    /// The request's sequence number in this run.
    public let number: UInt64

    public init(_ number: UInt64) { self.number = number }
}

/// A request from a local client.
///
/// To add one:
///
/// 1. Declare it here, write its rule in `Newsroom/Locking`, and call that from the switch in
///    `Newsroom/Store/NewsroomState+Commands.swift`.
/// 2. Add its verb to `BylineClient/Requests/LockRequest.swift`.
/// 3. Add its route to `LocalNewsroom+Locks.swift` and `openapi.yaml`.
/// 4. Write the subcommand in `byline/Commands`, and register it in `Byline.swift`.
public enum Command: Hashable, Sendable, Codable {
    /// Claim a free or orphaned article. With `offline`, a node that is cut off can also claim an
    /// article that another member holds.
    case claim(ArticleID, ClaimDetails, offline: Bool)
    /// Take an article over from its holder.
    case take(ArticleID, ClaimDetails, offline: Bool, TakeoverMode = .asking)
    /// Release an article, with the last revision and a note for the next holder.
    case release(
        ArticleID, revision: Text? = nil, note: Text? = nil, session: SessionID? = nil,
        agent: Text? = nil)
    /// Claim all of these articles, or none.
    case claimAll([ArticleID], ClaimDetails, offline: Bool)
    /// Release all of these articles, or none.
    case releaseAll([ArticleID], note: Text?, agent: Text? = nil)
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
    /// Leave the line for an article. With a session, only that session stops waiting.
    case unwait(ArticleID, session: SessionID? = nil)
    /// Hand an article that this member holds over to another.
    case give(ArticleID, MemberID, note: Text? = nil, agent: Text? = nil)
    /// Ask the holder of an article for it.
    case ask(ArticleID, AskParameters)
    /// Answer the only asker for an article, or the named one. A nil answer gives the article away.
    case answer(ArticleID, to: MemberID?, Answer.AnswerKind?, Text?, agent: Text? = nil)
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
    package enum Role: Hashable, Sendable { case anyone, member, admin }

    /// Which machine may run the command when two machines use one key.
    package enum Machine: Hashable, Sendable {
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
    package let role: Role
    package var machine = Machine.any
    /// Whether the command counts as a person's activity. It never does for an agent.
    package var isWork = false
}

extension Command {
    /// The command's requirements. This is the only place that defines them.
    public var requirements: Requirements {
        switch self {
        case .claim(let article, let details, _), .take(let article, let details, _, _),
            .wait(let article, let details, _):
            Requirements(
                article: article, session: details.session, role: .member, machine: .single,
                isWork: true)
        case .ask(let article, let question):
            Requirements(
                article: article, session: question.session, role: .member, machine: .single,
                isWork: true)
        case .claimAll(_, let details, _):
            Requirements(session: details.session, role: .member, machine: .single, isWork: true)
        case .releaseAll: Requirements(role: .member, machine: .speaker, isWork: true)
        case .saved(let article, _), .reportChanges(let article, _):
            Requirements(article: article, role: .member, machine: .speaker)
        case .release(let article, _, _, _, _), .unwait(let article, _),
            .give(let article, _, _, _),
            .answer(let article, _, _, _, _):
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
    package var caller: SessionID? {
        if case .release(_, _, _, let session, _) = self { session } else { requirements.session }
    }

    /// The agent that the command names. Its session may name one too.
    package var agent: Text? {
        switch self {
        case .release(_, _, _, _, let agent), .releaseAll(_, _, let agent),
            .give(_, _, _, let agent), .answer(_, _, _, _, let agent):
            agent
        case .ask(_, let question): question.agent
        case .claimAll(_, let details, _): details.agent
        default: claimDetails?.agent
        }
    }

    /// The claim details of a command that may claim an article.
    package var claimDetails: ClaimDetails? {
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
