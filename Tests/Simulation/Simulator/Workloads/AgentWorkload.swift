internal import Newsroom
internal import Replication

/// Simulated agents, two per machine, which compete for the editors' articles. Each opens a
/// session, usually an exclusive one, and claims, waits, asks and releases in it. It also
/// disconnects, reconnects, ends its session or dies.
final class AgentWorkload: Workload {
    private final class Agent {
        var session: Int64?
        var isExclusive = false
        /// The daemon run to which the agent is connected; nil if it has disconnected.
        var run: Int?
    }

    /// The longest lease, in milliseconds.
    static let longestLease: Int64 = 20_000
    static let name = try? Text("agent", limit: NewsroomLimits.agentBytes)
    /// The message of every agent's ask. The checker recognizes these asks by it, rather than by
    /// the attribution that it checks.
    static let message = try? Text("from an agent", limit: NewsroomLimits.messageBytes)

    let runner: StepRunner
    private let articles: [ArticleID]
    var random: SplitMix64

    /// - Parameter articles: The articles that the editors also work on.
    init(_ runner: StepRunner, _ seed: UInt64, _ articles: [ArticleID]) {
        self.runner = runner
        // Editors rarely leave an article free, so the agents also use the programs' own.
        self.articles = articles + ["draft", "notes"].compactMap { try? ArticleID($0) }
        random = SplitMix64(seed: seed ^ 0x61_6765_6e74)
    }

    func begin(on host: Host) {
        for agent in [Agent(), Agent()] {
            repeatAct(on: host, every: 100...4_000) { $0.act(agent, on: host) }
        }
    }

    private func act(_ agent: Agent, on host: Host) {
        guard let number = agent.session else { return connect(agent, on: host) }
        let session = Step.Word.value(.session, number)
        let article = articles.randomElement(using: &random) ?? articles[0]
        guard agent.run == host.runs else {
            // A release needs no connection, so its session may have ended long ago.
            switch Int.random(in: 0..<4, using: &random) {
            case 0: runner.act(.release, host, article, session)
            case 1: connect(agent, on: host)
            default: break
            }
            return
        }
        let choice = Int.random(in: 0..<100, using: &random)
        switch choice {
        case 0..<72: request(article, in: session, on: host)
        case 72..<84: runner.act(.release, host, article, session)
        default:
            runner.act(choice < 97 ? .close : .end, host, nil, session)
            agent.run = nil
            // It has died or finished, and a new agent takes its place.
            if choice >= 92 { agent.session = nil }
        }
    }

    private func request(_ article: ArticleID, in session: Step.Word, on host: Host) {
        let choice = Int.random(in: 0..<100, using: &random)
        var lease: Step.Word?
        if choice < 60, Bool.random(using: &random) {
            lease = .value(.lease, .random(in: 1_000...AgentWorkload.longestLease, using: &random))
        }
        switch choice {
        case 0..<45: runner.act(.claim, host, article, session, lease)
        case 45..<52:
            let own = articles.suffix(2).map(Step.Word.article)
            runner.perform(.editor(.claim), [.host(host), .flag(.all), session, lease] + own)
        case 52..<60: runner.act(.take, host, article, session, lease)
        case 60..<80: runner.act(.wait, host, article, session, .flag(.lasting, if: choice < 63))
        default: runner.act(.ask, host, article, session, .flag(.agent))
        }
    }

    /// Returns an agent's ask with the shortest time to answer.
    static func ask(for article: ArticleID, in session: SessionID) -> Command {
        let within = NewsroomLimits.minimumAskTimeout
        return .ask(article, AskParameters(message: message, within: within, session: session))
    }

    private func connect(_ agent: Agent, on host: Host) {
        let session = agent.session ?? runner.newSession()
        if agent.session == nil { agent.isExclusive = Int.random(in: 0..<5, using: &random) > 0 }
        agent.session = session
        agent.run = host.runs
        runner.act(
            .open, host, nil, .value(.session, session), .flag(.agent),
            .flag(.exclusive, if: agent.isExclusive))
    }
}
