internal import Newsroom

/// Simulated users or programs, which choose random steps until the recovery begins.
protocol Workload: AnyObject {
    var runner: StepRunner { get }
    var random: SplitMix64 { get set }

    /// Starts the workload on a machine.
    func begin(on host: Host)
}

extension Workload {
    /// Calls `act` repeatedly while the daemon runs, after random pauses in milliseconds.
    func repeatAct(on host: Host, every pause: ClosedRange<Int64>, _ act: @escaping (Self) -> Void)
    {
        runner.later(.random(in: pause, using: &random), self) {
            if host.isRunning { act($0) }
            $0.repeatAct(on: host, every: pause, act)
        }
    }
}

extension StepRunner {
    /// Performs a step of an editor or her program.
    func act(_ verb: Step.Editor, _ host: Host, _ article: ArticleID? = nil, _ words: Step.Word?...)
    {
        perform(.editor(verb), [.host(host), article.map { .article($0) }] + words)
    }
}
