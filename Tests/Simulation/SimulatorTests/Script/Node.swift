import Newsroom
import Redux
import Replication
import Wire

@testable import Simulator

/// TestSupport has a type of the same name, for programs.
typealias Command = Newsroom.Command

/// A machine in a `Cluster`, and its editor.
struct Node {
    let host: Host
    private unowned let cluster: Cluster

    init(host: Host, cluster: Cluster) {
        self.host = host
        self.cluster = cluster
    }

    /// Its index in the cluster.
    var index: Int { host.index }
    var member: MemberID { host.member }
    var newsroom: NewsroomID { host.newsroom }
    /// Whether its daemon is running, even if the machine is suspended.
    var isAlive: Bool { host.process != nil }
    var signer: Signer { host.signer }
    var disk: Disk { host.disk }

    /// The state of its daemon, which must be running.
    var state: NewsroomState {
        guard let process = host.process else {
            preconditionFailure("node \(index) is off; start it first")
        }
        return process.state
    }

    var links: [LinkID] { host.process?.ends.keys.sorted() ?? [] }

    func dispatch(_ action: Action) { cluster.dispatch(action, to: index) }

    // MARK: Commands

    /// Sends a command to its daemon, and returns the immediate reply, if any. For a roster change,
    /// a reservation, an ask or an answer, it waits for the disk write.
    @discardableResult
    func ask(_ command: Command) -> Reply? {
        let seen = cluster.log.answers(of: index).count
        let request = cluster.simulation.ask(command, host)
        cluster.reportViolation()
        var reply: Reply? {
            cluster.log.answers(of: index).dropFirst(seen).first { $0.to == request }?.reply
        }
        let isDurable =
            switch command {
            case .ask, .answer, .setNetwork: true
            case .claim(_, let details, _): details.reserves
            default: command.signsFacts
            }
        for _ in 0..<(isDurable ? 1_000 : 0) where reply == nil {
            cluster.run(.milliseconds(1))
        }
        return reply
    }

    /// Makes this admin create an invite. Returns the code, or nil if it is refused.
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

    /// Claims an article if possible, and otherwise joins its line.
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

    /// Answers the member that asks for an article. A nil answer gives the article away.
    @discardableResult
    func answer(_ article: ArticleID, _ word: Answer.AnswerKind?) -> Reply? {
        ask(.answer(article, to: nil, word, nil))
    }

    @discardableResult
    func give(_ article: ArticleID, to other: Node) -> Reply? {
        ask(.give(article, other.member))
    }

    /// Broadcasts an action to every member's applications.
    @discardableResult
    func emit(_ type: Text, _ payload: [UInt8] = []) -> Reply? {
        ask(.emit(type, payload))
    }

    // MARK: State

    /// Returns an article's lock as this node shows it.
    func lock(_ article: ArticleID) -> LockView? { state.locking.claims.lock(of: article) }

    /// The digest of the replicated state.
    var digest: Bytes32 { state.log.digest(hash: signer.hash) }

    /// Its daemon's replies in all runs, in order.
    var replies: [Reply] { cluster.log.answers(of: index).map(\.reply) }

    /// Its daemon's announcements in all runs, in order.
    var announcements: [Announcement] { cluster.log.announcements(of: index) }

    /// The losses that were announced in all runs, in order.
    var losses: [Notice] {
        announcements.compactMap { if case .lost(let notice) = $0 { notice } else { nil } }
    }

    /// The application actions received by a subscriber that listened to all runs and resumed from
    /// its last position.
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

    /// The recording of its daemon's last run.
    var recorded: [RecordLine<TimedAction, KeyUse>] { cluster.log.recorded(by: index) }
}
