internal import Newsroom

/// Simulated users or programs, which choose random steps until the recovery begins.
protocol Workload: AnyObject {
    /// Starts the workload on a machine.
    func begin(on host: Host)
}

extension StepRunner {
    /// Performs a step of an editor or her program.
    func act(_ verb: Step.Editor, _ host: Host, _ article: ArticleID? = nil, _ words: Step.Word?...)
    {
        perform(.editor(verb), [.host(host), article.map { .article($0) }] + words)
    }
}
