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
    /// Give up what this member holds, saying what was saved of it last.
    case release(ArticleID, revision: Text? = nil)
    /// Record a save without releasing the article.
    case saved(ArticleID, SaveReport)
    /// Claim an article, or stand in line for it; a lasting claim outlasts its session.
    case wait(ArticleID, ClaimDetails, isLasting: Bool)
    /// Leave the line for an article.
    case unwait(ArticleID)
    /// Hand an article that this member holds over to another.
    case give(ArticleID, MemberID)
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
        case .release(let article, _), .unwait(let article), .give(let article, _),
            .answer(let article, _, _, _), .saved(let article, _):
            Requirements(article: article, role: .member, machine: .speaker, isWork: true)
        // Whoever leaves takes the other of two machines with one key along.
        case .leave: Requirements(role: .member, machine: .single, isWork: true)
        case .emit, .vouch, .rename: Requirements(role: .member, machine: .speaker)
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
            .report, .endSession, .vouch, .see, .saved:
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
        switch command {
        case .claim(let article, let details, let offline):
            claim(article, attributed(details), offline: offline, &out)
        case .take(let article, let details, let offline, let insistence):
            take(article, attributed(details), offline: offline, insistence, &out)
        case .release(let article, let revision): release(article, revision, &out)
        case .saved(let article, let report): recordSave(of: article, report, &out)
        case .wait(let article, let details, let isLasting):
            wait(for: article, attributed(details), isLasting: isLasting, &out)
        case .unwait(let article): unwait(article, &out)
        case .give(let article, let heir): give(article, to: heir, &out)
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

/// What became of a command.
public enum Reply: Hashable, Sendable {
    /// This member holds the article.
    case held(Claim)
    /// This member's claim waits for the acks of a majority (policy `quorum`).
    case pending(Claim)
    /// Somebody else does; nothing changed.
    case refused(Claim, RefusalReason)
    /// This member gave it up; the claim says to whom, if somebody was first in line for it.
    case released(Claim)
    /// The save under this claim is recorded.
    case saved(Claim)
    /// The named claim is over, and a later one was made; nothing changed.
    case superseded
    /// This member has this place in the line for the article, from 1.
    case waiting(ArticleID, place: Int)
    /// This member holds the article already; nothing changed.
    case mine(Claim)
    /// Nobody holds the article, and it is that member's turn; nothing changed.
    case kept(for: MemberID)
    /// This member left the line.
    case leftLine
    /// This member was not in line; nothing changed.
    case notWaiting
    /// The member to whom the article was to be given is not here; nothing changed.
    case absent(MemberID)
    /// There is no such member; nothing changed.
    case noMember
    /// That member has as many articles that this one gave as it may; nothing changed.
    case enoughGifts(to: MemberID)
    /// The holder of this claim is asked for the article.
    case asked(Claim)
    /// The holder answered what this member asked.
    case heard(HeardAnswer)
    /// That member has its answer; the claim stays this member's.
    case answered(Claim, to: MemberID)
    /// Nobody, or not that member, asks for this member's article; nothing changed.
    case notAsked(Claim)
    /// Several members ask for the article: which is meant? Nothing changed.
    case askedByMany([MemberID])
    /// Nobody held it; nothing changed.
    case free
    /// The fact is on disk and in effect.
    case adopted
    /// There is no such invite; nothing changed.
    case noInvite
    /// The action is on disk, and being said.
    case emitted(StampID)
    /// The token to exceed is further ahead than peers accept; nothing changed.
    case tokenTooHigh(limit: LamportStamp)
    /// A cap was reached; nothing changed.
    case full(limit: Int)
    /// This member may not: it is none any more, no admin, or not senior to whom it means.
    case forbidden
    /// The session is open and holds these articles, or ended and held them.
    case session([ArticleID])
    /// Two machines run with this member's key; nothing changed.
    case cloned
    /// There is no such session open; nothing changed.
    case noSession
    /// The other members that this editor is, too, by this member's word.
    case devices([MemberID])
    /// The report was taken in.
    case noted
    /// These notices, unseen until now, are on disk as seen.
    case seen([StampID])
    /// The disk took nothing. What was asked for is done all the same, and is written once there is
    /// room; or nothing was changed.
    case diskRefused(isDone: Bool)
}

/// Why a claim or release was refused.
public enum RefusalReason: String, Hashable, Sendable, CaseIterable {
    /// Somebody else holds the article.
    case heldByOther
    /// This node is cut off, or alone without knowing that the holder has left.
    case cutOff
    /// Somebody else's claim waits for the acks of a majority.
    case pendingOther
    /// Somebody holds it who is here, and may be at work on it.
    case needsConfirmation
    /// A program asks for what a person holds.
    case agentMustForce
}
