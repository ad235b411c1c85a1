/// The format of a recorded run's lines. Increase the version with every change that would cause
/// older lines to be misread.
public struct RecordFormat: Hashable, Sendable, Codable {
    /// The kind of recording, such as `byline run`.
    public let name: String
    /// The format's version number.
    public let version: Int

    /// Creates a format.
    public init(name: String, version: Int) {
        self.name = name
        self.version = version
    }
}

/// One line of a recorded run. Lines are in chronological order.
public enum RecordLine<Action: Codable & Sendable, Given: Codable & Sendable>: Codable, Sendable {
    /// The first line: the format of the other lines, and a human-readable name of the recorded
    /// subject.
    case run(RecordFormat, of: String)
    /// An action that was dispatched to the store.
    case action(Action)
    /// An external input that the reducer received during the action, from a source that a replay
    /// lacks.
    case given(Given)
}

/// Records a store's actions, so that the run can be replayed.
///
/// A reducer is a function of its state and actions. If it also uses something that a replay lacks,
/// such as a private key, the results are recorded too, as `Given` values. For all other reducers,
/// `Given` is `Never`.
public struct Recorder<Action: Codable & Sendable, Given: Codable & Sendable>: Sendable {
    private let write: @Sendable (RecordLine<Action, Given>) -> Void

    /// Starts recording a run of `subject`. `write` is called to store each line.
    public init(
        _ format: RecordFormat, of subject: String,
        write: @escaping @Sendable (RecordLine<Action, Given>) -> Void
    ) {
        self.write = write
        write(.run(format, of: subject))
    }

    /// Returns a middleware that records each action before it is reduced, so that an action that
    /// crashes the program is the last one recorded. Install it last, next to the reducer.
    public func middleware<State, Effect>() -> Middleware<State, Action, Effect> {
        { [write] _, action, next in
            write(.action(action))
            return next(action)
        }
    }

    /// Records an external input that the reducer receives during the current action.
    public func note(_ given: Given) { write(.given(given)) }
}

/// A run that was read from a recording.
public struct RecordedRun<Action: Codable & Sendable, Given: Codable & Sendable>: Sendable {
    /// One action, and the external inputs that the reducer received during it, in order.
    public struct Step: Sendable {
        /// The dispatched action.
        public let action: Action
        /// The external inputs to supply to the reducer during a replay.
        public fileprivate(set) var given: [Given] = []
    }

    /// The steps, starting with the first action.
    public private(set) var steps: [Step] = []

    /// Reads the lines of a recording.
    ///
    /// - Parameters:
    ///   - lines: the stored lines, in order.
    ///   - format: the format and version that the recording must have.
    ///   - decode: decodes one stored line.
    /// - Throws: `RecordError` if the recording is damaged or has another format or version.
    public init<Line>(
        _ lines: some Sequence<Line>, in format: RecordFormat,
        decode: (Line) throws -> RecordLine<Action, Given>
    ) throws(RecordError) {
        for (index, line) in lines.enumerated() {
            switch (index, try? decode(line)) {
            case (0, .run(let found, _)?):
                guard found == format else { throw .other(found, expected: format) }
            case (1..., .action(let action)?): steps.append(Step(action: action))
            case (1..., .given(let given)?) where !steps.isEmpty:
                steps[steps.count - 1].given.append(given)
            case (0, _): throw .noRecord
            default: throw .damaged(line: index + 1)
            }
        }
        if steps.isEmpty { throw .noRecord }
    }
}

/// The reason why a recording cannot be read.
public enum RecordError: Error, Hashable, CustomStringConvertible {
    /// The input does not start with a recording's first line, or contains no action.
    case noRecord
    /// The recording has another format, or another version of this format.
    case other(RecordFormat, expected: RecordFormat)
    /// This line is not a valid line of a recording.
    case damaged(line: Int)

    /// The problem and the next step.
    public var description: String {
        switch self {
        case .noRecord: "it is not a recorded run; specify a file written by a recorder"
        case .other(let found, let expected):
            "it is a \(found.name) in version \(found.version) of the format, and this program "
                + "reads a \(expected.name) in version \(expected.version); use the program that "
                + "recorded it"
        case .damaged(let line): "line \(line) is damaged; was the file cut short or edited?"
        }
    }
}
