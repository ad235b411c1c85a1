internal import Newsroom
internal import Replication

/// The workload for the wait line. Each editor waits in line, temporarily or indefinitely, and also
/// asks, answers, gives articles away and leaves the line.
final class WaitLineWorkload {
    private unowned let simulation: Simulation
    private let articles: [ArticleID]
    private var random: SplitMix64
    private var isWorking = true

    /// - Parameter articles: The articles that the editors also work on.
    init(_ simulation: Simulation, seed: UInt64, articles: [ArticleID]) {
        self.simulation = simulation
        self.articles = articles
        random = SplitMix64(seed: seed ^ 0x71_7565_7565)
    }

    /// Starts the workload on a machine.
    func begin(on host: Host) {
        let pause = Int64.random(in: 200...6_000, using: &random)
        simulation.later(.milliseconds(pause)) { [weak self] in
            guard let self, isWorking else { return }
            if host.isRunning { act(on: host) }
            begin(on: host)
        }
    }

    func stop() { isWorking = false }

    private func act(on host: Host) {
        let article = articles.randomElement(using: &random) ?? articles[0]
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<40: ask(.wait(article, ClaimDetails(), isLasting: true), host)
        case 40..<55:
            let within = Span.milliseconds(Int64.random(in: 500...20_000, using: &random))
            ask(.ask(article, AskParameters(message: nil, within: within, session: nil)), host)
        case 55..<65: ask(.unwait(article), host)
        case 65..<80: give(on: host)
        default: answer(on: host)
        }
    }

    private func held(by host: Host) -> ArticleID? {
        host.process?.state.locks.map(\.claim).filter { $0.member == host.member }
            .randomElement(using: &random)?.article
    }

    private func give(on host: Host) {
        guard let article = held(by: host) ?? articles.randomElement(using: &random),
            let other = simulation.hosts.randomElement(using: &random)
        else { return }
        ask(.give(article, other.member), host)
    }

    private func answer(on host: Host) {
        guard let article = held(by: host) ?? articles.randomElement(using: &random) else { return }
        let asker = host.process?.state.openAsks(about: article).first?.member
        let words: [Answer.AnswerKind?] = [.declined, .later(.seconds(60)), nil]
        let word = words.randomElement(using: &random) ?? nil
        ask(.answer(article, to: asker, word, nil), host)
    }

    private func ask(_ command: Command, _ host: Host) { simulation.ask(command, host) }
}

/// Simulates impatient people and programs. Some claim an article as soon as it is offered to
/// another member, and some repeat a wait request as soon as their daemon restarts.
extension WaitLineWorkload: Checker {
    func observe(_ observation: Observation, in simulation: Simulation) {
        guard isWorking else { return }
        switch observation {
        case .performs(let host, .notify(.offered(let claim, let heir))):
            guard heir != host.member, Bool.random(using: &random) else { return }
            ask(.claim(claim.article, ClaimDetails(), offline: false), host, in: .microseconds(0))
        case .starts(let host, let boot):
            // order-free: a list
            for wait in boot.waits where Bool.random(using: &random) {
                let pause = Int64.random(in: 1...300, using: &random)
                ask(
                    .wait(wait.wish.article, ClaimDetails(), isLasting: true), host,
                    in: .milliseconds(pause))
            }
        default: return
        }
    }

    private func ask(_ command: Command, _ host: Host, in pause: Delay) {
        simulation.later(pause) { [weak self] in
            if let self, host.isRunning { ask(command, host) }
        }
    }
}
