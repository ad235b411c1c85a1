import Newsroom
import Redux
import Replication
import Wire

@testable import Simulator

/// A machine of a script, and its editor.
struct Node {
    let host: Host
    private unowned let cluster: Cluster

    init(host: Host, cluster: Cluster) {
        self.host = host
        self.cluster = cluster
    }

    /// Its place among all.
    var index: Int { host.index }
    var member: MemberID { host.member }
    var newsroom: NewsroomID { host.newsroom }
    /// Whether its daemon runs, awake or asleep.
    var isAlive: Bool { host.process != nil }
    var signer: Signer { host.signer }
    var disk: Disk { host.disk }

    /// All that its daemon knows, which must be running.
    var state: NewsroomState {
        guard let process = host.process else {
            preconditionFailure("node \(index) is off; start it first")
        }
        return process.state
    }

    var links: [LinkID] { host.process?.ends.keys.sorted() ?? [] }

    func dispatch(_ event: Event) { cluster.dispatch(event, to: index) }

    // MARK: Asking

    /// Asks its daemon; gives what it answers at once, if it does. A change of the roster is given
    /// the time that the disk needs.
    @discardableResult
    func ask(_ command: Command) -> Reply? {
        let seen = cluster.log.answers(of: index).count
        let request = cluster.simulation.ask(command, host)
        cluster.reportViolation()
        var reply: Reply? {
            cluster.log.answers(of: index).dropFirst(seen).first { $0.to == request }?.reply
        }
        for _ in 0..<(command.signsFacts ? 1_000 : 0) where reply == nil {
            cluster.run(.milliseconds(1))
        }
        return reply
    }

    /// Has this admin invite one more; gives the code, or nil if it may not.
    func invite(seed: UInt64 = 1) -> JoinCode? {
        var random = SplitMix64(seed: seed)
        let code = JoinCode(newsroom: newsroom, secret: InviteSecret(using: &random))
        let invite = code.invite(
            by: member, until: WallTime(millisecondsSinceEpoch: 4_000_000_000_000))
        return ask(.invite(invite)) == .adopted ? code : nil
    }

    @discardableResult
    func claim(_ article: ArticleID, offline: Bool = false) -> Reply? {
        ask(.claim(article, ClaimDetails(), offline: offline))
    }

    @discardableResult
    func take(_ article: ArticleID, offline: Bool = false) -> Reply? {
        ask(.take(article, ClaimDetails(), offline: offline, .confirmed))
    }

    @discardableResult
    func release(_ article: ArticleID) -> Reply? { ask(.release(article)) }

    /// Gets in line for an article, or claims it if it can be claimed.
    @discardableResult
    func wait(for article: ArticleID, session: SessionID? = nil) -> Reply? {
        ask(.wait(article, ClaimDetails(session: session), isLasting: false))
    }

    @discardableResult
    func unwait(_ article: ArticleID) -> Reply? { ask(.unwait(article)) }

    @discardableResult
    func ask(for article: ArticleID, within: Span) -> Reply? {
        ask(.ask(article, AskParameters(message: nil, within: within, session: nil)))
    }

    /// Answers whoever asks for an article; without a word, gives it.
    @discardableResult
    func answer(_ article: ArticleID, _ word: Answer.AnswerKind?) -> Reply? {
        ask(.answer(article, to: nil, word, nil))
    }

    @discardableResult
    func give(_ article: ArticleID, to other: Node) -> Reply? {
        ask(.give(article, other.member))
    }

    /// Tells the applications of all members something.
    @discardableResult
    func emit(_ type: Text, _ payload: [UInt8] = []) -> Reply? {
        ask(.emit(type, payload))
    }

    // MARK: Looking

    /// Who has an article, as its people see it.
    func lock(_ article: ArticleID) -> LockView? { state.lock(of: article) }

    /// The digest of all that is replicated.
    var digest: Bytes32 { state.digest(hash: signer.hash) }

    /// What its daemon answered, over all runs, in order.
    var replies: [Reply] { cluster.log.answers(of: index).map(\.reply) }

    /// What its watchers were told, over all runs, in order.
    var announcements: [Announcement] { cluster.log.announcements(of: index) }

    /// The losses that it was told of, over all runs, in order.
    var losses: [Notice] {
        announcements.compactMap { if case .lost(let notice) = $0 { notice } else { nil } }
    }

    /// The application actions that a subscriber was told who listened to all runs, and knows how
    /// far it was told.
    var actions: [ApplicationAction] {
        var cursors: [MemberID: LamportStamp] = [:]
        return announcements.compactMap { announcement in
            guard case .action(let action) = announcement,
                action.id.lamport > cursors[action.id.member] ?? .zero
            else { return nil }
            cursors[action.id.member] = action.id.lamport
            return action
        }
    }

    /// The record of its daemon's last run.
    var recorded: [RecordLine<Action, KeyUse>] { cluster.log.recorded(by: index) }
}
