internal import Newsroom
internal import Replication

/// Checks asks between a person and an agent on two machines, in a settled newsroom at the end of a
/// run. Her ask must get her the agent's article 2 s after the yield deadline. In every second run
/// she then goes idle and the agent asks for the article, which she must keep. The fault phase is
/// too short for anyone to go idle.
struct AskCheck {
    private let simulation: Simulation
    private let article: ArticleID
    private let person: Host
    private let agent: Host
    private let session: SessionID
    private let seed: UInt64

    init?(_ simulation: Simulation, seed: UInt64) {
        var random = SplitMix64(seed: seed ^ 0x6173_6b73)
        let hosts = simulation.newsroomHosts.shuffled(using: &random)
        guard let article = try? ArticleID("asked"), hosts.count >= 2, ProgressCheck.isWhole(hosts)
        else { return nil }
        self.simulation = simulation
        self.article = article
        self.seed = seed
        person = hosts[0]
        agent = hosts[1]
        session = SessionID(high: random.next(), low: random.next())
    }

    func run() {
        simulation.ask(.openSession(session, agent: AgentWorkload.name, isExclusive: true), agent)
        simulation.ask(.claim(article, ClaimDetails(session: session), offline: false), agent)
        simulation.run(.seconds(2))
        expectHolder(agent, "an agent's claim of a free article")
        let question = AskParameters(message: nil, within: .seconds(120), session: nil)
        simulation.ask(.ask(article, question), person)
        run(NewsroomLimits.yieldDeadline)
        simulation.run(.seconds(2))
        expectHolder(person, "a person's ask to an agent")
        guard seed % 2 == 1 else { return }
        // She is idle when the time to answer ends.
        run(NewsroomLimits.activeFor)
        simulation.ask(AgentWorkload.ask(for: article, in: session), agent)
        run(NewsroomLimits.minimumAskTimeout)
        simulation.run(.seconds(2))
        expectHolder(person, "an agent's ask to an idle person")
    }

    private func run(_ span: Span) { simulation.run(.milliseconds(span.milliseconds)) }

    private func expectHolder(_ host: Host, _ cause: String) {
        guard host.process?.state.locking.claims.lock(of: article)?.claim.member != host.member
        else {
            return
        }
        simulation.fail(.agents, "node \(host.index) does not hold \(article) after \(cause)")
    }
}
