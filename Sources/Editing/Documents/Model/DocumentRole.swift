internal import BylineClient

/// The rules of one role of a ``Document``.
///
/// After each observation, all of a role's steps run in order, and each does only unfinished work.
/// A step that needs an answer returns `.waiting`, which ends the round.
protocol DocumentRole: Sendable {
    var file: TrackedFile { get set }

    /// Records an observation, or passes it to ``TrackedFile/apply(_:)``.
    mutating func apply(_ observation: Observation)

    /// Runs the role's steps in order, until one of them has to wait.
    mutating func advance()
}

extension DocumentRole {
    mutating func reduce(_ observation: Observation, at time: ClockReading) -> [Effect] {
        file.advanceClock(to: time)
        apply(observation)
        if file.question == nil { advance() }
        return file.takeEffects()
    }

    // Shortcuts to the state that nearly every rule reads. They are read-only, because a rule
    // changes the shared state only through `file`.

    var now: ClockReading { file.now }
    var articleView: ArticleView { file.articleView }
    var lock: Lock? { file.lock }
    var isMine: Bool { file.isMine }
    var revision: String? { file.revision }

    func age(of moment: Duration) -> Duration { file.age(of: moment) }
}

/// Whether a processing step has finished, or is waiting for the result of an effect.
enum Progress {
    case done
    /// The step has emitted an effect, and runs again when the result arrives.
    case waiting
}
