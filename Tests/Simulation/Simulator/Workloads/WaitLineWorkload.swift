internal import Newsroom
internal import Replication

/// The workload for the wait line. Each editor waits in line, temporarily or indefinitely, and also
/// asks, answers, gives articles away and leaves the line.
final class WaitLineWorkload: Workload {
    let runner: StepRunner
    private let articles: [ArticleID]
    var random: SplitMix64

    /// - Parameter articles: The articles that the editors also work on.
    init(_ runner: StepRunner, _ seed: UInt64, _ articles: [ArticleID]) {
        self.runner = runner
        self.articles = articles
        random = SplitMix64(seed: seed ^ 0x71_7565_7565)
    }

    func begin(on host: Host) {
        repeatAct(on: host, every: 200...6_000) { $0.act(on: host) }
    }

    private func act(on host: Host) {
        let article = articles.randomElement(using: &random)
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<40: runner.act(.wait, host, article, .flag(.lasting))
        case 40..<55:
            runner.act(
                .ask, host, article, .value(.within, .random(in: 500...20_000, using: &random)))
        case 55..<65: runner.act(.unwait, host, article)
        case 65..<80:
            let held = someArticle(heldBy: host)
            let recipient = runner.simulation.hosts.randomElement(using: &random)
            runner.act(.give, host, held, recipient.map(Step.Word.host))
        default:
            let held = someArticle(heldBy: host)
            let answers: [Step.Word?] = [.flag(.declined), .flag(.later), nil]
            runner.act(.answer, host, held, answers.randomElement(using: &random) ?? nil)
        }
    }

    /// Returns one of the host's articles, or any article if it holds none.
    private func someArticle(heldBy host: Host) -> ArticleID? {
        host.heldClaims.randomElement(using: &random)?.article
            ?? articles.randomElement(using: &random)
    }
}

/// Simulates impatient people and programs. Some claim an article as soon as it is offered to
/// another member, and some repeat a wait request as soon as their daemon restarts.
extension WaitLineWorkload: Checker {
    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .performs(let host, .notify(.offered(let claim, let recipient))):
            guard recipient != host.member, Bool.random(using: &random) else { return }
            runner.later(0, self) { $0.runner.act(.claim, host, claim.article) }
        case .starts(let host, let boot):
            for wait in boot.waits where Bool.random(using: &random) {
                runner.later(.random(in: 1...300, using: &random), self) {
                    $0.runner.act(.wait, host, wait.entry.article, .flag(.lasting))
                }
            }
        default: return
        }
    }
}
